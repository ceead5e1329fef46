"""Three RaftLabs or etcd servers on loopback, behind one interface."""
import abc
import contextlib
import http.client
import json
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

T = TypeVar("T")
FOUNDERS = (1, 2, 3)


class Failure(Exception):
    """A server refused a call, or did not reach a state in time."""


class Status(NamedTuple):
    is_leader: bool
    term: int
    applied: int
    is_busy: bool = False


def until(condition: Callable[[], T | None], what: str, pause: float = 0.01) -> T:
    """Polls for two minutes, until the condition has a true value."""
    end, reason = time.monotonic() + 120, ""
    while time.monotonic() < end:
        try:
            if result := condition():
                return result
        except (OSError, Failure, http.client.HTTPException) as error:
            reason = f": {error}"
        time.sleep(pause)
    raise Failure(f"timed out waiting for {what}{reason}")


class Cluster(abc.ABC):
    protocol: str
    first_port: int

    def __init__(self, program: str, generator: str) -> None:
        self.program, self.generator, self.folder = program, generator, ""
        self.servers: dict[int, subprocess.Popen[bytes]] = {}

    @abc.abstractmethod
    def arguments(self, server: int) -> list[str]:
        """The options of a founder, or of a server that joins."""

    @abc.abstractmethod
    def status(self, server: int) -> Status:
        """Asks a server for its status."""

    @abc.abstractmethod
    def put(self, server: int, timeout: float = 5) -> bool:
        """Writes one key on a new connection."""

    @abc.abstractmethod
    def add_learner(self, server: int) -> float:
        """Adds an empty learner, and returns the time at which its process started."""

    @abc.abstractmethod
    def remove_learner(self, server: int) -> None:
        """Kills and removes the learner."""

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        # This fails if a port is taken, so the load never reaches someone else's server.
        for port in range(self.first_port, self.first_port + 20):
            socket.create_server(("127.0.0.1", port)).close()
        with tempfile.TemporaryDirectory(prefix="etcd-comparison-") as self.folder:
            try:
                self.restart()
                yield
            finally:
                for server in list(self.servers):
                    self.kill(server)

    def port(self, server: int) -> int:
        return self.first_port + server

    def peers(self, server: int) -> dict[int, str]:
        return {peer: f"127.0.0.1:{self.port(peer) + 10}" for peer in (*FOUNDERS, server)}

    def leader(self, among: Sequence[int] = FOUNDERS) -> int:
        return until(lambda: next((server for server in among if self.status(server).is_leader), 0), "a leader")

    def term(self) -> int:
        return self.status(self.leader()).term

    def start(self, server: int) -> None:
        self.servers[server] = subprocess.Popen(
            [self.program, *self.arguments(server)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env={})

    def kill(self, server: int) -> None:
        self.servers[server].kill()
        self.servers.pop(server).wait()

    def restart(self) -> None:
        """Starts the founders, which must be down, and waits for a write."""
        for server in FOUNDERS:
            self.start(server)
        until(lambda: self.put(self.leader()), "the first write")

    def proc(self, file: str) -> list[str]:
        return [Path(f"/proc/{process.pid}/{file}").read_text() for process in self.servers.values()]

    def peak_megabytes(self) -> float:
        return max(int(text.split("VmHWM:")[1].split()[0]) for text in self.proc("status")) * 1024 / 1e6

    def settle(self) -> None:
        """Waits until background work, such as a snapshot, has ended."""
        def ticks() -> int:
            return sum(int(field) for text in self.proc("stat") for field in text.rsplit(")")[-1].split()[11:13])

        def is_idle() -> bool:
            before = ticks()
            time.sleep(0.2)
            return ticks() - before <= 2 and not any(self.status(server).is_busy for server in self.servers)
        until(is_idle, "idle servers")

    def await_catch_up(self, server: int) -> None:
        """Waits until a server has applied what the leader had applied 50 ms earlier."""
        def has_caught_up() -> bool:
            goal = self.status(self.leader()).applied
            time.sleep(0.05)
            return self.status(server).applied >= goal
        until(has_caught_up, f"server {server} of {self.protocol} to catch up")

    def load(self, during: Callable[[], None] | None = None, **options: object) -> dict[str, float]:
        """Sends load to the leader, until it ends by itself or `during` returns. Every call must succeed."""
        options = {"system": self.protocol, "port": self.port(self.leader()), "seconds": 3600, **options}
        words = [self.generator, *(f"-{name}={value}" for name, value in options.items())]
        with subprocess.Popen(words, stdout=subprocess.PIPE, env={}) as process:
            try:
                (during or process.wait)()
            finally:
                process.terminate()
            result = json.loads(process.communicate()[0] or '{"error": "the load generator failed"}')
        if result["error"]:
            raise Failure(f"{self.protocol}: {result['error']}")
        return {"rate": result["ops"] / result["seconds"], "max": result["max"]}


class RaftLabs(Cluster):
    protocol, first_port = "raft", 26000

    def arguments(self, server: int) -> list[str]:
        peers = ",".join(f"{peer}={address}" for peer, address in self.peers(server).items())
        return ["serve", "--id", str(server), "--servers", peers, "--data", f"{self.folder}/{server}",
                "--redis", f"127.0.0.1:{self.port(server)}", *([] if server in FOUNDERS else ["--join"])]

    def call(self, server: int, command: str, timeout: float = 5) -> str:
        with socket.create_connection(("127.0.0.1", self.port(server)), timeout) as link, link.makefile("rb") as reader:
            link.sendall(f"{command}\r\n".encode())
            line = reader.readline().decode().strip()
            if line[:1] in ("", "-"):
                raise Failure(line)
            return reader.read(int(line[1:])).decode() if line[0] == "$" else line[1:]

    def status(self, server: int) -> Status:
        info = dict(line.split(":", 1) for line in self.call(server, "INFO").splitlines() if ":" in line)
        return Status(
            info["role"] == "leader", int(info["term"]), int(info["commit_index"]), info["snapshot_status"] != "idle")

    def put(self, server: int, timeout: float = 5) -> bool:
        return self.call(server, "SET probe 1", timeout) == "OK"

    def add_learner(self, server: int) -> float:
        start = time.monotonic()
        self.start(server)
        until(lambda: self.call(self.leader(), f"RAFT LEARNERS {server}"), "the learner to be added")
        return start

    def remove_learner(self, server: int) -> None:
        self.kill(server)
        until(lambda: self.call(self.leader(), "RAFT LEARNERS"), "the learner to be removed")


class Etcd(Cluster):
    protocol, first_port = "etcd", 26020

    def arguments(self, server: int) -> list[str]:
        peers = self.peers(server)
        client, own = f"http://127.0.0.1:{self.port(server)}", f"http://{peers[server]}"
        return [f"--name=s{server}", f"--data-dir={self.folder}/{server}", f"--listen-client-urls={client}",
                f"--advertise-client-urls={client}", f"--listen-peer-urls={own}",
                f"--initial-advertise-peer-urls={own}",
                "--initial-cluster-state=" + ("new" if server in FOUNDERS else "existing"),
                "--initial-cluster=" + ",".join(f"s{peer}=http://{address}" for peer, address in peers.items()),
                "--heartbeat-interval=100", "--election-timeout=500", "--pre-vote", "--snapshot-count=10000",
                "--quota-backend-bytes=8000000000", "--strict-reconfig-check=false", "--logger=zap",
                "--log-level=error"]

    def call(self, server: int, path: str, timeout: float = 5, **body: object) -> Any:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port(server), timeout)) as connection:
            connection.request("POST", f"/v3/{path}", json.dumps(body))
            response = connection.getresponse()
            if response.status != 200:
                raise Failure(response.read())
            return json.load(response)

    def status(self, server: int) -> Status:
        info = self.call(server, "maintenance/status")
        is_leader = info.get("leader") == info["header"]["member_id"]
        return Status(is_leader, int(info.get("raftTerm", 0)), int(info.get("raftAppliedIndex", 0)))

    def put(self, server: int, timeout: float = 5) -> bool:
        # "probe" and "1", in Base64.
        return bool(self.call(server, "kv/put", timeout, key="cHJvYmU=", value="MQ=="))

    def add_learner(self, server: int) -> float:
        urls = [f"http://{self.peers(server)[server]}"]
        self.learner = self.call(self.leader(), "cluster/member/add", peerURLs=urls, isLearner=True)["member"]["ID"]
        until(lambda: all(len(self.call(peer, "cluster/member/list")["members"]) == 4 for peer in FOUNDERS),
              "the learner to be added")
        self.start(server)
        return time.monotonic()

    def remove_learner(self, server: int) -> None:
        self.kill(server)
        self.call(self.leader(), "cluster/member/remove", ID=self.learner)
