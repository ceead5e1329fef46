"""Checks that unsafe solutions are capped, that safe ones keep their marks, and that optional refinements are optional.

Run it through `.ci/run variants`.
"""

import json
import os
import re
import subprocess
import sys
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from designs import install

SOLUTION = Path("Tests/Grading/Fixtures/OpenSolution")
JOURNAL_SOLUTION = Path("Tests/Grading/Fixtures/OtherDesigns/9-QuorumJournal")
STARTERS = Path("Sources/CourseTools/EmptyServers")
LABS_WITH_RAFT_CORE = [1, 2, 4, 5, 7]
LABS_WITH_TEXTBOOK_LEADER = [2, 4, 5, 7]
SAFETY_CAP = 60
# Weights, baseline tests and rounding make the cost of a test differ slightly from its points.
MAX_EXTRA_COST = 2


class Refinement(NamedTuple):
    """An item in a starter's list of optional refinements."""

    tests: list[str]
    points: int


def refinements(lab: int) -> dict[str, Refinement]:
    """Returns the lab's optional refinements, keyed by the first test that each names."""
    text = "".join(file.read_text().partition("// Optional refinements.")[2] for file in STARTERS.glob(f"{lab}-*/*"))
    items = [Refinement(tests.split(", "), int(n)) for tests, n in re.findall(r"\[(.+): (\d+) points?\]", text)]
    by_first_test = {item.tests[0]: item for item in items}
    if not items or len(by_first_test) != text.count("\n// - "):
        sys.exit(f"Lab {lab}'s starter must list optional refinements, each with a different first test.")
    return by_first_test


def check_coverage(rows: list[list[str]]) -> list[str]:
    """Returns the mismatches between the starters' optional refinements and the `omits` lines."""
    labs = [int(folder.name.partition("-")[0]) for folder in STARTERS.glob("*-*")]
    listed = {(lab, test) for lab in labs for test in refinements(lab)}
    omitted = {(int(lab), remark) for lab, kind, _, remark in rows if kind == "omits"}
    missing = [f"Lab {lab}: variants.txt needs an `omits` line for {test}." for lab, test in sorted(listed - omitted)]
    unknown = [f"Lab {lab}: no optional refinement names {test} first." for lab, test in sorted(omitted - listed)]
    return missing + unknown


def check_omission(item: Refinement, mark: int, failures: dict[str, str]) -> list[str]:
    """Returns the starter's promises that a run without this refinement breaks."""
    problems = []
    if not failures:
        problems.append(f"Expected a failure in one of {', '.join(item.tests)}.")
    if "safety" in failures.values():
        problems.append("Expected no safety violation, because the refinement is optional.")
    elif 100 - mark > item.points + MAX_EXTRA_COST:
        problems.append(f"Expected a cost of about {item.points}.")
    if unnamed := [test for test in failures if test not in item.tests]:
        problems.append(f"It fails tests that the refinement does not name: {', '.join(unnamed)}.")
    return problems


def sources(lab: int) -> list[Path]:
    """Returns the files of the lab's solution."""
    if lab == 9:
        return list(JOURNAL_SOLUTION.glob("*.swift"))
    folders = [".", str(lab)] + (["Raft"] if lab in LABS_WITH_RAFT_CORE else [])
    return [file for folder in folders for file in (SOLUTION / folder).glob("*.swift")]


def run(lab: int, switches: str, options: list[str]) -> tuple[int, dict[str, str]]:
    """Returns the mark, and the category of each failed test."""
    command = ["lab", "test", str(lab), "--format", "json", *options]
    environment = {**os.environ, "OWN_VARIANT": switches, "RAFTLABS_TIME_LIMIT": "120"}
    done = subprocess.run(command, env=environment, capture_output=True, text=True)
    result = json.loads(done.stdout or "{}")
    if not result.get("tests"):
        sys.exit(f"Lab {lab}'s tests did not run:\n{done.stdout}{done.stderr}")
    return result["mark"], {test["test"]: test["category"] for test in result["tests"] if not test["passed"]}


def check(lab: int, kind: str, switches: str, remark: str) -> list[str]:
    """Runs a line of variants.txt, and returns what is wrong with its result."""
    # With `--seeds 1`, only the runs that every seed base includes remain.
    mark, failures = run(lab, switches, ["--seeds", "1"] if kind == "unsafe" else [])
    unsafe = [test for test, category in failures.items() if category == "safety"]
    result = f"Lab {lab}, {switches}: {mark}, with {f'a violation in {unsafe[0]}' if unsafe else 'no safety violation'}"
    print(result, flush=True)
    if kind == "unsafe":
        return [] if unsafe and mark <= SAFETY_CAP else [f"{result}. Expected the cap: {remark}."]
    if kind == "stalls":
        has_stalled = "progress" in failures.values() and not unsafe and mark < 100
        return [] if has_stalled else [f"{result}. Expected a progress failure: {remark}."]
    if kind == "omits":
        return [f"{result}. {problem}" for problem in check_omission(refinements(lab)[remark], mark, failures)]
    return [] if not unsafe and mark >= int(remark) else [f"{result}. Expected {remark}, because it is safe."]


def cases(lab: int, kind: str, switches: str, remark: str) -> list[tuple[str, str, str]]:
    """Returns the kind, the switches and the remark for each leader that a line of variants.txt runs with."""
    pipelining = ("unsafe" if kind == "pipelined" else kind, switches, remark)
    if lab not in LABS_WITH_TEXTBOOK_LEADER or kind == "omits":
        return [pipelining]
    # The textbook leader omits refinements, so the listed marks do not apply to it.
    textbook = f"{switches},textbook"
    is_safe = kind in ["safe", "pipelined"]
    return [pipelining, ("safe", textbook, str(SAFETY_CAP + 1)) if is_safe else (kind, textbook, remark)]


def main() -> int:
    lines = (SOLUTION / "variants.txt").read_text().splitlines()
    rows = [line.split(maxsplit=3) for line in lines if line and not line.startswith("#")]
    if problems := check_coverage(rows):
        sys.exit("\n".join(problems))
    for lab, variants in groupby(rows, key=lambda row: int(row[0])):
        install(lab, sources(lab))
        for _, kind, switches, remark in variants:
            for case in cases(lab, kind, switches, remark):
                problems += check(lab, *case)
    print("\n".join(problems) or f"All {len(rows)} variants were judged correctly.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
