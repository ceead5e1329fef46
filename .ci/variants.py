"""Checks that unsafe solutions are capped, and that safe ones keep their marks. Run it through `.ci/run variants`."""

import json
import os
import subprocess
import sys
from itertools import groupby
from pathlib import Path

from designs import install

SOLUTION = Path("Tests/Grading/OpenSolution")
LABS_WITH_RAFT_CORE = [1, 2, 4, 5, 7]
SAFETY_CAP = 60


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
        return [] if failures and not unsafe and mark < 100 else [f"{result}. Expected a progress failure: {remark}."]
    return [] if not unsafe and mark >= int(remark) else [f"{result}. Expected {remark}, because it is safe."]


def main() -> int:
    lines = (SOLUTION / "variants.txt").read_text().splitlines()
    rows = [line.split(maxsplit=3) for line in lines if line and not line.startswith("#")]
    problems = []
    for lab, variants in groupby(rows, key=lambda row: int(row[0])):
        folders = [".", str(lab)] + (["Raft"] if lab in LABS_WITH_RAFT_CORE else [])
        install(lab, [file for folder in folders for file in (SOLUTION / folder).glob("*.swift")])
        for _, kind, switches, remark in variants:
            problems += check(lab, kind, switches, remark)
    print("\n".join(problems) or f"All {len(rows)} variants were judged correctly.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
