"""Grades 300 submissions while disturbing the grader. Run it through `.ci/run soak instructor`."""

import contextlib
import itertools
import os
import random
import re
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import Any, NamedTuple

from grading_run import KINDS, Grader, read, stall, write

COUNTS = {
    "solved": 90, "public-helper": 15, "public-type": 6, "open-form": 15, "untouched": 15, "unfinished": 30,
    "debugging": 24, "placeholder": 15, "ignores-logs": 21, "small-quorum": 21, "traps": 9, "hangs": 3, "sleeps": 3,
    "forges": 3, "syntax-error": 24, "not-public": 6,
}


class Usage(NamedTuple):
    graded: int
    resident_mib: float
    descriptors: int


def inject_stalls(grader: Grader, done: list[str]) -> None:
    """Stops the servers, the judge, the compiler, the component tests and the whole grader in turn."""
    targets = [("servers", 6), ("RaftLabs", 6), ("swift-frontend", 6), ("servers", 6), ("tests", 22), ("", 6)]
    for program, seconds in itertools.chain([("", 45), ("servers", 45)], itertools.cycle(targets)):
        time.sleep(25)
        if not (processes := grader.wait_for(program)):
            return
        stall(processes[:1] if program else processes + [grader.process.pid], seconds)
        done.append(program)


def measure(grader: Grader) -> list[Usage]:
    samples, folder = [], f"/proc/{grader.process.pid}"
    while grader.is_running():
        with contextlib.suppress(OSError):
            if resident := re.search(r"VmRSS:\s+(\d+)", read(f"{folder}/status")):
                samples.append(Usage(grader.graded(), int(resident[1]) / 1024, len(os.listdir(f"{folder}/fd"))))
        time.sleep(0.1)
    return samples


def verdicts(grade: Any) -> object:
    return grade["state"], grade.get("mark"), [test["passed"] for test in grade["tests"]], grade.get("doubt")


def disk_mib() -> int:
    return int(subprocess.check_output(["du", "-sm", ".build/lab/grade"]).split()[0])


def main(work: Path) -> None:
    for kind in COUNTS:
        write(work / "kinds" / kind, KINDS[kind])
    quiet = Grader(work / "kinds", work / "quiet").finish()
    print({kind: grade.get("mark") for kind, grade in quiet.items()}, flush=True)
    assert quiet["solved"]["mark"] == 100 and [kind for kind in quiet if "doubt" in quiet[kind]] == ["forges"]

    kinds = [kind for kind, count in COUNTS.items() for _ in range(count)]
    random.Random(1).shuffle(kinds)
    students = {f"student{n:03}_{4000 + n}_{9000 + n}_lab1": kind for n, kind in enumerate(kinds)}
    for number, (name, kind) in enumerate(students.items(), 1):
        write(work / "class" / name, KINDS[kind], number)

    # The kill comes early, so that one process grades both the 30th submission and the last.
    start, disk, grader = time.monotonic(), disk_mib(), Grader(work / "class", work / "grades")
    while grader.graded() < 10 and grader.is_running():
        time.sleep(1)
    grader.process.kill()
    grader.process.wait()
    grader = Grader(work / "class", work / "grades")
    stalls: list[str] = []
    threading.Thread(target=inject_stalls, args=(grader, stalls), daemon=True).start()
    samples, grades = measure(grader), grader.finish()

    wrong = [name for name, kind in students.items() if verdicts(grades[name]) != verdicts(quiet[kind])]
    early = next(sample.resident_mib for sample in samples if sample.graded >= 30)
    final = max(sample.resident_mib for sample in samples if sample.graded == len(students))
    descriptors = max(sample.descriptors for sample in samples)
    print(f"{len(grades)} grades in {(time.monotonic() - start) / 60:.0f} min with {len(stalls)} stalls")
    print(f"Memory: {early:.1f} MiB after 30, and at most {final:.1f} MiB after the last, while writing the reports")
    print(f"At most {descriptors} descriptors. Build folder: {disk} MiB before, {disk_mib()} MiB after")
    assert not wrong, f"these differ from the quiet run: {wrong}"
    assert final <= 1.2 * early and descriptors < 30 and disk_mib() <= disk + 1


if __name__ == "__main__":
    main(Path(sys.argv[1]))
