"""The walk-through in docs/develop/architecture.md names files and definitions that exist.

That page follows the main flow (publish, check in, credit, roster) through the code, in numbered
headings ("stops") of the form "### 1. [file](link) · name, name". STOPS holds each heading's (file,
names). REQUIRED_PATHS lists the paths that the stops must include, in order.
"""

import ast
import re

import pytest

from tests.architecture.sources import ROOT, tree_of

JOURNEY = (ROOT / "docs/develop/architecture.md").read_text(encoding="utf-8")
STOP = re.compile(r"^### (\d+)\. \[([^\]]+)\]\(\.\./\.\./([^)]+)\) · (.+)$", re.MULTILINE)
STOPS = [(file, words.split(", ")) for _, file, _, words in STOP.findall(JOURNEY)]
REQUIRED_PATHS = (
    "services/activities/core/publishing/pages/publish.py",
    "services/activities/core/publishing/operations/publication.py",
    "services/activities/core/attendance/pages/check_in.py",
    "services/activities/core/attendance/domain/scans.py",
    "services/activities/core/attendance/web.py",
    "services/activities/core/attendance/operations/check_in.py",
    "services/activities/core/attendance/operations/check_out.py",
    "services/activities/core/sign_ups/domain/",
    "shared/contracts/activities.py",
    "shared/messaging/relay.py",
    "shared/contracts/catalogue.py",
    "services/hours/core/consumers.py",
    "services/hours/core/crediting/operations/attendances.py",
    "services/hours/core/ledger/domain/",
    "shared/contracts/hours.py",
    "services/notifications/inbox/operations.py",
    "services/activities/core/credited_minutes/operations.py",
    "services/activities/core/rosters/pages/rosters.py",
    "services/activities/core/sign_ups/store/rosters.py",
)


def part_of(file: str, name: str) -> ast.AST:
    """Return a file's function, class, ``Class.method`` or variable, or raise LookupError.

    The search includes nested functions, because a route is defined inside its blueprint's builder.
    """
    scope: ast.AST = tree_of(ROOT / file)
    for word in name.split("."):
        matches = [node for node in ast.walk(scope) if word in names_of(node)]
        if not matches:
            raise LookupError(f"{file} has no {name}")
        scope = matches[0]
    return scope


def names_of(node: ast.AST) -> list[str]:
    if isinstance(node, ast.FunctionDef | ast.ClassDef):
        return [node.name]
    targets = [node.target] if isinstance(node, ast.AnnAssign) else getattr(node, "targets", [])
    return [target.id for target in targets if isinstance(target, ast.Name)]


@pytest.mark.parametrize(("file", "names"), STOPS, ids=[file for file, _ in STOPS])
def test_each_stop_names_definitions_that_exist(file: str, names: list[str]) -> None:
    for name in names:
        assert name.split(".")[-1] in names_of(part_of(file, name))


def test_stops_are_numbered_in_order_and_link_to_the_file_they_name() -> None:
    assert all(shown == target for _, shown, target, _ in STOP.findall(JOURNEY))
    numbers = [int(number) for number, *_ in STOP.findall(JOURNEY)]
    assert numbers == list(range(1, len(numbers) + 1))
    assert len(numbers) == JOURNEY.count("\n### ")


def test_the_stops_include_the_required_files_in_order() -> None:
    files = iter(file for file, _ in STOPS)
    for wanted in REQUIRED_PATHS:
        assert any(file.startswith(wanted) for file in files), f"{wanted} is missing or misplaced"


def test_the_page_opens_with_the_main_flow() -> None:
    sections = re.findall(r"^## (.+)$", JOURNEY, re.MULTILINE)
    assert sections[:4] == [
        "Publish an activity",
        "Check in by scanning",
        "One check-out, followed through the code",
        "Read the roster",
    ]
