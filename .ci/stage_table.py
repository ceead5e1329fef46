"""Reads .ci/stages.txt, and derives the files that affect each stage."""

import fnmatch
import re
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

import package_graph

# These files determine how every stage is built or run.
COMMON_INPUTS = ["Package.swift", ".ci/run", ".ci/cached_swiftc.py", ".ci/share-builds.sh"]
NAMED_PATH = re.compile(r"(?<!\w)(?:\.ci|Sources|Tests|Notes|Labs)(?:/[\w+-]+(?:\.\w+)*)+")


@dataclass(frozen=True)
class Stage:
    name: str
    tier: str
    # The usual duration. If the stage samples lessons, it is the duration for one.
    minutes: int
    min_lessons: int
    inputs: list[str]

    @property
    def command(self) -> list[str]:
        """The script and its argument. A stage such as `zoo-check` runs `zoo.sh check`."""
        has_script = Path(f".ci/stages/{self.name}.sh").exists()
        name, *arguments = [self.name] if has_script else self.name.split("-", 1)
        return [f".ci/stages/{name}.sh", *arguments]

    @cached_property
    def file_patterns(self) -> list[str]:
        targets = [name for word in self.inputs if "/" not in word for name in package_graph.matching(word)]
        patterns = [folder + "*" for folder in package_graph.folders(targets)]
        patterns += [word.removeprefix("./") for word in self.inputs if "/" in word]
        patterns += [path + suffix for path in named_paths(self.command[0]) for suffix in ["", "/*"]]
        return patterns + COMMON_INPUTS

    def inputs_among(self, paths: list[str]) -> set[str]:
        return {path for pattern in self.file_patterns for path in fnmatch.filter(paths, pattern)}


def named_paths(script: str) -> set[str]:
    """Returns a script, the paths that its code names, and so on for the scripts among them."""
    found, pending = set(), {script}
    while pending:
        found.add(path := pending.pop())
        if Path(path).is_file() and Path(path).suffix in ["", ".sh", ".py"] and path not in COMMON_INPUTS:
            code = re.sub(r"(?m)^\s*#.*", "", Path(path).read_text())
            pending |= set(NAMED_PATH.findall(code)) - found
    return found


def for_each_lesson(stage: Stage) -> list[Stage]:
    return [
        replace(stage, name=stage.name.replace("-N", f"-{lesson}"))
        for lesson in package_graph.LESSONS
        if all(any(Path().glob(word.replace("/N-", f"/{lesson}-"))) for word in stage.inputs)
    ]


def read_stages() -> list[Stage]:
    stages = []
    # An indented line continues the previous one.
    for line in Path(".ci/stages.txt").read_text().replace("\n ", " ").splitlines():
        if not line.strip() or line.startswith("#"):
            continue
        name, tier, duration, *inputs = line.split()
        if tier not in ["gate", "slow", "weekly"]:
            raise SystemExit(f'.ci/stages.txt: the tier of {name} must be gate, slow or weekly, not "{tier}"')
        lessons, _, minutes = duration.rpartition("x")
        stage = Stage(name, tier, int(minutes), int(lessons or 0), inputs)
        stages += for_each_lesson(stage) if name.endswith("-N") else [stage]
    return stages
