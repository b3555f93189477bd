"""Choose the tests for one changed file, with the record or, lacking one, by names and imports."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import PurePosixPath

from tests.selection import uses
from tests.selection.impact import Impact, Sources
from tests.selection.outline import ANY
from tests.selection.record import Record
from tests.selection.snapshot import Change

_SUITE_WIDE = re.compile(
    r"uv\.lock|pyproject\.toml|Makefile|deploy/(setup|packages)\.sh"
    r"|tests/(conftest|__init__)\.py|tests/selection/.*"
)
_READ_ON_DEMAND = re.compile(r".*/(templates|static)/.*|docs/.*|.*\.md")
_SOURCE_CHECKS = "tests/architecture"
_DOCUMENT_CHECKS = "tests/contracts"


@dataclass
class ChosenTests:
    """Single ``tests``, whole ``paths`` (test files or folders), and the reason for them."""

    reason: str
    tests: set[str] = field(default_factory=set)
    paths: set[str] = field(default_factory=set)

    @property
    def is_everything(self) -> bool:
        return "tests" in self.paths


def choose(change: Change, sources: Sources, record: Record | None) -> ChosenTests:
    if _SUITE_WIDE.fullmatch(change.path):
        return _everything("every test depends on it")
    try:
        choice = _Tracer(change, sources, record).choose() if record else _guess(change, sources)
    except (SyntaxError, ValueError) as error:
        return _everything(f"the code cannot be parsed ({error})")
    if change.before is None or change.after is None:
        choice.paths.add(_SOURCE_CHECKS)  # they ask whether files exist, which is not recorded
    choice.paths |= _find_own_tests(change.path, sources)
    return choice


def is_test_file(path: str) -> bool:
    return path.startswith("tests/") and PurePosixPath(path).match("test_*.py")


def _everything(reason: str) -> ChosenTests:
    return ChosenTests(reason, paths={"tests"})


def _find_own_tests(path: str, sources: Sources) -> set[str]:
    """Return the test folders named after the file's feature, or the tests that it belongs to."""
    top, *folders = PurePosixPath(path).parts[:-1] or ("",)
    if top == "tests":
        return _as_test_paths([path])
    feature = {"services": folders[:2], "shared": ["shared", *folders[:1]]}.get(top, [])
    named = (f"tests/{kind}/{'/'.join(feature)}" for kind in ("unit", "integration"))
    return {
        folder
        for folder in named
        if len(feature) == 2 and any(file.startswith(f"{folder}/") for file in sources.contents)
    }


def _as_test_paths(modules: Iterable[str]) -> set[str]:
    """Return the test files among the modules, and the folders that the others configure."""
    return {
        path if is_test_file(path) else path.rpartition("/")[0]
        for path in modules
        if is_test_file(path) or re.fullmatch(r"tests/(.*/)?(conftest|__init__)\.py", path)
    }


def _guess(change: Change, sources: Sources) -> ChosenTests:
    """Choose without a record. Only a feature's file has tests that its name leads to."""
    path = change.path
    if path.startswith("docs/") or path.endswith(".md"):
        name = PurePosixPath(path).name.encode()
        naming = (file for file, content in sources.contents.items() if name in content)
        paths = {_SOURCE_CHECKS, _DOCUMENT_CHECKS, *filter(is_test_file, naming)}
        return ChosenTests("the checks of the documents, and tests that name it", paths=paths)
    if is_test_file(path) or (path.startswith("services/") and _find_own_tests(path, sources)):
        importers = sources.find_importers(uses.module_of(path)) if path.endswith(".py") else {}
        paths = set(filter(is_test_file, importers))
        if not path.endswith(".py"):  # pages are often tested for a whole service
            pattern = f"tests/integration/{path.split('/')[1]}/test_*pages.py"
            paths |= {file for file in sources.contents if PurePosixPath(file).match(pattern)}
        return ChosenTests("its own tests, and those that import it", paths=paths)
    if path.startswith("services/") and path.count("/") > 1:
        service = path.split("/")[1]
        importers = (
            file for file, content in sources.contents.items() if service.encode() in content
        )
        paths = {f"tests/unit/{service}", f"tests/integration/{service}"}
        paths |= set(filter(is_test_file, importers))
        return ChosenTests("no test folder has its name, so its whole service", paths=paths)
    return _everything("without a record, any test may use it")


class _Tracer:
    """The search for the recorded tests that a changed file affects."""

    def __init__(self, change: Change, sources: Sources, record: Record) -> None:
        self._change, self._sources, self._record = change, sources, record
        self._impact = Impact(sources, record.unprobed)

    def choose(self) -> ChosenTests:
        path, before, after = self._change
        impact = self._impact
        impact.uses.add(uses.read(path))
        if before is None or after is None:
            impact.uses |= {uses.listing(str(folder)) for folder in PurePosixPath(path).parents}
        if path.endswith(".py"):
            impact.add_edit(path, before or b"")
        elif uses.read(path) not in self._record.uses and not _READ_ON_DEMAND.fullmatch(path):
            return _everything("no test read it, but a program that one starts may")
        scopes = self._spread()
        if uses.SESSION in scopes:
            return _everything("it is used while pytest sets up")
        unprobed = impact.modules & self._record.unprobed
        if others := sorted(module for module in unprobed if not _as_test_paths([module])):
            return _everything(f"it affects {others[0]}, whose calls are not recorded")
        tests = self._record.tests_with(impact.uses)
        verb = "ran the affected code" if path.endswith(".py") else "read it"
        shared = ", also through a shared fixture" * any(s.startswith("fixture") for s in scopes)
        return ChosenTests(
            f"its own tests, and those that {verb}{shared}", tests, _as_test_paths(unprobed)
        )

    def _spread(self) -> set[str]:
        """Follow the change through names, scopes and processes; return the affected scopes."""
        impact, scopes = self._impact, set[str]()
        while True:
            impact.spread()
            impact.uses |= set(filter(self._is_affected_process, self._processes))
            if not (new := self._record.scopes_with(impact.uses) - scopes):
                return scopes
            scopes |= new
            impact.uses |= new
            for kind, _, subject in (scope.partition(" ") for scope in new):
                if kind == "load":
                    impact.add_names(subject, {ANY})
                elif kind == "call":
                    impact.add_function(*subject.split(" "))

    @cached_property
    def _processes(self) -> list[str]:
        return [use for use in self._record.uses if use.startswith(uses.process(""))]

    def _is_affected_process(self, use: str) -> bool:
        """Python has no probes in another process: all that its script imports counts."""
        words = use.split()
        if self._change.path in words:
            return True
        if not any(word.rpartition("/")[2].startswith(("python", "lint-")) for word in words):
            return False
        if self._change.path.endswith(".md") or is_test_file(self._change.path):
            return False
        if words[2:3] == ["-P"] and words[3] in self._sources.contents:  # one of the decoders
            return not self._impact.modules.isdisjoint(self._sources.list_imported(words[3]))
        return True
