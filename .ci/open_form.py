"""Tests solutions to the open form of a lab with `lab test`."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Any, TypeVar

FIXTURES = Path("Tests/Grading/Fixtures")
STARTERS = Path("Sources/CourseTools/EmptyServers")
IS_SOAK = bool(os.environ["CI_SOAK"])
Item = TypeVar("Item")


def sample(items: list[Item], every: int = 12) -> list[Item]:
    """Returns one in `every` of the items, but at least one. The soak gets all of them."""
    return items if IS_SOAK else items[int(os.environ["CI_SAMPLE"]) % min(every, len(items))::every]


def install(lab: int, sources: Iterable[Path]) -> Path:
    """Makes these files the lab's open-form solution, and returns its folder."""
    subprocess.run(["lab", "start", str(lab), "--open"], check=True, stdout=subprocess.DEVNULL)
    folder = next(Path("Labs").glob(f"{lab}-*/Open"))
    for file in folder.glob("*.swift"):
        file.unlink()
    for file in sources:
        shutil.copy(file, folder)
    return folder


def test(lab: int, *options: str, **variables: str) -> Any:
    """Returns the result of `lab test`, with these variables in its environment."""
    environment = {**os.environ, "RAFTLABS_TIME_LIMIT": "120", **variables}
    command = ["lab", "test", str(lab), "--format", "json", *options]
    done = subprocess.run(command, env=environment, capture_output=True, text=True)
    result = json.loads(done.stdout or "{}")
    if not result.get("tests"):
        sys.exit(f"Lab {lab}'s tests did not run:\n{done.stdout}{done.stderr}")
    return result


def run(lab: int, *options: str, **variables: str) -> tuple[int, dict[str, str]]:
    """Returns the mark, and the category of each failed test."""
    result = test(lab, *options, **variables)
    return result["mark"], {test["test"]: test["category"] for test in result["tests"] if not test["passed"]}
