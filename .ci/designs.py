"""Checks that a lab's suite treats an empty server and other designs fairly. The argument is the lab."""

import re
import subprocess
import sys
from pathlib import Path

from open_form import FIXTURES, IS_SOAK, STARTERS, install, run, sample, test

VARIANTS = FIXTURES / "DesignVariants"
CHOICES = re.findall(r"^  case (\w+)$", (VARIANTS / "Choice.swift").read_text(), re.MULTILINE)
MIN_DESIGN_SCORE = 85
MAX_CHOICE_COST = 8
MAX_SPREAD = 3


def check_empty(lab: int) -> list[str]:
    """The starter earns nothing. It does nothing unsafe, so it may pass the suite Safety, and the baseline tests."""
    subprocess.run(["lab", "start", str(lab), "--open"], check=True, stdout=subprocess.DEVNULL)
    lines = next(Path("Tests").glob(f"{lab}-*/points.txt")).read_text().splitlines()
    baseline = [line.split()[0] for line in lines if "baseline" in line.split("#")[0].split()]
    result = test(lab, RAFTLABS_TIME_LIMIT="5")
    passed = [test["test"] for test in result["tests"] if test["passed"] and test["test"] not in baseline]
    problems = [f"passes {name}" for name in passed if not name.startswith("Safety/")]
    return [f"Lab {lab}'s empty server {problem}" for problem in problems + ["earns a mark"] * (result["mark"] > 0)]


def check_search(lab: int, design: str, *options: str) -> list[str]:
    if not Path("Tests/Search", f"Search{lab}.swift").exists():
        return []
    has_failed = subprocess.run(["lab", "search", str(lab), *options]).returncode != 0
    return [f"Lab {lab}, {design}: the search fails"] if has_failed else []


def check_safe(lab: int, design: str, minimum: int, seed_bases: int = 1) -> list[str]:
    """Runs a safe design, and returns the ways in which the suite treated it unfairly."""
    starter = next(STARTERS.glob(f"{lab}-*/*.swift")).read_text()
    runs = [run(lab, "--seed-base", str(1 + 1000 * number), DESIGN=design) for number in range(seed_bases)]
    scores = [score for score, _ in runs]
    print(f"Lab {lab}, {design or 'no choices'}: {' '.join(map(str, scores))}", flush=True)
    problems = []
    if min(scores) < minimum:
        problems.append(f"scores {min(scores)}, but should score at least {minimum}")
    if max(scores) - min(scores) > MAX_SPREAD:
        problems.append(f"scores from {min(scores)} to {max(scores)}, depending on the seeds")
    for name, category in sorted({failure for _, failures in runs for failure in failures.items()}):
        if category in ["safety", "rule"]:
            problems.append(f"{name} limits the mark ({category})")
        elif not re.search(rf"\b{name}[,:]", starter):
            problems.append(f"{name} fails ({category}), but the starter does not list it")
    return [f"Lab {lab}, {design}: {problem}" for problem in problems]


def check_variants(lab: int, seed_bases: int) -> list[str]:
    install(lab, [*VARIANTS.glob("*.swift"), *VARIANTS.glob(f"{lab}/*.swift")])
    problems = check_safe(lab, "", 100)
    for design in ["textbook", "stopAndWait", "etcdLike"]:
        problems += check_safe(lab, design, MIN_DESIGN_SCORE, seed_bases)
    unsafe = [choice for choice in CHOICES if choice.startswith("unsafe")]
    for choice in [choice for choice in CHOICES if IS_SOAK and choice not in unsafe]:
        problems += check_safe(lab, choice, 100 - MAX_CHOICE_COST)
    # Ignoring the conventions must not hide a real bug.
    for design in sample([preset + choice for choice in unsafe for preset in ["", "textbook,", "etcdLike,"]]):
        if lab == 2 and "safety" not in run(lab, "--seed-base", "1", DESIGN=design)[1].values():
            problems.append(f"Lab {lab}, {design}: no test finds harm")
    return problems


def main(lab: int) -> list[str]:
    seed_bases = 10 if IS_SOAK else 1
    problems = check_empty(lab)
    if lab % 3 not in sample([0, 1, 2], every=3):
        return problems
    if other_design := list(FIXTURES.glob(f"OtherDesigns/{lab}-*/*.swift")):
        install(lab, other_design)
        problems += check_safe(lab, "OtherDesigns", 100) + check_search(lab, "OtherDesigns")
    if server := {1: "ElectingServer", 2: "ReplicatingServer"}.get(lab):
        folder = install(lab, [Path("Sources/Classroom/ClassroomServer.swift")])
        (folder / f"{server}.swift").write_text(f"public typealias {server} = ClassroomServer\n")
        problems += check_safe(lab, "ClassroomServer", MIN_DESIGN_SCORE, seed_bases)
        problems += check_search(lab, "ClassroomServer", "--states", "100000")
    return problems + (check_variants(lab, seed_bases) if lab in [1, 2, 4, 5] else [])


if __name__ == "__main__":
    sys.exit("\n".join(main(int(sys.argv[1]))) or None)
