"""Print the test files that a change can affect, for ``make test CHANGED=yes``.

python -m tests.support.changed [COMMIT]

The choice follows folders and imports, so it can miss the tests of another feature. The paths go to
the standard output, and the reason for each changed file to the standard error.
"""

import re
import subprocess
import sys
from collections.abc import Iterable, Mapping
from pathlib import PurePosixPath
from typing import NamedTuple

from deploy.local.service_environment import ROOT
from tests.architecture.groups import without_group

Sources = Mapping[str, str]
"""The text of each Python file, by its path."""

EVERYTHING = frozenset({"tests"})
_SOURCE_CHECKS = "tests/architecture"
_DOCUMENT_CHECKS = "tests/contracts"


class Choice(NamedTuple):
    """Test files and folders, and why they were chosen."""

    paths: frozenset[str]
    reason: str


def choose(path: str, sources: Sources) -> Choice:
    """Choose the tests for one changed file."""
    if path.startswith("docs/") or path.endswith(".md"):
        naming = _find_tests_containing(PurePosixPath(path).name, sources)
        paths = {_SOURCE_CHECKS, _DOCUMENT_CHECKS, *naming}
        return Choice(frozenset(paths), "the checks of the documents, and tests that name it")
    if path.startswith("tests/") and path.endswith(".py"):
        return Choice(_find_dependent_tests(path, sources), "the tests that it belongs to")
    if path.startswith("services/") and path.count("/") > 1:
        return _choose_for_service(path, sources)
    return Choice(EVERYTHING, "any test may use it")


def _choose_for_service(path: str, sources: Sources) -> Choice:
    _, service, feature, *_ = without_group(path.split("/"))
    folders = _find_test_folders(f"{service}/{feature}", sources)
    if not folders:
        paths = _find_test_folders(service, sources) | _find_tests_containing(service, sources)
        return Choice(frozenset(paths), "no test folder has its name, so its whole service")
    if path.endswith(".py"):
        others = set(filter(_is_test_file, _find_importers(path, sources)))
    else:  # pages are often tested for a whole service
        pattern = f"tests/integration/{service}/test_*pages.py"
        others = {file for file in sources if PurePosixPath(file).match(pattern)}
    return Choice(frozenset(folders | others), "its own tests, and those that import it")


def _find_dependent_tests(path: str, sources: Sources) -> frozenset[str]:
    """Follow a helper to the tests that import it, also through other helpers and fixtures."""
    modules = [path]
    for module in modules:  # grows while it is read
        if not _is_test_file(module):
            modules += sorted(_find_importers(module, sources) - set(modules))
    tests = {module for module in modules if _is_test_file(module) and module in sources}
    configured = {
        str(file.parent)
        for file in map(PurePosixPath, modules)
        if file.name in ("conftest.py", "__init__.py")
    }
    return frozenset(tests | configured)


def _find_importers(path: str, sources: Sources) -> set[str]:
    module = path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
    package, _, leaf = map(re.escape, module.rpartition("."))
    of_module = rf"(from|import) {package}\.{leaf}\b(?!\.)"
    of_package = rf"from {package} import (\([^)]*|.*)\b{leaf}\b"
    statement = re.compile(f"{of_module}|{of_package}")
    return {
        file
        for file, text in sources.items()
        if file.startswith("tests/") and statement.search(text)
    }


def _find_test_folders(name: str, sources: Sources) -> set[str]:
    folders = (f"tests/unit/{name}", f"tests/integration/{name}")
    return {folder for folder in folders if any(file.startswith(f"{folder}/") for file in sources)}


def _find_tests_containing(word: str, sources: Sources) -> set[str]:
    return {file for file, text in sources.items() if _is_test_file(file) and word in text}


def _is_test_file(path: str) -> bool:
    return path.startswith("tests/") and PurePosixPath(path).match("test_*.py")


def drop_nested(paths: Iterable[str]) -> list[str]:
    """Return the paths without those that lie in another of them."""
    chosen = set(paths)
    return sorted(
        path for path in chosen if chosen.isdisjoint(map(str, PurePosixPath(path).parents))
    )


def _list_with_git(command: str, *arguments: str) -> list[str]:
    result = subprocess.run(
        ["git", command, "-z", *arguments], cwd=ROOT, capture_output=True, text=True, check=False
    )
    if result.returncode:
        sys.exit(f"git cannot tell what changed: {result.stderr.strip()}")
    return result.stdout.split("\0")[:-1]


def main(base: str = "HEAD") -> None:
    untracked = _list_with_git("ls-files", "--others", "--exclude-standard")
    edited = _list_with_git("diff", "--name-only", "--no-renames", "--end-of-options", base, "--")
    sources = {
        file.relative_to(ROOT).as_posix(): file.read_text(encoding="utf-8")
        for file in ROOT.glob("tests/**/*.py")
    }
    paths: set[str] = set()
    for path in (*edited, *untracked):
        choice = choose(path, sources)
        print(f"{path}: {choice.reason}", file=sys.stderr)  # noqa: T201
        paths |= choice.paths
    print(*(path for path in drop_nested(paths) if (ROOT / path).exists()))  # noqa: T201


if __name__ == "__main__":
    main(*sys.argv[1:])
