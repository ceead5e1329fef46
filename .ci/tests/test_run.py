"""Runs `.ci/run` in a small repository with stages of its own."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

STAGES = {
    "first": ("gate 20", "true"),
    "short": ("slow 6 code/*", "true"),
    "longer": ("slow 7 code/*", "true"),
    "other": ("slow 1 other/*", "true"),
    "partial": ("weekly 1", "skip 'full disks'"),
    "broken": ("weekly 1", "exit 77"),
    "hangs": ("weekly 1", "setsid sleep 100 & wait"),
}


class Runner(unittest.TestCase):
    def setUp(self):
        self.root = Path(tempfile.mkdtemp(prefix="a checkout "))
        self.addCleanup(shutil.rmtree, self.root)
        shutil.copytree(".ci", self.root / ".ci")
        rows = [f"{name} {row}" for name, (row, _) in STAGES.items()]
        rows += [f"{name} weekly 1" for name in ["api", "compatibility", "upgrade"]]
        self.write(".ci/stages.txt", "\n".join(rows))
        for name, (_, script) in STAGES.items():
            self.write(f".ci/stages/{name}.sh", f"source .ci/common.sh\n{script}\n")
        self.git("init")
        self.commit()

    def write(self, path, text=""):
        (self.root / path).parent.mkdir(exist_ok=True)
        (self.root / path).write_text(text)

    def git(self, *arguments):
        identity = ["-c", "user.name=CI", "-c", "user.email=ci@localhost", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *identity, *arguments], cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message", "Edit")

    def ci(self, *arguments, status=0, **variables):
        environment = {name: os.environ[name] for name in os.environ if not name.startswith(("RAFTLABS", "GITHUB"))}
        environment |= {"CI": "true"} | variables
        command = ["bash", self.root / ".ci/run", *arguments]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def affected(self, **variables):
        return json.loads(self.ci("list", "affected", **variables))

    def test_default_run_names_what_it_omits(self):
        self.write("code/naïve name")
        self.assertRegex(self.ci(), r"first +passed.*\n +short +passed.*\n.*did not fit.*\n  .ci/run longer\n$")
        self.assertRegex(self.ci("affected"), r"short +passed.*\n +longer +passed.*\n$")

    def test_default_run_omits_what_no_longer_fits(self):
        self.write(".ci/stages.txt", "first gate 0\nshort slow 30 code/*")
        self.write(".ci/stages/first.sh", "sleep 2")
        self.write("code/file")
        self.assertEqual(json.loads(self.ci("list")), ["first", "short"])
        self.assertRegex(self.ci(), r"first +passed.*\n.*did not fit.*\n  .ci/run short\n$")
        self.assertRegex(self.ci("affected"), r"first +passed.*\n +short +passed.*\n$")

    def test_moved_file_affects_both_places(self):
        self.write("code/file", "text")
        self.commit()
        self.assertEqual(self.affected(RAFTLABS_CI_BASE="HEAD"), ["first"])
        self.assertEqual(self.affected(RAFTLABS_CI_BASE="HEAD~1"), ["first", "short", "longer"])
        self.git("mv", "code", "other")
        self.assertEqual(self.affected(), ["first", "short", "longer", "other"])

    def test_unknown_change_affects_everything(self):
        everything = ["first", "short", "longer", "other"]
        self.assertEqual(self.affected(RAFTLABS_CI_BASE="0" * 40), everything)
        self.assertEqual(self.affected(), everything)
        shutil.rmtree(self.root / ".git")
        self.assertEqual(self.affected(), everything)

    def test_stage_without_its_release_is_skipped(self):
        output = self.ci("api", "compatibility", "upgrade")
        self.assertEqual(output.count(" skipped\n    not checked: release"), 3)
        self.assertNotIn("passed", output)

    def test_failure_is_not_a_skip(self):
        output = self.ci("broken", "partial", status=1)
        self.assertRegex(output, r"broken +FAILED.*\n +partial +passed.*\n +not checked: full disks")

    def test_failed_tests_are_repeated_at_the_end(self):
        swift = "swift() { echo '✘ Test one() failed'; seq 1000; return 1; }"
        self.write(".ci/stages/first.sh", f"source .ci/common.sh\n{swift}\nswift_test\n")
        self.assertRegex(self.ci("first", status=1), r"✘ Test one\(\) failed\n\n==== Summary.*\n +first +FAILED")

    def test_unknown_stage_is_refused(self):
        self.assertEqual(self.ci("first", "frist", status=64), "")

    def test_deadline_ends_a_stage_and_its_children(self):
        self.write(".ci/plan.py", "print('run hangs 1 - .ci/stages/hangs.sh')")
        self.assertRegex(self.ci("hangs", status=1), "hangs +FAILED: it did not finish within 1 s")
