"""Checks that unsafe solutions are limited, that safe ones keep their marks, and that refinements are optional.

The argument is the lab. Outside the soak, a sample of its variants runs.
"""

import re
import sys
from pathlib import Path
from typing import NamedTuple

from open_form import FIXTURES, STARTERS, install, run, sample

SOLUTION = FIXTURES / "OpenSolution"
LABS_WITH_RAFT_CORE = [1, 2, 4, 5, 7]
LABS_WITH_TEXTBOOK_LEADER = [2, 4, 5, 7]
SAFETY_CAP = 60
RULE_LIMIT = 85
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


def check_coverage(lab: int, rows: list[list[str]]) -> list[str]:
    """Returns the mismatches between the starter's optional refinements and the `omits` lines."""
    different = set(refinements(lab)) ^ {remark for _, kind, _, remark in rows if kind == "omits"}
    return [f"Lab {lab}: {test} needs both an optional refinement and an `omits` line." for test in sorted(different)]


def check_omission(item: Refinement, mark: int, failures: dict[str, str]) -> list[str]:
    """Returns the starter's promises that a run without this refinement breaks."""
    problems = []
    if not failures:
        problems.append(f"Expected a failure in one of {', '.join(item.tests)}.")
    if {"safety", "rule"} & set(failures.values()) and mark <= RULE_LIMIT:
        problems.append("Expected no broken rule, because the refinement is optional.")
    elif 100 - mark > item.points + MAX_EXTRA_COST:
        problems.append(f"Expected a cost of about {item.points}.")
    if unnamed := [test for test in failures if test not in item.tests]:
        problems.append(f"It fails tests that the refinement does not name: {', '.join(unnamed)}.")
    return problems


def sources(lab: int) -> list[Path]:
    """Returns the files of the lab's solution."""
    if lab == 9:
        return list(FIXTURES.glob("OtherDesigns/9-QuorumJournal/*.swift"))
    folders = [".", str(lab)] + (["Raft"] if lab in LABS_WITH_RAFT_CORE else [])
    return [file for folder in folders for file in (SOLUTION / folder).glob("*.swift")]


def check(lab: int, kind: str, switches: str, remark: str) -> list[str]:
    """Runs a line of variants.txt, and returns what is wrong with its result."""
    # With `--seeds 1`, only the runs that every seed base includes remain.
    mark, failures = run(lab, *(["--seeds", "1"] if kind in ["unsafe", "rule"] else []), OWN_VARIANT=switches)
    unsafe = [test for test, category in failures.items() if category == "safety"]
    result = f"Lab {lab}, {switches}: {mark}, with {f'harm in {unsafe[0]}' if unsafe else 'no harm'}"
    print(result, flush=True)
    if kind == "unsafe":
        return [] if mark <= SAFETY_CAP else [f"{result}. Expected the cap: {remark}."]
    if kind == "rule":
        is_limited = {"safety", "rule"} & set(failures.values()) and mark <= RULE_LIMIT
        return [] if is_limited else [f"{result}. Expected a broken rule: {remark}."]
    if kind == "stalls":
        has_stalled = "progress" in failures.values() and not unsafe and mark < 100
        return [] if has_stalled else [f"{result}. Expected a progress failure: {remark}."]
    if kind == "omits":
        return [f"{result}. {problem}" for problem in check_omission(refinements(lab)[remark], mark, failures)]
    return [] if not unsafe and mark >= int(remark) else [f"{result}. Expected {remark}, because it is safe."]


def cases(lab: int, kind: str, switches: str, remark: str) -> list[tuple[str, str, str]]:
    """Returns the kind, the switches and the remark for each leader that a line of variants.txt runs with."""
    if lab not in LABS_WITH_TEXTBOOK_LEADER or kind == "omits":
        return [(kind, switches, remark)]
    # The textbook leader omits refinements, so the listed marks do not apply to it.
    return [(kind, switches, remark), (kind, f"{switches},textbook", str(RULE_LIMIT) if kind == "safe" else remark)]


def main(lab: int) -> list[str]:
    lines = (SOLUTION / "variants.txt").read_text().splitlines()
    rows = [line.split(maxsplit=3) for line in lines if line.startswith(f"{lab} ")]
    if problems := check_coverage(lab, rows):
        return problems
    install(lab, sources(lab))
    every_case = [case for _, kind, switches, remark in rows for case in cases(lab, kind, switches, remark)]
    return [problem for case in sample(every_case) for problem in check(lab, *case)]


if __name__ == "__main__":
    sys.exit("\n".join(main(int(sys.argv[1]))) or None)
