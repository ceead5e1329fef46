"""Chooses the stages for the arguments of `.ci/run`.

Each line of the output has "run", "omit" or the last second at which the stage may start, then the stage, its
deadline in seconds, its lessons, and its command.
"""

import json
import os
import sys

from change import changed_paths, sample_lessons
from stage_table import Stage, read_stages

# The minutes of a default run. The limit is 35, and the rest is a margin for slower machines.
BUDGET = 30


def lessons(stage: Stage) -> list[int]:
    if not stage.min_lessons:
        return []
    # Only the zoo's own stages read the known bugs.
    paths = [path for path in changed_paths() or [] if stage.name.startswith("zoo") or "Tests/Zoo/" not in path]
    return sample_lessons(paths, stage.min_lessons, int(os.environ["CI_SAMPLE"]))


def minutes(stage: Stage) -> int:
    return stage.minutes * max(1, len(lessons(stage)))


def deadline_seconds(stage: Stage) -> int:
    """Allows for a slow machine, and for the builds that a stage has to do itself if it runs alone."""
    return 60 * (3 * minutes(stage) + 15)


def affected(stages: list[Stage], paths: list[str] | None) -> list[Stage]:
    return [stage for stage in stages if stage.tier == "slow" and (paths is None or stage.inputs_among(paths))]


def within_budget(stages: list[Stage], paths: list[str], budget: int) -> list[Stage]:
    """Prefers the stages with the most changed inputs, and then the shortest."""
    chosen: list[Stage] = []
    for stage in sorted(stages, key=lambda stage: (-len(stage.inputs_among(paths)), minutes(stage))):
        if sum(map(minutes, [*chosen, stage])) <= budget:
            chosen.append(stage)
    return chosen


def named(names: list[str], stages: list[Stage]) -> list[Stage]:
    known = {stage.name: stage for stage in stages}
    for name in names:
        if name not in known:
            print(f'.ci/run: there is no stage "{name}"; the stages are: {" ".join(known)}', file=sys.stderr)
            sys.exit(os.EX_USAGE)
    return [known[name] for name in names]


def has_budget(words: list[str]) -> bool:
    """GitHub runs the stages as parallel jobs, so it needs no budget."""
    return not words and not os.environ.get("GITHUB_ACTIONS")


def choose(words: list[str]) -> tuple[list[Stage], list[Stage]]:
    """Returns the stages to run, and the affected stages that do not fit."""
    stages = read_stages()
    if words == ["all"]:
        return stages, []
    if words not in [[], ["affected"]]:
        return named(words, stages), []
    gate, slow = [stage for stage in stages if stage.tier == "gate"], affected(stages, changed_paths())
    if not has_budget(words):
        return gate + slow, []
    chosen = within_budget(slow, changed_paths() or [], BUDGET - sum(map(minutes, gate)))
    return gate + chosen, [stage for stage in slow if stage not in chosen]


def main(words: list[str]) -> None:
    if words[:1] == ["list"]:
        print(json.dumps([stage.name for stage in choose(words[1:])[0]], separators=(",", ":")))
        return
    chosen, omitted = choose(words)
    for stage in chosen + omitted:
        action = "run" if stage in chosen else "omit"
        # The listed minutes are estimates, and on a slow machine the earlier stages use up the budget.
        if action == "run" and stage.tier == "slow" and has_budget(words):
            action = str(60 * (BUDGET - minutes(stage)))
        print(action, stage.name, deadline_seconds(stage), ",".join(map(str, lessons(stage))) or "-", *stage.command)


if __name__ == "__main__":
    main(sys.argv[1:])
