"""A pytest plugin that runs only the tests that the changed files can affect."""

from dataclasses import asdict, dataclass
from functools import cached_property
from pathlib import Path, PurePosixPath

import pytest
from xdist.workermanage import WorkerController

from tests.selection import record, snapshot
from tests.selection.choice import ChosenTests, choose, is_test_file
from tests.selection.impact import Sources
from tests.selection.record import Record
from tests.selection.uses import ROOT

_FILES_EXPLAINED = 20
_NO_RECORD = (
    "No record yet, so tests are chosen by names and imports, and other features' tests may be "
    "missed. A complete `make test` makes the record."
)


@dataclass
class Selection:
    """The test ``files`` to run, without those of their tests known to be ``unaffected``."""

    files: list[str]
    unaffected: list[str]

    @cached_property
    def collected(self) -> set[Path]:
        """The files to collect, and the folders that lead to them."""
        paths = [ROOT / file for file in self.files]
        return {*paths, *(folder for path in paths for folder in path.parents)}


_SELECTION = pytest.StashKey[Selection]()


def select(base: str) -> tuple[Selection, list[str]]:
    """Return the selection and the lines that explain it. Raises GitFailed."""
    sources = Sources({path: (ROOT / path).read_bytes() for path in snapshot.list_python_files()})
    recorded = record.load()
    if recorded and not snapshot.exists(recorded.tree):
        recorded = None
    changes = snapshot.changes_since(base or (recorded.tree if recorded else "HEAD"))
    since = base or (f"the `make test` of {recorded.recorded_at}" if recorded else "HEAD")
    lines = [f"Files changed since {since}: {len(changes)}"]
    choices = [ChosenTests("", set(recorded.failed))] if recorded else []
    for number, change in enumerate(changes):
        choices.append(choice := choose(change, sources, recorded))
        if number < _FILES_EXPLAINED or choice.is_everything:
            files = combine([choice], sources, recorded).files
            amount = "ALL tests" if choice.is_everything else f"tests in {len(files)} files"
            lines.append(f"  {change.path}: {amount}: {choice.reason}")
        if choice.is_everything:
            break
    selection = combine(choices, sources, recorded)
    if not recorded:
        lines.append(_NO_RECORD)
    elif recorded.failed:
        lines.append(f"  and those that failed in the recorded run: {len(recorded.failed)}")
    return selection, [*lines, _summarise(selection, recorded)]


def combine(choices: list[ChosenTests], sources: Sources, recorded: Record | None) -> Selection:
    tests = {test for choice in choices for test in choice.tests}
    paths = {path for choice in choices for path in choice.paths}
    files = set(filter(is_test_file, sources.contents))
    whole = {
        file
        for file in files
        if not paths.isdisjoint([file, *map(str, PurePosixPath(file).parents)])
    } | (files & tests)
    partly = ({_file_of(test) for test in tests} & files) - whole
    known = recorded.seconds if recorded else {}
    unaffected = [test for test in known if _file_of(test) in partly and test not in tests]
    return Selection(sorted(whole | partly), unaffected)


def _file_of(test: str) -> str:
    return test.partition("::")[0]


def _summarise(selection: Selection, recorded: Record | None) -> str:
    if not selection.files:
        return "No test of `make test` is affected."
    if not recorded:
        return f"Selected {len(selection.files)} test files."
    files, skipped = set(selection.files), set(selection.unaffected)
    times = [s for t, s in recorded.seconds.items() if _file_of(t) in files and t not in skipped]
    return (
        f"Selected {len(times)} of the {len(recorded.seconds)} recorded tests, which took "
        f"{sum(times):.0f} of {sum(recorded.seconds.values()):.0f} s in all processes."
    )


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--base", default="", help="the commit with which to compare")


def pytest_configure(config: pytest.Config) -> None:
    if hasattr(config, "workerinput"):
        config.stash[_SELECTION] = Selection(**config.workerinput["selection"])
        return
    try:
        config.stash[_SELECTION], lines = select(config.option.base)
    except snapshot.GitFailed as error:
        raise pytest.UsageError(f"git cannot tell what changed: {error}") from None
    print(*lines, sep="\n", flush=True)  # noqa: T201 - pytest's reporter does not exist yet


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: WorkerController) -> None:
    node.workerinput["selection"] = asdict(node.config.stash[_SELECTION])


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return None if collection_path in config.stash[_SELECTION].collected else True


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    unaffected = set(config.stash[_SELECTION].unaffected)
    config.hook.pytest_deselected(items=[item for item in items if item.nodeid in unaffected])
    items[:] = [item for item in items if item.nodeid not in unaffected]


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK
