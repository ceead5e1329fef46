"""Runs the Pages workflow's decision to deploy against a stub of GitHub's API."""

import re
import subprocess
import sys
import tempfile
import textwrap
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

WORKFLOW = Path(".github/workflows/pages.yml").read_text()
SCRIPT = textwrap.dedent(re.search(r"shell: python\n( +)run: \|\n((?:\1 .*\n|\n)+)", WORKFLOW)[2])


class PagesAPI(BaseHTTPRequestHandler):
    """Sends the server's `reply`, or closes the connection if that has no status."""

    def do_GET(self):
        self.server.requests.append((self.path, self.headers["Authorization"]))
        status, body = self.server.reply
        if status:
            self.send_response_only(status)
            self.end_headers()
            self.wfile.write(body.encode())


class Deployment(unittest.TestCase):
    def setUp(self):
        self.api = HTTPServer(("127.0.0.1", 0), PagesAPI)
        threading.Thread(target=self.api.serve_forever).start()
        self.addCleanup(self.api.server_close)
        self.addCleanup(self.api.shutdown)

    def decide(self, status, body="", exit_status=0):
        """Returns the step's outputs and its log."""
        self.api.reply = (status, body)
        self.api.requests = []
        with tempfile.NamedTemporaryFile("r") as outputs:
            environment = {
                "GITHUB_API_URL": f"http://127.0.0.1:{self.api.server_port}",
                "GITHUB_REPOSITORY": "owner/course",
                "GITHUB_TOKEN": "stub",
                "GITHUB_OUTPUT": outputs.name,
            }
            command = [sys.executable, "-c", SCRIPT]
            done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60)
            self.assertEqual(done.returncode, exit_status, done.stderr)
            self.assertEqual(self.api.requests, [("/repos/owner/course/pages", "Bearer stub")])
            return outputs.read(), done.stdout + done.stderr

    def test_deploys_if_the_source_is_actions(self):
        self.assertEqual(self.decide(200, '{"build_type": "workflow"}'), ("deploy=true\n", ""))

    def test_skips_with_a_notice_while_pages_is_off(self):
        outputs, log = self.decide(404)
        self.assertEqual(outputs, "deploy=false\n")
        self.assertRegex(log, "^::notice::.*Settings > Pages")

    def test_leaves_a_site_with_another_source_alone(self):
        for body in ['{"build_type": "legacy"}', '{"build_type": null}', "{}"]:
            with self.subTest(body):
                self.assertEqual(self.decide(200, body)[0], "deploy=false\n")

    def test_fails_on_any_other_reply(self):
        for status, body in [(401, ""), (403, ""), (429, ""), (500, ""), (200, "<html>"), (None, "")]:
            with self.subTest(status):
                self.assertEqual(self.decide(status, body, exit_status=1)[0], "")
