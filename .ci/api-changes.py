"""Prints the breaking changes of the products and the public Swift API since some releases, and fails if there are any.

    python3 .ci/api-changes.py WORK-FOLDER NEW-PACKAGE OLD-PACKAGE...

`swift package diagnose-api-breaking-changes` skips every module that is not in a library product of the baseline, and
release cd285d9e has no such product. So this runs the same tool, swift-api-digester, on each module with public API.
"""

import json
import re
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from graphlib import TopologicalSorter
from pathlib import Path
from typing import Any

DIGESTER = Path(shutil.which("swiftc") or "swiftc").resolve().with_name("swift-api-digester")


def run(*command: object) -> str:
    return subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True).stdout


def without_internal(dump: str) -> str:
    """Removes `package` declarations and conformances to them. The digester includes both, although no other package
    can use them."""
    protocols = {node["usr"] for node in json.loads(dump)["ABIRoot"]["children"]
                 if node.get("isInternal") and node.get("declKind") == "Protocol"}

    def prune(node: dict[str, Any]) -> dict[str, Any]:
        for key in {"children", "accessors"} & node.keys():
            node[key] = [child for child in node[key] if not child.get("isInternal")]
        if "conformances" in node:
            node["conformances"] = [child for child in node["conformances"] if child.get("usr") not in protocols]
        return node
    return json.dumps(json.loads(dump, object_hook=prune))


def renamed_types(package: Path) -> dict[str, str]:
    """Returns the new name of each public type that has a deprecated alias, by its former name."""
    alias = re.compile(r"@available\(.*deprecated.*\)\s+public typealias (\w+) = (\w+)$", re.MULTILINE)
    return dict(pair for source in package.glob("Sources/**/*.swift") for pair in alias.findall(source.read_text()))


def rename_types(package: Path, names: dict[str, str]) -> None:
    """Renames types in a package. The digester does not follow aliases, and would report every use of one."""
    for source in package.glob("**/*.swift"):
        source.write_text(re.sub(r"\w+", lambda word: names.get(word[0], word[0]), source.read_text()))


def describe(package: Path) -> Any:
    return json.loads(run("swift", "package", "--package-path", package, "describe", "--type", "json"))


def exports(package: Path) -> set[tuple[str, str]]:
    """Returns the name of each declared product, paired with each of its modules."""
    products = json.loads(run("swift", "package", "--package-path", package, "dump-package"))["products"]
    return {(product["name"], module) for product in products for module in product["targets"]}


def dump_api(package: Path, work: Path) -> dict[str, Path]:
    """Returns a dump of the public API of each library module that has one."""
    work.mkdir(parents=True)
    libraries = {target["name"]: target for target in describe(package)["targets"] if target["type"] == "library"}
    graph = {name: target.get("target_dependencies", []) for name, target in libraries.items()}
    dumps = {}
    for name in TopologicalSorter(graph).static_order():
        sources = [package / libraries[name]["path"] / source for source in libraries[name]["sources"]]
        run("swiftc", "-emit-module", "-module-name", name, "-package-name", "raftlabs", "-swift-version", "6", "-wmo",
            "-suppress-warnings", "-Xfrontend", "-experimental-skip-all-function-bodies", "-I", work,
            "-o", work / f"{name}.swiftmodule", *sources)
        if any(re.search(r"^\s*public ", source.read_text(), re.MULTILINE) for source in sources):
            dumps[name] = work / f"{name}.json"
            run(DIGESTER, "-dump-sdk", "-module", name, "-I", work, "-o", dumps[name], "-abort-on-module-fail")
            dumps[name].write_text(without_internal(dumps[name].read_text()))
    return dumps


def changes(old: Path, new: Path) -> list[str]:
    report = new.with_suffix(".txt")
    run(DIGESTER, "-diagnose-sdk", "-input-paths", old, "-input-paths", new, "-o", report)
    return [line for line in report.read_text().splitlines() if line and not line.startswith("/*")]


def dump_release(release: Path, package: Path, work: Path) -> dict[str, Path]:
    """Dumps a release's API, with the names that its types have in the package."""
    known = renamed_types(release)
    copy = shutil.copytree(release, work / "package", ignore=shutil.ignore_patterns(".*"))
    rename_types(copy, {old: new for old, new in renamed_types(package).items() if old not in known})
    return dump_api(copy, work / "api")


def main(work: Path, package: Path, *releases: Path) -> int:
    with ThreadPoolExecutor() as pool:
        dumps = pool.map(lambda release: dump_release(release, package, work / release.name), releases)
        new = dump_api(package, work / "current")
    is_compatible = bool(releases)
    for release, old in zip(releases, dumps):
        removed = sorted(exports(release) - exports(package))
        problems = [f"{module}: the product {product} no longer has this module" for product, module in removed]
        problems += [f"{name}: the module has no public API any more" for name in old if name not in new]
        problems += [f"{name}: {line}" for name in old if name in new for line in changes(old[name], new[name])]
        print("\n".join(problems + [f"{len(problems)} breaking changes in {len(old)} modules since {release.name}"]))
        is_compatible &= bool(old) and not problems
    return 0 if is_compatible else 1


if __name__ == "__main__":
    sys.exit(main(*(Path(word).resolve() for word in sys.argv[1:])))
