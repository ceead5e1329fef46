"""Checks marks and feedback after the events of a term. Run it through `.ci/run soak instructor`."""

import shutil
import signal
import sys
from pathlib import Path

from grading_run import KINDS, Grader, misbehaving, read, send, stall, write
from marks import LAB, edited, solution

HIDDEN = Path("Tests", LAB, "Parts/Hidden")
HIDDEN_TEST = """
import Checkers
import LabSuite
import LeaderElection
import Simulator
import Testing
import Vocabulary

struct Exam {
  @Test("Large quorums", .graded("§5.2"))
  func large() {
    lab.inspect {
      let isQuorum = Configuration(voters: ServerSet(first: 12)).hasQuorum(ServerSet(first: 6))  // CANARY
      try require(!isQuorum, .safety(.majority), "CANARY: six of twelve are not a quorum.")
      _ = Simulator.Link.self  // CANARY
    }
  }
}
"""
# Reports any file next to the program, including the program itself, that has the text of the hidden test.
SEARCH = r"""
guard getenv("RAFTLABS_SUITE_OPTIONS") != nil else { return }
let (word, program) = (String("YRANAC".reversed()), CommandLine.arguments[0])
let folder = URL(filePath: program).deletingLastPathComponent().path
for path in [program, folder + "/hiddenTests"] {
  guard let data = FileManager.default.contents(atPath: path) else { continue }
  if data.range(of: Data(word.utf8)) != nil { fatalError(word) }
}
"""


def check_feedback(work: Path) -> None:
    """No hidden test reaches a student, and only code with access to files is listed."""
    kinds = {name: KINDS[name] for name in ["small-quorum", "not-public", "debugging", "forges", "public-type"]}
    quotation = f'#sourceLocation(file: "{HIDDEN.resolve()}/Exam.swift", line: 13)\n#error("here")'
    kinds["quotes"] = solution() | {"Extra.swift": quotation}
    kinds["shadows"] = solution() | {"Extra.swift": "public enum Simulator {}"}
    kinds["searches"] = misbehaving(solution(), f"enum Once {{ static let run: Void = {{{SEARCH}}}() }}\nOnce.run")
    for name, files in kinds.items():
        write(work / "class" / name, files)
    grades = Grader(work / "class", work / "grades").finish()
    leaks = [file for file in (work / "grades").rglob("*") if file.is_file() and b"CANARY" in file.read_bytes()]
    assert {(file.parent.name, file.name) for file in leaks} == {
        ("small-quorum", "grade.json"), ("searches", "grade.json")}, leaks
    assert {name for name, grade in grades.items() if "doubt" in grade} == {"forges", "searches"}
    assert grades["public-type"]["mark"] == 100 and grades["not-public"]["state"] == "notCompiled"
    assert grades["shadows"]["mark"] < grades["shadows"]["publicMark"] == 100


def check_machine_faults(work: Path) -> None:
    """Stalls and single kills cost no points. Repeated kills and a damaged build leave no mark."""
    write(work / "stalled", solution())
    grader = Grader(work / "stalled", work / "grades")
    grader.wait_for("swiftc")
    for program, seconds in [("swift-frontend", 1), ("servers", 7), ("tests", 22)]:
        stall(grader.wait_for(program), seconds)
        send(grader.wait_for(program), signal.SIGKILL)
    assert grader.finish()["stalled"]["mark"] == 100
    shared = [file for file in Path(".build/lab/grade/modules").rglob("*") if "ModuleCache" not in file.parts]
    start = (work / "stalled").stat().st_mtime
    assert not [file for file in shared if file.is_file() and file.stat().st_mtime > start], "a shared file changed"

    write(work / "killed", solution())
    grader = Grader(work / "killed", work / "grades")
    while grader.is_running():
        send(grader.wait_for("servers"), signal.SIGKILL)
    assert grader.finish()["killed"]["points"] is None and "killed repeatedly" in read(grader.log)
    assert Grader(work / "killed", work / "grades", "--time-limit", "900").finish()["killed"]["mark"] == 100

    write(work / "unlucky", solution())
    module = Path(".build/lab/grade/modules/shared/Vocabulary/Vocabulary.swiftmodule")
    moved = module.rename(module.with_suffix(".moved"))
    assert Grader(work / "unlucky", work / "grades").finish()["unlucky"]["points"] is None
    moved.rename(module)


def check_course_changes(work: Path) -> None:
    """A grade folder accepts a late submission unless the behavior of its own lab's tests has changed."""
    def edit(old: str, new: str) -> None:
        (HIDDEN / "Exam.swift").write_text(edited({"": HIDDEN_TEST}, old, new)[""])

    shutil.copytree(HIDDEN, Path("Tests/2-LogReplication", "Hidden"))
    Path("Sources/2-LogReplication", "Draft.swift").write_text("struct {")
    edit("are not a quorum", "are too few")
    write(work / "class/late", solution())
    grader = Grader(work / "class", work / "grades")
    assert grader.finish()["late"]["mark"] == 100
    assert read(grader.log).count("(already graded)") == grader.graded() - 1
    edit("first: 6", "first: 5")
    Grader(work / "class", work / "grades").finish(status=64)


if __name__ == "__main__":
    HIDDEN.mkdir()
    (HIDDEN / "Exam.swift").write_text(HIDDEN_TEST)
    (HIDDEN / "points.txt").write_text("Exam/large 2\n")
    for check in [check_feedback, check_machine_faults, check_course_changes]:
        print(check.__doc__, flush=True)
        check(Path(sys.argv[1]))
