"""Checks that the suites treat other Raft designs fairly. Run it through `.ci/run designs` or `.ci/run designs-all`."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

VARIANTS = Path("Tests/Grading/Fixtures/DesignVariants")
CHOICES = re.findall(r"^  case (\w+)$", (VARIANTS / "Choice.swift").read_text(), re.MULTILINE)
MIN_DESIGN_SCORE = 85
MAX_CHOICE_COST = 8
MAX_SPREAD = 3


def install(lab: int, sources: list[Path]) -> Path:
    """Makes these files the lab's open-form solution, and returns its folder."""
    subprocess.run(["lab", "start", str(lab), "--open"], check=True, stdout=subprocess.DEVNULL)
    folder = next(Path("Labs").glob(f"{lab}-*/Open"))
    for file in folder.glob("*.swift"):
        file.unlink()
    for file in sources:
        shutil.copy(file, folder)
    return folder


def run(lab: int, design: str, seed_base: int) -> tuple[int, dict[str, str]]:
    """Returns the score, and the category of each failed test."""
    command = ["lab", "test", str(lab), "--format", "json", "--seed-base", str(seed_base)]
    environment = {**os.environ, "DESIGN": design, "RAFTLABS_TIME_LIMIT": "120"}
    done = subprocess.run(command, env=environment, capture_output=True, text=True)
    result = json.loads(done.stdout or "{}")
    if not result.get("tests"):
        sys.exit(f"Lab {lab}'s tests did not run:\n{done.stdout}{done.stderr}")
    return result["mark"], {test["test"]: test["category"] for test in result["tests"] if not test["passed"]}


def check_safe(lab: int, design: str, minimum: int, seed_bases: int = 1) -> list[str]:
    """Runs a safe design, and returns the ways in which the suite treated it unfairly."""
    starter = next(Path("Sources/CourseTools/EmptyServers").glob(f"{lab}-*/*.swift")).read_text()
    runs = [run(lab, design, 1 + 1000 * number) for number in range(seed_bases)]
    scores = [score for score, _ in runs]
    print(f"Lab {lab}, {design or 'no choices'}: {' '.join(map(str, scores))}", flush=True)
    problems = []
    if min(scores) < minimum:
        problems.append(f"scores {min(scores)}, but should score at least {minimum}")
    if max(scores) - min(scores) > MAX_SPREAD:
        problems.append(f"scores from {min(scores)} to {max(scores)}, depending on the seeds")
    for test, category in sorted({failure for _, failures in runs for failure in failures.items()}):
        if category == "safety":
            problems.append(f"{test} reports a safety failure")
        elif not re.search(rf"\b{test}[,:]", starter):
            problems.append(f"{test} fails ({category}), but the starter does not list it")
    return [f"Lab {lab}, {design}: {problem}" for problem in problems]


def check_variants(lab: int, seed_bases: int, each_choice: bool) -> list[str]:
    install(lab, [*VARIANTS.glob("*.swift"), *VARIANTS.glob(f"{lab}/*.swift")])
    problems = check_safe(lab, "", 100)
    for design in ["textbook", "stopAndWait", "etcdLike"]:
        problems += check_safe(lab, design, MIN_DESIGN_SCORE, seed_bases)
    for choice in CHOICES:
        if not choice.startswith("unsafe"):
            problems += check_safe(lab, choice, 100 - MAX_CHOICE_COST) if each_choice else []
        elif lab == 2:
            # Ignoring the conventions must not hide a real bug.
            for design in [choice, f"textbook,{choice}", f"etcdLike,{choice}"]:
                if "safety" not in run(lab, design, 1)[1].values():
                    problems.append(f"Lab {lab}, {design}: no test reports a safety failure")
    return problems


def check_classroom(lab: int, server: str, seed_bases: int) -> list[str]:
    folder = install(lab, [Path("Sources/Classroom/ClassroomServer.swift")])
    (folder / f"{server}.swift").write_text(f"public typealias {server} = ClassroomServer\n")
    problems = check_safe(lab, "ClassroomServer", MIN_DESIGN_SCORE, seed_bases)
    if subprocess.run(["lab", "search", str(lab), "--states", "100000"]).returncode != 0:
        problems.append(f"Lab {lab}, ClassroomServer: the search fails")
    return problems


def main(is_complete: bool) -> int:
    seed_bases = 10 if is_complete else 2
    problems = check_classroom(1, "ElectingServer", seed_bases) + check_classroom(2, "ReplicatingServer", seed_bases)
    for lab in [1, 2, 4, 5]:
        problems += check_variants(lab, seed_bases, each_choice=is_complete)
    print("\n".join(problems) or "All designs were treated fairly.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] == ["all"]))
