"""Upgrades a running cluster one server at a time, and checks the recovery procedures while the releases are mixed.

usage: rolling-upgrade.py OLD_RAFT NEW_RAFT FOLDER
"""

import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

IDS = (1, 2, 3, 4, 5)


class Cluster:
    """Five server processes on loopback."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.writes = 0
        sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(2 * len(IDS))]
        ports = [listener.getsockname()[1] for listener in sockets]
        for listener in sockets:
            listener.close()
        self.redis = dict(zip(IDS, ports[::2]))
        self.peers = ",".join(f"{n}=127.0.0.1:{port}" for n, port in zip(IDS, ports[1::2]))

    def start(self, n: int, program: str) -> None:
        options = ["--id", str(n), "--servers", self.peers, "--data", str(self.folder / str(n))]
        options += ["--redis", f"127.0.0.1:{self.redis[n]}"]
        self.processes[n] = subprocess.Popen([program, "serve", *options])

    def stop(self, *ids: int) -> None:
        for n in ids:
            process = self.processes.pop(n)
            process.kill()
            process.wait()

    def ask(self, n: int, command: str) -> str:
        """Returns the reply to a command, or an empty string if the server is down."""
        try:
            with socket.create_connection(("127.0.0.1", self.redis[n]), timeout=70) as client:
                client.sendall(f"{command}\r\n".encode())
                replies = client.makefile("rb")
                line = replies.readline()
                return (replies.read(int(line[1:])) if line.startswith(b"$") else line).decode().strip()
        except OSError:
            return ""

    def expect(self, n: int, command: str, accepts: Callable[[str], bool]) -> None:
        """Repeats a command until its reply is acceptable."""
        end = time.monotonic() + 60
        while not accepts(reply := self.ask(n, command)):
            if time.monotonic() > end or any(process.poll() is not None for process in self.processes.values()):
                sys.exit(f"unexpected reply from S{n} to {command}: {reply}")
            time.sleep(0.1)

    def lead(self, n: int) -> None:
        """Makes a server the leader, writes a key, and checks that the server has all earlier keys."""
        self.expect(n, f"RAFT TRANSFER {n}", lambda _: "role:leader" in self.ask(n, "INFO"))
        self.writes += 1
        self.expect(n, f"SET key{self.writes} value", lambda reply: reply == "+OK")
        self.expect(n, "DBSIZE", lambda reply: reply == f":{self.writes}")


def upgrade(cluster: Cluster, old: str, new: str) -> None:
    for n in IDS:
        cluster.start(n, old)
    for n in IDS:
        cluster.lead(n)
    cluster.expect(2, "RAFT SNAPSHOT", lambda reply: reply == "OK")

    # An old folder whose permissions changed is not a copy. A copy leaves quarantine among old servers.
    cluster.stop(1, 2)
    (cluster.folder / "1" / "lock").chmod(0o600)
    (cluster.folder / "2").rename(cluster.folder / "original")
    shutil.copytree(cluster.folder / "original", cluster.folder / "2")
    for n in (1, 2):
        cluster.start(n, new)
        cluster.expect(n, "INFO", lambda reply: "quarantined:0" in reply)
    for n in IDS:
        cluster.lead(n)

    # A new server compares its log with an old survivor's.
    cluster.stop(1)
    cluster.lead(3)
    cluster.stop(2, 4, 5)
    cluster.expect(3, "INFO", lambda reply: "role:leader" not in reply)
    cluster.start(1, new)
    cluster.expect(1, "RAFT RESET 1 3", lambda reply: "committed entries could be lost: send the reset to S3" in reply)
    cluster.start(2, new)
    for n in (4, 5):
        cluster.start(n, old)

    for n in (3, 4, 5):
        cluster.stop(n)
        cluster.lead(1)
        cluster.start(n, new)
        for other in IDS:
            cluster.lead(other)


def main() -> None:
    old, new, folder = sys.argv[1:]
    Path(folder).mkdir()
    cluster = Cluster(Path(folder))
    try:
        upgrade(cluster, old, new)
    finally:
        cluster.stop(*cluster.processes)
    print(f"Upgraded {len(IDS)} servers one at a time; each has all {cluster.writes} keys")


if __name__ == "__main__":
    main()
