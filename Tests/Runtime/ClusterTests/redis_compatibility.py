#!/usr/bin/env python3
"""Compares a raft server with redis-server, and uses it with redis-py in its default configuration.

Usage: redis_compatibility.py PATH_OF_RAFT [FIRST_SEED [SEED_COUNT]]

Both servers are started here, on loopback. They receive the same seeded commands and raw bytes, and must reply alike.
"""

import contextlib
import random
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time

import redis

KEYS = [b"a", b"b", b"ab", b"n", b"", b"a b", b"\xff\x00\xfe", b"[x]", b"a*", "é".encode(), b"e\xcc\x81", b"\r\n"]
NUMBERS = [b"0", b"1", b"-1", b"42", b"007", b"+5", b"-0", b" 1", b"1 ", b"", b"-", b"1.0", b"0x1", b"1e3"] + [
    str(number).encode() for number in (2**63 - 1, 2**63, -(2**63), -(2**63) - 1, -(2**63) + 1)
]
VALUES = NUMBERS + [b"x", b"hello world", b"\x00\xff\r\n", b"y" * 3000]
GLOB_PARTS = rb"* * ? a b [a-c] [^a] [ ] \ \* [c-a x [\]] -".split()
INLINE_PARTS = rb"""a b " " ' \ \n \x41 \x4 \' \" """.split() + [b" ", b" ", b"\t", b"\x0b"]
FRAMES = [
    b"*0\r\n", b"*-1\r\n", b"*-7\r\n", b"\r\n", b"\n", b"*x\r\n", b"*\r\n", b"*+1\r\n", b"*01\r\n", b"*1 \r\n",
    b"*99999999999\r\n", b"*1\r\nPING\r\n", b"*1\r\n:1\r\n", b"*1\r\n\r\n", b"*1\r\n$-1\r\n", b"*1\r\n$\r\n",
    b"*1\r\n$04\r\nPING\r\n", b"*1\r\n$+4\r\nPING\r\n", b"*1\r\n$9999999999\r\n", b"*1\r\n$4\r\nPINGxx",
    b"*1\n$4\nPING\r\n", b"*2\r\n$4\r\nECHO\r\n$0\r\n\r\n", b"*2\r\n$4\r\nECHO\r\n*1\r\n", b"PING\n", b"  ping  \r\n",
]
# These messages say more than Redis's, so only their beginning is compared.
EXTENDED_ERRORS = re.compile(rb"-(ERR unknown command '[^']*'|ERR DB index is out of range|NOAUTH HELLO).*", re.S)


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


@contextlib.contextmanager
def running(command, port):
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        deadline = time.monotonic() + 60
        while True:
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", port)) == 0:
                    break
            assert process.poll() is None and time.monotonic() < deadline, f"{command[0]} does not start"
            time.sleep(0.02)
        yield port
    finally:
        process.kill()
        process.wait()


@contextlib.contextmanager
def both_servers(raft, password=None):
    """Yields the ports of a raft server and of a redis-server, each with two databases."""
    with tempfile.TemporaryDirectory() as folder:
        ours, theirs = free_port(), free_port()
        serve = [raft, "serve", "--id", "1", "--servers", f"1=127.0.0.1:{free_port()}", "--data", f"{folder}/data",
                 "--groups", "2", "--redis", f"127.0.0.1:{ours}"]
        reference = ["redis-server", "--bind", "127.0.0.1", "--port", str(theirs), "--databases", "2", "--save", "",
                     "--dir", folder]
        if password:
            with open(f"{folder}/password", "w") as file:
                print(password, file=file)
            serve += ["--password-file", f"{folder}/password"]
            reference += ["--requirepass", password]
        with running(serve, ours), running(reference, theirs):
            yield ours, theirs


class Connection:
    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.file = self.socket.makefile("rb")

    def send(self, commands):
        self.socket.sendall(b"".join(
            b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
            for words in commands))

    def read(self):
        """A reply with its type byte, so that RESP2 and RESP3 forms differ. None at the end of the connection."""
        try:
            line = self.file.readline()
        except ConnectionResetError:
            return None
        kind = line[:1]
        if kind in (b"$", b"=") and int(line[1:]) >= 0:
            return kind + self.file.read(int(line[1:]) + 2)
        if kind in (b"*", b"~", b"%") and int(line[1:]) >= 0:
            return [kind] + [self.read() for _ in range(int(line[1:]) * (2 if kind == b"%" else 1))]
        return EXTENDED_ERRORS.sub(rb"-\1", line) or None

    def ask(self, *words):
        self.send([words])
        return self.read()


