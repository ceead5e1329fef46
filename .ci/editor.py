"""Asks sourcekit-lsp for diagnostics and completions in lab 1. Run it through `.ci/run labs`."""

import itertools
import json
import signal
import subprocess
from pathlib import Path
from typing import Any

server = subprocess.Popen(["sourcekit-lsp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
numbers = itertools.count(1)


def send(method: str, params: object, **fields: int) -> None:
    assert server.stdin
    body = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **fields}).encode()
    server.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
    server.stdin.flush()


def request(method: str, **params: object) -> Any:
    assert server.stdout
    send(method, params, id=(number := next(numbers)))
    while True:
        length = int(server.stdout.readline().split(b":")[1])
        server.stdout.readline()
        message = json.loads(server.stdout.read(length))
        if message.get("id") == number and "method" not in message:
            assert "error" not in message, message
            return message["result"]


signal.alarm(900)
file = Path("Labs/1-LeaderElection/Election.swift").resolve()
document = {"uri": file.as_uri()}
# `Configuration` comes from another module, and `hasQuorum` from another file of the lab.
probe = "func probe(_ voters: Configuration) -> String { voters.hasQuorum([]) }"
text = file.read_text() + probe
position = {"line": text.count("\n"), "character": probe.index("hasQuorum")}
try:
    request("initialize", rootUri=Path.cwd().as_uri(), capabilities={})
    send("initialized", {})
    send("textDocument/didOpen", {"textDocument": {**document, "languageId": "swift", "version": 1, "text": text}})
    request("workspace/synchronize", index=True)

    errors = [item["message"] for item in request("textDocument/diagnostic", textDocument=document)["items"]]
    assert len(errors) == 1 and "'Bool' to return type 'String'" in errors[0], errors
    items = request("textDocument/completion", textDocument=document, position=position)["items"]
    assert any(item["label"].startswith("hasQuorum") for item in items), items
    places = request("textDocument/definition", textDocument=document, position=position)
    assert [place["uri"] for place in places] == [file.with_name("Quorum.swift").as_uri()], places
    suites = [suite["id"] for suite in request("workspace/tests")]
    assert suites and all(suite.startswith("LeaderElectionLab.") for suite in suites), suites
finally:
    server.terminate()
