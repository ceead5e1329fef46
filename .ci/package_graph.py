"""Maps files to the package's targets and lessons, as SwiftPM reports them."""

import fnmatch
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

LESSONS = sorted(int(lab.name.split("-")[0]) for lab in Path("Labs").glob("[0-9]*-*"))


class Target(NamedTuple):
    folder: str
    dependencies: list[str]


@cache
def targets() -> dict[str, Target]:
    """Returns all targets, including the one that only instrumented builds have."""
    environment = {name: value for name, value in os.environ.items() if not re.match(r"RAFTLABS_\w", name)}
    environment |= {"RAFTLABS_MINE": "", "RAFTLABS_VARIANT": "coverage-1"}
    with tempfile.TemporaryDirectory() as scratch:
        command = ["swift", "package", "--scratch-path", scratch, "dump-package"]
        done = subprocess.run(command, env=environment, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{done.stderr}.ci/run: SwiftPM cannot read Package.swift")
    return {
        target["name"]: Target(target["path"], [dependency["byName"][0] for dependency in target["dependencies"]])
        for target in json.loads(done.stdout)["targets"]
    }


def matching(pattern: str) -> list[str]:
    return fnmatch.filter(targets(), pattern) or sys.exit(f'.ci/stages.txt: no target matches "{pattern}"')


def folders(names: Iterable[str]) -> tuple[str, ...]:
    """Returns the folders of these targets and their transitive dependencies, each with a trailing slash."""
    found, pending = set(), set(names)
    while pending:
        found.add(name := pending.pop())
        pending |= set(targets()[name].dependencies) - found
    return tuple(targets()[name].folder + "/" for name in found)


def lesson_of(path: str) -> int | None:
    """Returns the lesson whose solution, suite or known bugs include a file."""
    match = re.match(r"(?:Sources|Tests|Tests/Zoo)/(\d+)-", path)
    return int(match[1]) if match and int(match[1]) in LESSONS else None


def lessons_using(path: str) -> list[int]:
    """Returns the lessons whose suites depend on a file."""
    suites = {lesson_of(targets()[name].folder): name for name in matching("*Lab")}
    return [lesson for lesson in LESSONS if path.startswith(folders([suites[lesson]]))]
