#!/usr/bin/env -S python3 -B
"""Measures three RaftLabs servers and three etcd servers in turn, and prints a table of medians.

It needs Linux, the ports 26000 to 26039, etcd 3.5, and Debian 12's golang-go and golang-etcd-server-dev.
Notes/reference/benchmarks.md describes the setup and the workloads.
"""
import argparse
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median

from clusters import FOUNDERS, Cluster, Etcd, Failure, RaftLabs, until

Samples = Iterator[tuple[str, float]]


def recovery(cluster: Cluster, megabytes: int) -> Samples:
    keys = megabytes * 10**6 // 4096
    work = {"clients": 64, "size": 4096, "keys": keys}
    times: list[float] = []

    def catch_up(server: int) -> None:
        time.sleep(0.3)  # Any load is under way before the server starts.
        start = cluster.add_learner(server)
        cluster.await_catch_up(server)
        times.append(time.monotonic() - start)

    with cluster.running():
        yield "Longest call while the data grows, ms", cluster.load(None, count=keys, **work)["max"]
        cluster.settle()
        yield "Peak memory while the data grows, MB", cluster.peak_megabytes()
        catch_up(4)
        yield "An empty follower catches up without load, s", times.pop()
        cluster.remove_learner(4)

        for server in FOUNDERS:
            cluster.kill(server)
        start = time.monotonic()
        cluster.restart()
        yield "First write after all servers are killed, s", time.monotonic() - start
        cluster.settle()
        cluster.load(None, op="get", count=keys, **work)  # This fails if a value is wrong.

        term = cluster.term()
        result = cluster.load(lambda: catch_up(5), **work)
        yield "An empty follower catches up under 64 writers, s", times.pop()
        yield "Writes per second meanwhile", result["rate"]
        yield "Elections meanwhile", cluster.term() - term
        yield "Peak memory during the restart and that catch-up, MB", cluster.peak_megabytes()


def failover(cluster: Cluster) -> Samples:
    with cluster.running():
        for _ in range(9):
            leader = cluster.leader()
            survivor = random.choice([server for server in FOUNDERS if server != leader])
            until(lambda: cluster.put(survivor), "a write")
            time.sleep(random.uniform(0, 0.1))
            start = time.monotonic()
            cluster.kill(leader)
            # The writer retries every 50 ms, because etcd loses a write that it forwards to a dead leader.
            until(lambda: cluster.put(survivor, 0.05), "a write after the failover", pause=0.001)
            yield "First write after the leader is killed, ms", 1e3 * (time.monotonic() - start)
            cluster.start(leader)
            cluster.await_catch_up(leader)
            time.sleep(0.6)  # A restarted server may ignore candidates for one election timeout.


def planned_stop(cluster: Cluster) -> Samples:
    def write_for(seconds: float) -> None:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            # As in `failover`, the writer retries every 50 ms.
            until(lambda: cluster.put(survivor, 0.05), "a write", pause=0.001)
            writes.append(time.monotonic())

    with cluster.running():
        for _ in range(9):
            leader = cluster.leader()
            survivor = random.choice([server for server in FOUNDERS if server != leader])
            writes: list[float] = []
            write_for(0.1)
            del writes[:-1]
            # The signal arrives at any point of a write.
            threading.Timer(random.uniform(0, 0.01), cluster.servers[leader].terminate).start()
            write_for(1)
            gap = max(after - before for before, after in zip(writes, writes[1:]))
            yield "Longest gap between writes when the leader gets SIGTERM, ms", 1e3 * gap
            cluster.kill(leader)
            cluster.start(leader)
            cluster.await_catch_up(leader)
            time.sleep(0.6)


def slow_follower(cluster: Cluster) -> Samples:
    def starve() -> None:
        for _ in range(100):
            follower.send_signal(signal.SIGSTOP)
            time.sleep(0.098)
            follower.send_signal(signal.SIGCONT)
            time.sleep(0.002)

    with cluster.running():
        follower = cluster.servers[cluster.leader() % len(FOUNDERS) + 1]
        yield "Writes per second with a slow follower", cluster.load(starve, clients=64, size=4096)["rate"]


def throughput(cluster: Cluster) -> Samples:
    for size, label in ((100, "100 B"), (4096, "4 KiB"), (65536, "64 KiB")):
        with cluster.running():
            cluster.load(clients=8, size=size, count=64)
            for operation, name in (("get", "Reads"), ("put", "Writes")):
                for clients in (1, 64):
                    cluster.settle()
                    result = cluster.load(op=operation, clients=clients, size=size, seconds=2)
                    yield f"{name} of {label} per second, {clients} at a time", result["rate"]


def cell(values: list[float]) -> str:
    low, middle, high = (f"{x:,.0f}" if x >= 100 else f"{x:.3g}" for x in (min(values), median(values), max(values)))
    return middle if low == high else f"{middle} ({low}–{high})"


def compare(program: str, runs: int, megabytes: int, folder: str) -> None:
    raft, etcd, go = (shutil.which(name) or sys.exit(f"error: cannot find {name}") for name in (program, "etcd", "go"))
    generator = f"{folder}/load"
    subprocess.run([go, "build", "-o", generator, Path(__file__).with_name("load.go")], check=True,
                   env={**os.environ, "GO111MODULE": "off", "GOPATH": "/usr/share/gocode"})
    version = subprocess.check_output([etcd, "--version"], text=True).split()[2]
    rows: dict[str, tuple[list[float], list[float]]] = {}
    for run in range(runs):
        print(f"Run {run + 1} of {runs}", file=sys.stderr)
        for workload in (lambda c: recovery(c, megabytes), failover, planned_stop, slow_follower, throughput):
            for column, cluster in enumerate((RaftLabs(raft, generator), Etcd(etcd, generator))):
                for name, value in workload(cluster):
                    rows.setdefault(name, ([], []))[column].append(value)
    print(f"| | RaftLabs | etcd {version} | Ratio |\n| --- | ---: | ---: | ---: |")
    for name, (ours, theirs) in rows.items():
        ratio = f"{median(ours) / median(theirs):.2f}" if median(theirs) else "–"
        print(f"| {name} | {cell(ours)} | {cell(theirs)} | {ratio} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raft", help="a release build of the raft program")
    parser.add_argument("--runs", type=int, default=5, help="default: 5")
    parser.add_argument("--megabytes", type=int, default=200, help="the size of the data; default: 200")
    options = parser.parse_args()
    if min(options.runs, options.megabytes) < 1:
        parser.error("--runs and --megabytes must be at least 1")
    try:
        with tempfile.TemporaryDirectory() as folder:
            compare(options.raft, options.runs, options.megabytes, folder)
    except (Failure, OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"error: {error}")


if __name__ == "__main__":
    main()
