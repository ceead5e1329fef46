"""Finds the files and lessons that the change under test touches."""

import os
import subprocess
import sys
from functools import cache
from pathlib import Path

import package_graph

# A fresh clone does not show where a push began, so it counts the commits of this many seconds before the last one.
PUSH_SECONDS = 4 * 3600


def git(*arguments: str) -> str:
    command = ["git", "-c", f"safe.directory={Path.cwd()}", "--git-dir=.git", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True, errors="replace").stdout


def paths_since(base: str) -> list[str]:
    paths = git("diff", "-z", "--name-only", "--no-renames", "--merge-base", base, "--")
    paths += git("ls-files", "-z", "--others", "--exclude-standard")
    return paths.split("\0")[:-1]


def default_base() -> str:
    for base in git("for-each-ref", "--format=%(refname:short)", "refs/remotes/origin/main").split() + ["HEAD"]:
        if paths_since(base):
            return base
    start = int(git("log", "-1", "--format=%ct")) - PUSH_SECONDS
    return git("rev-list", "-1", "--first-parent", "--abbrev-commit", f"--before=@{start}", "HEAD").strip()


@cache
def changed_paths() -> list[str] | None:
    """Returns the changed files, or None if the history does not show them."""
    base = os.environ.get("RAFTLABS_CI_BASE")
    try:
        base = base or default_base()
        paths = paths_since(base)
    except subprocess.CalledProcessError:
        print(f"The Git history lacks {base or 'a base commit'}, so all slow stages are affected.", file=sys.stderr)
        return None
    print(f"Files that differ from {base}: {len(paths)}", file=sys.stderr)
    return paths


def sample_lessons(paths: list[str], minimum: int, seed: int) -> list[int]:
    """Returns the changed lessons, one that uses each changed shared file, and others up to the minimum."""
    chosen = {lesson for path in paths if (lesson := package_graph.lesson_of(path))}
    for users in sorted(map(package_graph.lessons_using, paths), key=len):
        if users and chosen.isdisjoint(users):
            chosen.add(users[seed % len(users)])
    lessons = package_graph.LESSONS
    for turn in range(minimum):
        if len(chosen) < minimum:
            chosen.add(lessons[(seed + turn * len(lessons) // minimum) % len(lessons)])
    return sorted(chosen)