def random_command(rng):
    def key():
        return rng.choice(KEYS)

    def some(make, most=3):
        return [make() for _ in range(rng.randint(1, most))]

    def value():
        return rng.choice(VALUES)

    def set_options():
        return rng.choices([b"NX", b"xx", b"GET", b"KEEPTTL", b"what"], [3, 3, 3, 1, 1], k=rng.choice([0, 0, 1, 2]))

    words = rng.choice([
        lambda: [rng.choice([b"GET", b"GETDEL", b"STRLEN", b"TYPE", b"INCR", b"decr"]), key()],
        lambda: [rng.choice([b"GET", b"INCR"]), key()],
        lambda: [b"SET", key(), value()] + set_options(),
        lambda: [b"SET", key(), rng.choice(NUMBERS)],
        lambda: [rng.choice([b"SETNX", b"APPEND"]), key(), value()],
        lambda: [rng.choice([b"INCRBY", b"DECRBY"]), key(), rng.choice(NUMBERS)],
        lambda: [rng.choice([b"MGET", b"EXISTS", b"DEL"])] + some(key),
        lambda: [b"MSET"] + [word for _ in range(rng.randint(1, 3)) for word in (key(), value())],
        lambda: [b"KEYS", b"".join(some(lambda: rng.choice(GLOB_PARTS), 4))],
        lambda: [rng.choice([b"MULTI", b"MULTI", b"EXEC", b"EXEC", b"EXEC", b"DISCARD", b"UNWATCH"])],
        lambda: [b"WATCH"] + some(key),
        lambda: rng.choice([
            [b"DBSIZE"], [b"DBSIZE"], [b"PING"], [b"PING", value()], [b"ECHO", value()], [b"NOSUCH"], [b"FLUSHDB"],
            [b"FLUSHDB", b"async"], [b"FLUSHDB", b"now"], [b"SCAN", b"x"], [b"SCAN", b"0", b"COUNT", b"0"],
            [b"SCAN", b"0", b"COUNT", b"01"], [b"SCAN", b"0", b"MATCH"], [b"SELECT", b"01"],
        ]),
    ])()
    mistake = rng.random()
    if mistake < 0.02 and len(words) > 1 and words[0] != b"SCAN":
        return words[:-1]
    return words + [b"extra"] if mistake > 0.98 and words[0] != b"SCAN" else words


def unordered(reply):
    return reply[:1] + sorted(reply[1:]) if isinstance(reply, list) else reply


def replies_to(connection, commands, queued):
    """The replies to a pipeline, with the keys of each KEYS sorted. `queued` tracks the open transaction."""
    connection.send(commands)
    replies = []
    for words in commands:
        reply = connection.read()
        if reply == b"+QUEUED\r\n":
            queued.append(words[0])
        elif words[0] == b"KEYS":
            reply = unordered(reply)
        elif words[0] == b"EXEC" or (words[0] == b"DISCARD" and reply == b"+OK\r\n"):
            if isinstance(reply, list):
                reply = reply[:1] + [unordered(r) if name == b"KEYS" else r for name, r in zip(queued, reply[1:])]
            queued.clear()
        replies.append(reply)
    return replies


def scan(connection, *options):
    cursor, keys = b"0", []
    while True:
        _, cursor, found = connection.ask(b"SCAN", cursor, *options)
        cursor, keys = cursor[1:-2], keys + found[1:]
        if cursor == b"0":
            return sorted(set(keys))


def expect_same(results, context):
    assert results[0] == results[1], f"{context}\n  redis: {results[1]!r:.2000}\n  raft:  {results[0]!r:.2000}"


