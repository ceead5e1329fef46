#!/usr/bin/env python3
"""Tests what needs real processes: signals, process 1 of a container, and host names.

Usage: unshare --map-root-user --mount --net processes.py PATH_OF_RAFT

The namespaces give the tests their own /etc/hosts, and a network that has only the loopback interface.
"""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

HOSTS = "127.0.0.1 localhost\n::1 dual\n127.0.0.1 dual\n127.0.1.1 own\n192.0.2.2 remote\n"
THREE = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103"


def until(condition):
    deadline = time.monotonic() + 60
    while not (result := condition()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)
    return result


class ProcessTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def serve(self, server, servers, *options, prefix=()):
        words = ["serve", "--id", str(server), "--servers", servers, "--data", self.folder / str(server)]
        with open(self.folder / f"{server}.txt", "w") as log:
            process = subprocess.Popen(
                [*prefix, RAFT, *words, "--redis", f"127.0.0.1:640{server}", *options], stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        self.await_line(server, "is listening")
        return process

    def log(self, server):
        return (self.folder / f"{server}.txt").read_text()

    def await_line(self, server, text):
        until(lambda: text in self.log(server))

    def admin(self, address, *words):
        return subprocess.run([RAFT, *words, "--at", address], capture_output=True, text=True, timeout=90)


class Signals(ProcessTest):
    def start_three(self):
        """Starts three servers, and returns the leader's ID and all processes."""
        processes = {server: self.serve(server, THREE) for server in (1, 2, 3)}
        leader = until(lambda: next(
            (n for n in processes if "role:leader" in self.admin(f"127.0.0.1:640{n}", "status").stdout), None))
        for follower in processes.keys() - {leader}:
            self.await_line(leader, f"connected to S{follower}")
        return leader, processes

    def test_leader_hands_over(self):
        leader, processes = self.start_three()
        processes[leader].terminate()
        self.assertEqual(processes[leader].wait(60), -signal.SIGTERM)
        self.assertRegex(self.log(leader), r"(?s)is transferring leadership.* follows S.*is exiting on request")

    def test_second_signal_stops_at_once(self):
        leader, processes = self.start_three()
        for follower in processes.keys() - {leader}:
            processes[follower].send_signal(signal.SIGSTOP)
        processes[leader].terminate()
        self.await_line(leader, "is transferring leadership")
        processes[leader].terminate()
        self.assertEqual(processes[leader].wait(60), -signal.SIGTERM)
        self.assertNotIn("is exiting on request", self.log(leader))

    def test_process_1(self):
        parent = self.serve(1, "1=127.0.0.1:7101", prefix=["unshare", "--pid", "--fork", "--kill-child"])
        os.kill(int(Path(f"/proc/{parent.pid}/task/{parent.pid}/children").read_text()), signal.SIGTERM)
        self.assertEqual(parent.wait(60), 128 + signal.SIGTERM)


class Names(ProcessTest):
    def test_every_address_is_tried(self):
        for server in (1, 2):
            self.serve(server, "1=dual:7101,2=dual:7102", "--listen", f"127.0.0.1:710{server}")
        self.await_line(1, "connected to S2")
        self.await_line(2, "connected to S1")
        self.assertEqual(self.admin("dual:6401", "status").returncode, 0)

    def test_admin_command_gives_the_cause(self):
        self.assertIn("at 127.0.0.1:6401: Connection refused", self.admin("dual:6401", "status").stderr)

    def test_loopback_listener(self):
        self.serve(1, "1=own:7101,2=remote:7102")
        self.await_line(1, "warning: S1 is listening on the loopback address 127.0.1.1:7101")
        self.await_line(1, "no connection to S2 (remote:7102) at 192.0.2.2:7102: Network is unreachable")

    def test_listening_on_a_wildcard(self):
        self.serve(1, "1=own:7101,2=remote:7102", "--listen", "0.0.0.0:7101", "--allow-unauthenticated")
        self.await_line(1, "no connection to S2")
        time.sleep(1)
        self.assertNotRegex(self.log(1), "loopback address|wildcard")

    def test_advertised_wildcard(self):
        self.serve(1, "1=127.0.0.1:7101")
        self.serve(2, "1=127.0.0.1:7101,2=0.0.0.0:7102", "--join", "--allow-unauthenticated")
        for server in (1, 2):
            self.await_line(server, "cannot reach S2 at the wildcard address 0.0.0.0:7102")


if __name__ == "__main__":
    if len(sys.argv) != 2 or any(name.startswith(("eth", "en", "wl")) for _, name in socket.if_nameindex()):
        sys.exit(__doc__)
    RAFT = sys.argv.pop()
    with tempfile.NamedTemporaryFile("w") as hosts:
        print(HOSTS, file=hosts, flush=True)
        subprocess.run(["mount", "--bind", hosts.name, "/etc/hosts"], check=True)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        unittest.main()
