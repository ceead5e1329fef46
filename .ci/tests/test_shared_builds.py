"""Builds copies of a small package with shared modules, and runs the results."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

FILES = {
    "Package.swift": """// swift-tools-version: 6.2
        import PackageDescription
        let package = Package(name: "toy", targets: [
          .target(name: "Base", path: "Base"), .target(name: "Place", path: "Place"),
          .target(name: "Middle", dependencies: ["Base"], path: "Middle"), .target(name: "Student", path: "Labs"),
          .executableTarget(name: "toy", dependencies: ["Middle", "Place", "Student"], path: "toy")])""",
    # A default argument is compiled into its caller.
    "Base/a.swift": "public func base(_ value: Int = 1) -> Int { value }",
    "Middle/a.swift": "import Base\n#if FLAG\npublic let value = 0\n#else\npublic let value = base()\n#endif",
    "Place/a.swift": "public let place = #filePath",
    "Labs/a.swift": "",
    "toy/main.swift": "import Middle\nimport Place\nimport Student\nprint(value, place)",
}
SCRIPT = """
    source .ci/share-builds.sh
    share_builds "$CI_CACHE/toolchain" "$PWD/.ci/cached_swiftc.py"
    swift run --package-path "$0" "$@"
"""


class SharedBuilds(unittest.TestCase):
    def build(self, name, *flags, default="1"):
        """Returns the program's value, and the modules that were copied."""
        package, log = self.root / name / "package", self.root / "modules/log.tsv"
        for path, text in FILES.items():
            (package / path).parent.mkdir(parents=True, exist_ok=True)
            (package / path).write_text(text.replace("Int = 1", f"Int = {default}"))
        log.unlink(missing_ok=True)
        environment = os.environ | {"CI_CACHE": str(self.root), "CI_WORK": str(self.root)}
        done = subprocess.run(["bash", "-ec", SCRIPT, package, *flags], env=environment, capture_output=True, text=True)
        if done.returncode != 0:
            return done.stderr, set()
        value, place = done.stdout.split()
        self.assertEqual(Path(place), package / "Place/a.swift")
        return value, {Path(line).stem for line in log.read_text().splitlines() if "\tcopied\t" in line}

    def test_copies_only_identical_compilations(self):
        self.root = Path(tempfile.mkdtemp()).resolve()
        self.addCleanup(shutil.rmtree, self.root)
        self.assertEqual(self.build("a"), ("1", set()))
        self.assertEqual(self.build("b", "--jobs", "3"), ("1", {"Base", "Middle"}))
        self.assertEqual(self.build("b", default="2"), ("2", set()))
        self.assertIn("cannot find 'typo'", self.build("b", default="typo")[0])
        self.assertEqual(self.build("b"), ("1", {"Base", "Middle"}))
        self.assertEqual(self.build("b", "-Xswiftc", "-DFLAG"), ("0", set()))