def compare_commands(ports, seed):
    """Three clients, one of which speaks RESP3, send pipelines in turn. Returns the number of commands."""
    rng = random.Random(seed)
    clients = [[(Connection(port), []) for port in ports] for _ in range(3)]
    for connection, _ in clients[0]:
        assert connection.ask(b"HELLO", b"3")[0] == b"%" and connection.ask(b"FLUSHDB") == b"+OK\r\n"
    count = 0
    for step in range(300):
        commands = [random_command(rng) for _ in range(rng.choice([1, 1, 2, 8]))]
        results = [replies_to(connection, commands, queued) for connection, queued in rng.choice(clients)]
        for place, words in enumerate(commands):
            expect_same([replies[place] for replies in results], f"seed {seed}, step {step}: {words!r:.500}")
        count += len(commands)
    for options in [(), (b"COUNT", b"1"), (b"MATCH", b"a*"), (b"TYPE", b"string"), (b"type", b"list")]:
        expect_same([scan(Connection(port), *options) for port in ports], f"seed {seed}: SCAN {options}")
    return count


def conversation(port, data):
    """All replies to some bytes, up to the end of the connection."""
    connection = Connection(port)
    connection.socket.sendall(data + b"QUIT\r\n")
    return list(iter(connection.read, None))


def compare_bytes(ports, seed):
    rng = random.Random(seed)
    lines = [b"ECHO " + b"".join(rng.choices(INLINE_PARTS, k=rng.randint(1, 6))) + b"\r\n" for _ in range(60)]
    for data in lines + FRAMES:
        expect_same([conversation(port, data) for port in ports], f"seed {seed}: {data!r}")


def compare_connection_commands(ports, password):
    secret = (password or "none").encode()
    scripts = [
        b"GET a", b"PING", b"NOSUCH", b"GET", b"MULTI\r\nEXEC", b"AUTH", b"AUTH wrong", b"AUTH a b c",
        b"AUTH nobody " + secret, b"AUTH default wrong\r\nPING", b"AUTH " + secret + b"\r\nPING",
        b"AUTH default " + secret + b"\r\nAUTH wrong\r\nPING", b"HELLO 4", b"HELLO x", b"HELLO 3 what",
        b"HELLO 3 AUTH nobody x\r\nGET none", b"CLIENT SETNAME 'a b'", b"CLIENT SETNAME a\r\nCLIENT GETNAME",
        b"CONFIG GET nosuch", b"SELECT 2", b"SELECT -1", b"SELECT x", b"SELECT 1\r\nSET a 1\r\nSELECT 0\r\nEXISTS none",
    ]
    if password:
        scripts += [b"HELLO 3", b"*11", b"*1\r\n$16385"]
    for script in scripts:
        expect_same([conversation(port, script + b"\r\n") for port in ports], f"password {password}: {script!r}")


def use_redis_py(port, password):
    client = redis.Redis(host="127.0.0.1", port=port, password=password)
    assert client.flushdb() and client.ping() and client.mset({"a": 1, b"\xff": "x"})
    assert client.pipeline().incr("n").incr("n").get("n").execute() == [1, 2, b"2"]
    try:
        client.pipeline().incr("n").expire("n", 5).execute()
        raise AssertionError("a transaction with an unknown command succeeded")
    except redis.ResponseError:
        assert client.get("n") == b"2", "a transaction that failed has counted"
    assert sorted(client.scan_iter()) == sorted(client.keys()) == [b"a", b"n", b"\xff"]
    assert client.type("a") == b"string" and client.getdel("a") == b"1" and client.dbsize() == 2
    assert client.info()["role"] == "leader"

    def double_checked_increment(pipeline):
        number = int(pipeline.get("n"))
        pipeline.multi()
        pipeline.set("n", number + 1)

    def count():
        for _ in range(25):
            client.transaction(double_checked_increment, "n")

    threads = [threading.Thread(target=count) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert client.get("n") == b"102", "WATCH has let an update get lost"


def main(raft, first_seed="1", seed_count="10"):
    seeds = range(int(first_seed), int(first_seed) + int(seed_count))
    with both_servers(raft) as ports:
        count = sum(compare_commands(ports, seed) for seed in seeds)
        for seed in seeds:
            compare_bytes(ports, seed)
        compare_connection_commands(ports, None)
        use_redis_py(ports[0], None)
    with both_servers(raft, "secret") as ports:
        compare_connection_commands(ports, "secret")
        use_redis_py(ports[0], "secret")
    print(f"{count} commands of seeds {seeds[0]} to {seeds[-1]} got the replies of redis-server")
    print(f"redis-py {redis.__version__} works")


if __name__ == "__main__":
    main(*sys.argv[1:])
