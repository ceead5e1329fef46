"""Compares the marks in a student repository with the grader's. Run it through `.ci/run instructor`."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Container

COURSE = Path.cwd()
LAB = "1-LeaderElection"
HOLE = re.compile(r"// hole 1\.(\d+)(?:: return (.*))?\n[\s\S]*?// end of hole [\d.]+")
ANSWER = "Any two majorities overlap."
Files = dict[str, str]


def lab(folder: Path, *arguments: object) -> str:
    """Runs `lab`, and returns its output. Failing tests are not an error."""
    done = subprocess.run(["lab", *map(str, arguments)], cwd=folder, capture_output=True, text=True)
    assert done.returncode in (0, 1) and done.stdout, f"lab {arguments}:\n{done.stdout}{done.stderr}"
    return done.stdout


def solution(unfilled: Container[int] = ()) -> Files:
    def cut(hole: re.Match[str]) -> str:
        if int(hole[1]) not in unfilled:
            return hole[0]
        return f'return hole("1.{hole[1]}", {hole[2]})' if hole[2] else f'hole("1.{hole[1]}")'

    return {file.name: "import Holes\n" + HOLE.sub(cut, file.read_text()) for file in Path("Sources", LAB).iterdir()}


def edited(files: Files, old: str, new: str) -> Files:
    assert any(old in text for text in files.values()), f"the solution does not contain {old}"
    return {name: text.replace(old, new) for name, text in files.items()}


SUBMISSIONS = {
    "untouched": solution(range(1, 17)),
    "unfinished": solution(range(14, 17)),
    "placeholder": solution([10]),
    "no-placeholder": edited(solution([10]), 'hole("1.10")', ""),
    "ignores-logs": edited(solution(), "request.last >= last", "true"),
    "small-quorum": edited(solution(), ".count > voters.count", ".count >= voters.count"),
    "hangs": edited(solution([10]), 'hole("1.10")', "while true {}"),
    "traps": edited(solution(), "request.last >= last", "(request.last >= last || { fatalError() }())"),
    "open-form": {
        f"Open/{file.name}": file.read_text() for file in Path("Tests/Grading/Fixtures/OtherDesigns", LAB).iterdir()
    },
}


def add_hidden_test() -> None:
    """Adds the example from the grading guide to the course."""
    folder = Path("Tests", LAB, "Hidden")
    folder.mkdir()
    example = Path("Notes/guides/grading.md").read_text().split("```swift\n")[1].split("```")[0]
    (folder / "Exam.swift").write_text(example)
    (folder / "points.txt").write_text("Exam/nine 5\n")


def install(name: str, student: Path) -> None:
    lab(student, "start", 1, "--open" if name == "open-form" else "--guided")
    for file, text in SUBMISSIONS[name].items():
        (student / "Labs" / LAB / file).write_text(text)


def submit(name: str, student: Path, archives: Path) -> int:
    """Tests and submits a solution, and returns the mark that the student sees."""
    install(name, student)
    mark: int = json.loads(lab(student, "test", 1, "--format", "json"))["mark"]
    assert f"Mark: {mark} of 100" in lab(student, "submit", 1, "--output", archives / f"{name}.zip"), name
    return mark


def check_replays(report: str, folder: Path) -> list[str]:
    """Runs some of a report's replay commands, which must reproduce their failures. Returns all of them."""
    commands = sorted(set(re.findall(r"swift run lab (replay [\w/ -]+)", report)))
    assert commands, f"no replay command in:\n{report}"
    for command in commands[:: 1 + len(commands) // 4]:
        assert re.search(r"(?m)^The run with .* failed", lab(folder, *command.split())), command
    return commands


def check_feedback(grades: Path, student: Path) -> None:
    def page(name: str) -> str:
        return (grades / "submissions" / name / "index.html").read_text()

    assert "3 holes are not filled" in page("unfinished") and ANSWER in page("open-form")
    assert "caps the mark at 60" in page("ignores-logs")
    assert "A crash or a hang" in page("traps")
    assert not any("Harm (" in page(name) for name in ["untouched", "unfinished", "placeholder", "traps"])
    assert "replay 1 Exam" not in (grades / "submissions/untouched/grade.json").read_text()
    install("small-quorum", student)
    check_replays(page("small-quorum"), student)


def check_own_stack() -> None:
    """Lab 9 skips labs 4 to 8, but its commands still need --mine to reach a bug in the student's lab 1."""
    for folder in Path("Sources").glob("[239]-*"):
        shutil.copytree(folder, Path("Labs", folder.name), dirs_exist_ok=True)
    for file, text in edited(solution(), ".count > voters.count", ".count > 0").items():
        Path("Labs", LAB, file).write_text(text)
    report = lab(COURSE, "test", 9, "--mine", "--verbose", "--only", "Writing")
    assert all("--mine" in command for command in check_replays(report, COURSE))


def main(work: Path) -> None:
    student, archives, grades = work / "student", work / "archives", work / "marks"
    archives.mkdir()
    add_hidden_test()
    lab(COURSE, "handout", student, "--labs", 1)
    (student / "Labs" / LAB / "answers.md").write_text(ANSWER)
    marks = {name: submit(name, student, archives) for name in SUBMISSIONS}
    print(marks, flush=True)
    assert marks["untouched"] == 0 and marks["unfinished"] >= 50 * 13 / 16 and marks["open-form"] == 100
    assert marks["placeholder"] == marks["no-placeholder"] and marks["ignores-logs"] == 60
    assert marks["traps"] == 60 and marks["hangs"] <= marks["placeholder"]

    options = ["--labs", 1, "--seed-base", 1, "--time-limit", 120]
    graded = json.loads(lab(COURSE, "grade", archives, *options, "--output", grades, "--format", "json"))
    given = {grade["submission"]: grade["labs"][0]["publicMark"] for grade in graded}
    assert given == marks, f"the grader gave {given}"
    recorded = {grade["submission"]: grade["labs"][0]["shown"]["result"]["mark"] for grade in graded}
    assert recorded == marks, f"the archives record {recorded}"
    assert "unknown cause" not in (grades / "grades.csv").read_text()
    assert not any("doubt" in grade["labs"][0] for grade in graded)
    check_feedback(grades, student)
    check_own_stack()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
