"""Uses `lab start`, `lab watch` and `lab test` like a student. Run it through `.ci/run student`."""

import json
import os
import pty
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

LAB, SOLUTION = Path("Labs/1-LeaderElection"), Path("Sources/1-LeaderElection")


class Terminal:
    """Runs `lab` in a pseudo-terminal."""

    def __init__(self, *arguments: str) -> None:
        self.unread = ""
        self.process, self.descriptor = pty.fork()
        if self.process == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            os.execvpe("lab", ["lab", *arguments], {**os.environ, "TERM": "xterm", "NO_COLOR": "1"})

    def expect(self, pattern: str) -> re.Match[str]:
        print(f"Waiting for {pattern}", flush=True)
        while not (found := re.search(pattern, self.unread)):
            self.unread += os.read(self.descriptor, 4096).decode(errors="replace")
        self.unread = self.unread[found.end():]
        return found

    def processes(self) -> list[str]:
        """Returns the names of the live processes in the terminal's session."""
        names = []
        for status in Path("/proc").glob("[0-9]*/stat"):
            try:
                name, _, rest = status.read_text().partition("(")[2].rpartition(")")
            except OSError:
                continue
            state, _, _, session = rest.split()[:4]
            if int(session) == self.process and state != "Z":
                names.append(name)
        return names

    def interrupt(self) -> None:
        os.write(self.descriptor, b"\x03")
        os.waitpid(self.process, 0)
        # A killed process takes a moment to release its memory.
        for _ in range(20):
            if not self.processes():
                return
            time.sleep(0.1)
        raise AssertionError(f"Ctrl-C left {self.processes()} running")


def results(statement: str, *options: str) -> list[tuple[str, str, str]]:
    """Tests the solution with a statement at the start of `hasQuorum`."""
    text = (SOLUTION / "Quorum.swift").read_text().replace("!groups.isEmpty", f"{statement}\nreturn !groups.isEmpty")
    (LAB / "Quorum.swift").write_text(f"import Glibc\n{text}\nlet pause = sleep(3)\n")
    output = subprocess.run(["lab", "test", "1", "--format", "json", *options], capture_output=True).stdout
    return [(test["test"], test["verdict"], test.get("died", "")) for test in json.loads(output)["tests"]]


signal.alarm(900)
assert b"Building" not in subprocess.check_output(["lab", "start", "1"], stderr=subprocess.STDOUT)
start = Terminal("start", "1")
start.expect("(?s)Read first.*Building the tests")
while "swift-frontend" not in start.processes() and "lab" in start.processes():
    time.sleep(0.01)
start.interrupt()
Terminal("start", "1").expect("The tests are ready")

watch = Terminal("watch", "1")
reported = watch.expect(r"open  (\w+/\w+):")[1]
watch.expect("Waiting for the next save")
shutil.copy(SOLUTION / "Quorum.swift", LAB)
watch.expect(f"(?s)ok    {reported}:.*Running the other tests")
watch.expect("Fill hole 1.2 first")
watch.expect("Waiting for the next save")
(LAB / "Quorum.swift").write_text((SOLUTION / "Quorum.swift").read_text().replace(".count > ", ".count >= "))
early = watch.expect(r"(?s)FAIL  (\w+/\w+):.*?Running the other tests")[1]
assert watch.expect(r"FAIL  (\w+/\w+):")[1] == early, "the report shows another failure than the preview"
watch.interrupt()

shutil.copytree(SOLUTION, LAB, dirs_exist_ok=True)
correct = results("")
assert {verdict for _, verdict, _ in correct} == {"passed"}
assert results("if groups.count == 2 { _ = pause }") == correct, "the lower limit of parallel runs became a verdict"
trapped = results("precondition(groups.count != 2)")
assert [test for test, _, _ in trapped] == [test for test, _, _ in correct], "a trap lost or reordered tests"
assert {verdict for _, verdict, _ in trapped} == {"passed", "failed"}
hung = results("while groups.count == 2 {}", "--only", "Quorums")
assert "did not finish within 5 s" in [death for _, _, death in hung], hung
