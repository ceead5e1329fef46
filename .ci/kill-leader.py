"""Follows the last section of lab 6's handout, with the data in a given folder. The stage `journey` runs it."""

import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path


def redis(port: str, *command: str) -> str:
    return subprocess.run(["redis-cli", "-p", port, *command], capture_output=True, text=True).stdout.strip()


def check(cluster: subprocess.Popen[bytes], log: Path) -> None:
    def wait_for(what: str, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 300
        while not condition():
            if cluster.poll() is not None or time.monotonic() > deadline:
                sys.exit(f"Expected {what}. The cluster printed:\n{log.read_text()}")
            time.sleep(0.2)

    wait_for("a leader", lambda: "leader in term" in log.read_text())
    ports: dict[str, str] = dict(re.findall(r"(S\d) +redis-cli -p (\d+)", log.read_text()))
    wait_for("the write to succeed", lambda: redis(ports["S1"], "SET", "greeting", "hello") == "OK")
    leader: str = re.findall(r"(S\d) is (?:the )?leader in term", log.read_text())[-1]
    os.kill(int(re.findall(rf"{leader} has pid (\d+)", log.read_text())[-1]), signal.SIGKILL)
    for name in sorted(ports, key=lambda name: name == leader):
        wait_for(f"{name} to return the key", lambda: redis(ports[name], "GET", "greeting") == "hello")
    print(f"Killed the leader {leader}. The others returned the key, and so did {leader} after its restart.")


def main(data: Path) -> None:
    log = data.with_suffix(".txt")
    command = ["lab", "cluster", "--mine", "--data", str(data)]
    with log.open("wb") as output, subprocess.Popen(command, stdout=output, stderr=output) as cluster:
        try:
            check(cluster, log)
        finally:
            cluster.terminate()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
