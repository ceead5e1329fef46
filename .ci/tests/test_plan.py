"""Tests which stages and lessons a change gets."""

import fnmatch
import unittest
from unittest import mock

import change
import plan
from stage_table import read_stages

STAGES = read_stages()
SLOW = {stage.name for stage in STAGES if stage.tier == "slow"}
FILES = change.git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")


def affected(*paths):
    return {stage.name for stage in plan.affected(STAGES, list(paths))}


class AffectedStages(unittest.TestCase):
    def test_follows_dependencies_and_scripts(self):
        cases = {
            "Sources/2-LogReplication/Log.swift": "wasm release zoo-check compatibility steps cluster redis bench",
            "Sources/Support/Digest/SHA256.swift": "grade cluster upgrade",
            "Tests/LabSuite/Submitted.swift": "grade teaching marks compatibility upgrade",
            "Sources/Runtime/RaftCluster/RaftNode.swift": "install compatibility upgrade",
            "Sources/Runtime/Cluster/Network/Connection.swift": "cluster redis zoo-cluster",
            "Sources/Visualization/Viewer/run.js": "wasm",
            "Notes/guides/teaching.md": "teaching",
            "Notes/guides/grading.md": "marks",
            "Notes/guides/state-machine.md": "install",
            ".ci/rolling-upgrade.py": "cluster",
            ".ci/stages/zoo.sh": "zoo-check zoo-sample",
        }
        for path, stages in cases.items():
            self.assertEqual(set(stages.split()) - affected(path), set(), path)
        self.assertEqual(affected("Package.swift"), SLOW)
        self.assertEqual(affected(".ci/common.sh"), SLOW)

    def test_leaves_out_unrelated_stages(self):
        self.assertEqual(affected("README.md", ".github/CONTRIBUTING.md"), set())
        self.assertEqual(affected("Sources/Analysis/bench/main.swift"), {"bench", "swiftbuild-tests"})
        self.assertFalse(affected("Sources/Runtime/RaftCluster/RaftNode.swift") & {"grade", "redis", "steps"})

    def test_all_code_has_a_slow_stage(self):
        covered = set().union(*(stage.inputs_among(FILES) for stage in STAGES if stage.name in SLOW))
        code = {path for path in FILES if path.startswith(("Sources/", "Tests/", "Labs/"))}
        self.assertEqual({path for path in code - covered if not path.endswith(".md")}, set())

    def test_listed_files_exist(self):
        for pattern in {word for stage in STAGES if stage.name in SLOW for word in stage.inputs if "/" in word}:
            self.assertTrue(fnmatch.filter(FILES, pattern.removeprefix("./")), pattern)

    def test_every_script_is_a_stage(self):
        self.assertEqual(set(fnmatch.filter(FILES, ".ci/stages/*")), {stage.command[0] for stage in STAGES})


class SampledLessons(unittest.TestCase):
    def test_come_from_the_change(self):
        paths = ["Tests/8-Reads/Leases.swift", "Sources/2-LogReplication/Log.swift", "Tests/LabSuite/Lab.swift"]
        for seed in range(10):
            self.assertEqual(change.sample_lessons(paths, 1, seed), [2, 8])
            self.assertEqual(change.sample_lessons(["Tests/Zoo/10-Shards/"], 1, seed), [10])
            self.assertEqual(change.sample_lessons(["Sources/Simulation/JournalRules/"], 1, seed), [9])
            self.assertEqual(len(change.sample_lessons(paths, 3, seed)), 3)

    @mock.patch.dict("os.environ", CI_SAMPLE="0")
    @mock.patch("plan.changed_paths", lambda: ["Tests/Zoo/10-Shards/", "Tests/8-Reads/Leases.swift"])
    def test_known_bugs_select_lessons_only_for_the_zoo(self):
        chosen = {stage.name: plan.lessons(stage) for stage in STAGES}
        self.assertEqual((chosen["starters"], chosen["zoo-sample"]), ([8], [8, 10]))

    def test_rotate_for_shared_code(self):
        samples = [change.sample_lessons(["Tests/LabSuite/Lab.swift"], 1, seed) for seed in range(10)]
        self.assertEqual(samples, [[lesson] for lesson in range(1, 11)])
