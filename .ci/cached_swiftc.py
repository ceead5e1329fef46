"""Compiles a module as `swiftc` would, or copies the result of an identical compilation in another build folder.

    cached_swiftc.py SWIFTC ARGUMENT...

SwiftPM shares nothing between build folders, and the stages use more than twenty. Two compilations are identical if
their compiler, flags, sources and imported modules are. Students' code, its dependents and test targets are always
compiled, so the stages still test incremental builds.
"""

import filecmp
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

IMPORT = re.compile(r"\bimport (?:(?:struct|class|enum|protocol|typealias|func|let|var) )?(\w+)")
# These flags do not affect the generated code.
IGNORED_FLAGS = re.compile(
    r" (-j\d+|-num-threads \d+|-use-ld=\w+|-index-store-path \S+|-index-ignore-system-modules|-\S*color-diagnostics)"
)
# With these flags or source texts, the compiled code uses the absolute paths of its sources.
EMBEDS_PATHS = re.compile(r"#filePath|import Testing|-profile-coverage-mapping")


class Compilation:
    """A command with which SwiftPM's native build system compiles one module."""

    def __init__(self, command: list[str]) -> None:
        self.command = command
        options = dict(zip(command, command[1:]))
        self.module = Path(options["-emit-module-path"])
        file_map = Path(options["-output-file-map"])
        self.folder = file_map.parent
        files = {Path(source): outputs for source, outputs in json.loads(file_map.read_text()).items() if source}
        self.sources = list(files)
        self.outputs = [self.module, *(Path(outputs["object"]) for outputs in files.values())]
        # The key of the compilation whose outputs are in the build folder.
        self.stamp = self.module.with_suffix(".key")

    def key(self) -> str | None:
        """Returns a digest of all inputs, or None if the module must be compiled."""
        if any("Labs" in source.parts for source in self.sources):
            return None
        texts = "\0".join(f"{source.name}\0{source.read_text()}" for source in self.sources)
        # SwiftPM discovers tests in the index, which only the compiler writes.
        if re.search(r"^\s*@Test\b|import XCTest", texts, re.MULTILINE):
            return None
        imports = [self.module.with_stem(name) for name in sorted(set(IMPORT.findall(texts)) - {self.module.stem})]
        try:
            imported = [module.with_suffix(".key").read_text() for module in imports if module.exists()]
        except FileNotFoundError:
            return None
        words = self.command + os.environ.get("ADDITIONAL_SWIFT_DRIVER_FLAGS", "").split()
        flags = IGNORED_FLAGS.sub("", " ".join(words).replace(str(self.folder.parent), "BUILD"))
        paths = self.sources if EMBEDS_PATHS.search(flags + texts) else []
        compiler = os.stat(self.command[0])
        inputs = [compiler.st_mtime, compiler.st_size, flags, texts, imported, paths]
        return hashlib.sha256(repr(inputs).encode()).hexdigest()

    def has_outputs(self) -> bool:
        return all(output.exists() for output in self.outputs)

    def restore(self, entry: Path) -> None:
        # The driver's incremental state describes the files that are about to be replaced.
        for state in self.folder.glob("*.priors"):
            state.unlink()
        for output in self.outputs:
            if not output.exists() or not filecmp.cmp(entry / output.name, output, shallow=False):
                output.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(entry / output.name, output)

    def store(self, entry: Path) -> None:
        draft = Path(tempfile.mkdtemp(dir=entry.parent))
        for output in self.outputs:
            shutil.copyfile(output, draft / output.name)
        try:
            draft.rename(entry)
        except OSError:  # A concurrent build stored it first.
            shutil.rmtree(draft)


def log(cache: Path, compilation: Compilation, action: str, key: str | None) -> None:
    """Records the stage, the action, its CPU seconds, the key and the module."""
    fields = [Path(os.environ["CI_WORK"]).name, action, f"{sum(os.times()[:4]):.2f}", key or "-", compilation.module]
    with open(cache / "log.tsv", "a") as file:
        file.write("\t".join(map(str, fields)) + "\n")


def main(command: list[str]) -> int:
    compilation = Compilation(command)
    # The unit tests of `lab` build small packages elsewhere, and depend on the compiler's own behavior.
    if not any(compilation.folder.is_relative_to(os.environ[name]) for name in ["CI_CACHE", "CI_WORK"]):
        os.execv(command[0], command)
    cache = Path(os.environ["CI_CACHE"], "modules")
    cache.mkdir(exist_ok=True)
    key = compilation.key()
    if compilation.stamp.exists() and compilation.stamp.read_text() == key and compilation.has_outputs():
        return 0
    compilation.stamp.unlink(missing_ok=True)
    if key and (cache / key).exists():
        compilation.restore(cache / key)
        log(cache, compilation, "copied", key)
    else:
        status = subprocess.run(command).returncode
        log(cache, compilation, "compiled", key)
        if status < 0:
            os.kill(os.getpid(), -status)
        if status != 0 or not key or not compilation.has_outputs():
            return status
        compilation.store(cache / key)
    compilation.stamp.write_text(key)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
