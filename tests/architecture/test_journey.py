"""The walk-through in docs/develop/architecture.md names files and definitions that exist.

That page follows one volunteer's check-out through the code, in numbered headings ("stops") of the
form "### 1. [file](link) · name, name". STOPS holds each heading's (file, names). ROAD lists the
paths that the stops must include, in order.
"""

import ast
import re

import pytest

from tests.architecture.sources import ROOT, tree_of

JOURNEY = (ROOT / "docs/develop/architecture.md").read_text(encoding="utf-8")
STOP = re.compile(r"^### (\d+)\. \[([^\]]+)\]\(\.\./\.\./([^)]+)\) · (.+)$", re.MULTILINE)
STOPS = [(file, words.split(", ")) for _, file, _, words in STOP.findall(JOURNEY)]
ROAD = (
    "services/activities/attendance/web.py",
    "services/activities/attendance/operations/check_out.py",
    "services/activities/sign_ups/domain/",
    "shared/contracts/activities.py",
    "shared/messaging/relay.py",
    "shared/contracts/catalogue.py",
    "services/hours/consumers.py",
    "services/hours/crediting/operations.py",
    "services/hours/ledger/domain/",
    "shared/contracts/hours.py",
    "services/notifications/inbox/operations.py",
)


def part_of(file: str, name: str) -> ast.stmt:
    """Return a file's function, class, ``Class.method`` or variable, or raise LookupError."""
    body = tree_of(ROOT / file).body
    found: ast.stmt | None = None
    for word in name.split("."):
        found = next((node for node in body if word in names_of(node)), None)
        if found is None:
            raise LookupError(f"{file} has no {name}")
        body = getattr(found, "body", [])
    assert found is not None
    return found


def names_of(node: ast.stmt) -> list[str]:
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
    for wanted in ROAD:
        assert any(file.startswith(wanted) for file in files), f"{wanted} is missing or misplaced"
