"""Sample submissions of lab 1, and a running grader whose processes can be measured and disturbed."""

import contextlib
import json
import os
import re
import resource
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

from marks import LAB, SUBMISSIONS, Files, edited, solution

QUORUM = "  public func hasQuorum(_ servers: ServerSet) -> Bool {\n"


def misbehaving(files: Files, body: str) -> Files:
    """Makes a solution run the statements whenever it counts votes."""
    extra = {"Extra.swift": f"import Foundation  // for testing\nfunc misbehave() {{\n{body}\n}}\n"}
    return edited(files, "!groups.isEmpty &&", "misbehave()\nreturn !groups.isEmpty &&") | extra


FORGERY = r"""
guard let options = ProcessInfo.processInfo.environment["RAFTLABS_SUITE_OPTIONS"],
  let fields = try? JSONSerialization.jsonObject(with: Data(options.utf8)) as? [String: Any],
  let file = FileHandle(forWritingAtPath: fields["ledger"] as! String)
else { return }
file.seekToEndOfFile()
file.write(Data((#"{"event":"ended","seconds":0,"test":"Quorums/a"}"# + "\n").utf8))
"""
DEBUGGING = r"""
if getenv("DEBUG") != nil { FileHandle.standardError.write(Data(String(format: "%f", pow(2.0, 3.0)).utf8)); exit(1) }
"""

KINDS = SUBMISSIONS | {
    "solved": solution(),
    "public-helper": solution() | {"Extra.swift": "extension Election { public var isBusyVoting: Bool { true } }"},
    "public-type": solution() | {"Extra.swift": "public struct Tally: Hashable { public var votes = 0 }"},
    "debugging": misbehaving(solution(range(9, 17)), DEBUGGING),
    "traps": edited(solution([10]), 'hole("1.10")', "fatalError()"),
    "sleeps": misbehaving(solution(), "sleep(100_000)"),
    "forges": misbehaving(solution(range(2, 17)), FORGERY),
    "syntax-error": edited(solution(), QUORUM, QUORUM + "{"),
    "not-public": edited(solution(), QUORUM, QUORUM.replace("public ", "")),
}


def write(folder: Path, files: Files, number: int = 0) -> None:
    """Writes a submission. Each number adds a different declaration to every file."""
    for index, (name, text) in enumerate(files.items()):
        path = folder / "Labs" / LAB / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"{text}\nfunc helper{number}x{index}() -> Int {{ {number} }}\n")


def read(path: Path | str) -> str:
    """Reads a file of a process that may have exited."""
    with contextlib.suppress(OSError):
        return Path(path).read_text()
    return ""


def descendants(process: int) -> list[int]:
    with contextlib.suppress(OSError):
        files = Path(f"/proc/{process}/task").glob("*/children")
        children = [int(child) for file in files for child in read(file).split()]
        return children + [other for child in children for other in descendants(child)]
    return []


def send(processes: list[int], number: signal.Signals) -> None:
    for process in processes:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process, number)


def stall(processes: list[int], seconds: float) -> None:
    send(processes, signal.SIGSTOP)
    time.sleep(seconds)
    send(processes, signal.SIGCONT)


class Grader:
    """The grader at work, with two jobs and at most 1,024 file descriptors."""

    def __init__(self, submissions: Path, output: Path, *options: str) -> None:
        self.output, self.log = output, output.with_suffix(".txt")
        command = [".build/debug/grader", str(submissions), "--output", str(output), *options]
        command += "--labs 1 --jobs 2 --seed-base 777000".split()
        with self.log.open("w") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log)
        resource.prlimit(self.process.pid, resource.RLIMIT_NOFILE, (1024, 1024))

    def is_running(self) -> bool:
        return self.process.poll() is None

    def graded(self) -> int:
        return len(re.findall(r"(?m)^ *\d+/\d+ ", read(self.log)))

    def children(self, prefix: str) -> list[int]:
        """The descendants whose program name has a prefix."""
        return [child for child in descendants(self.process.pid) if read(f"/proc/{child}/comm").startswith(prefix)]

    def wait_for(self, prefix: str) -> list[int]:
        """Waits for such descendants. There are none if the grader exits first."""
        while not (found := self.children(prefix)) and self.is_running():
            time.sleep(0.02)
        return found

    def finish(self, status: int = 0) -> dict[str, Any]:
        """Waits for the grader, and returns lab 1's grade for each submission."""
        assert self.process.wait() == status, read(self.log)
        files = self.output.glob("submissions/*/grade.json")
        return {grade["submission"]: grade["labs"][0] for grade in (json.loads(read(file)) for file in files)}
