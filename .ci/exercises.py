"""Runs each handout's closing exercise as its answer key describes it. The arguments are the lessons."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

from open_form import sample

CLAIM = re.compile(r"Known bug `(\w+)`.*?`swift run (lab [^`]+)`.*?\*([^*]+)\*")
EDIT = re.compile(
    r"(?:^file: *(\S+)\n.*?)?^---- find\n(.*?)\n---- replace\n(.*?)\n?(?=^---- find|^file:|\Z)", re.M | re.S
)
# Known bugs are matched without comments, other than hole markers.
COMMENT = re.compile(r"^ *//(?! (end of )?hole \d).*\n|(?<=\S)  //.*", re.M)


def plant(bug: str, lab: Path) -> None:
    """Fills the lab with the reference solution, and applies a known bug to it."""
    shutil.copytree(Path("Sources", lab.name), lab, dirs_exist_ok=True)
    zoo = "".join(file.read_text() for file in Path("Tests/Zoo", lab.name).glob("*.bugs"))
    [text] = [text for text in re.split(r"^==== ", zoo, flags=re.M) if text.startswith(f"{bug}:")]
    file = lab
    for name, find, replacement in EDIT.findall(text):
        file = lab / name if name else file
        code = COMMENT.sub("", file.read_text())
        assert code.count(find) == 1, f"{bug} does not apply to {file}"
        file.write_text(code.replace(find, replacement))


def check(lab: Path) -> None:
    [key] = Path("Notes/Answers").glob(f"{lab.name.split('-')[0]}-*.md")
    claim = CLAIM.search(" ".join(key.read_text().split()))
    assert claim, f"{key} does not name a known bug, a command and a rule"
    bug, command, rule = claim.groups()
    plant(bug, lab)
    done = subprocess.run(command.split(), capture_output=True, text=True)
    lines = [f"Rule: {rule} (", f"First broken rule: {rule}."]
    is_reported = done.returncode == 1 and any(line in done.stdout for line in lines)
    assert is_reported, f"with {bug}, `{command}` should report {rule}:\n{done.stdout}{done.stderr}"
    print(f"With {bug}, `{command}` reports {rule}.", flush=True)


for lesson in sample(sys.argv[1:], every=3):
    check(next(Path("Labs").glob(f"{lesson}-*")))
