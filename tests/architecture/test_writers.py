"""Sign-ups, attendance and activities are written, and their events built, by their writers."""

import ast
import re

import pytest

from services.activities.core.programme.store.annotations import check_unpublished
from shared.contracts.activities import ActivityState
from shared.contracts.activities_sign_ups import SignUpFact, SignUpReference
from tests.architecture.sources import files, name_in_service, name_of

WRITE = re.compile(r"\.((insert|update|replace|delete)_(one|many)|bulk_write|find_one_and_\w+)\b")
WRITING_HELPERS = ("insert_new", "delete_in_batches", "rewrite")
COLLECTION = re.compile(
    r"\['(sign_ups|activities)'\]|\b(sign_ups|activities)\.COLLECTION"
    r"|\.(sign_ups|activities|attendance|sign_up_sync|_writer)\.rows|database\.(sign_ups|activities)"
)
IMPORTS_COLLECTION = re.compile(r"store\.(writer|sign_ups|activities) import [^.]*\bCOLLECTION")
WRITERS = ("sign_ups/store/writer.py", "sign_ups/store/changes.py", "programme/store/writer.py")
MIGRATIONS = (
    "store/arrival_migration.py",
    "store/format.py",
    "store/migrations.py",
    "store/nature_migration.py",
)
EXCEPTIONS = {
    # The updates of check-in and check-out, which carry their events, and a private counter.
    "attendance/store/attendance.py": {
        "_check_in_batch",
        "check_out",
        "write",
        "record_failed_attempt",
    },
    # Minutes that the hours service has published.
    "credited_minutes/store.py": {"apply_credits"},
    # Search keys, which no event carries.
    "programme/store/search_renewal.py": {"renew_search"},
    # No webhook has the reason, and an erased account has no calendar.
    "store/inventory.py": {"_erase_reasons"},
}


@pytest.fixture(scope="module")
def sources() -> dict[str, str]:
    """Return the text of each file. Those of the groups' roots keep the group in their name."""
    texts = {}
    for path in files("services/activities"):
        name = name_in_service(path)
        if name not in (*WRITERS, *MIGRATIONS):
            texts[name if "/" in name else name_of(path)] = path.read_text("utf-8")
    return texts


def find_writing_functions(source: str) -> set[str]:
    """Return the functions that write to either collection, under whatever local name."""
    if not WRITE.search(source) and not any(name in source for name in WRITING_HELPERS):
        return set()
    nodes = list(ast.walk(ast.parse(source)))
    aliases = {"database[COLLECTION]"} if IMPORTS_COLLECTION.search(source) else set()
    aliases |= {"self.rows"} if "Writer):" in source else set()

    def is_collection(node: ast.AST) -> bool:
        return (text := ast.unparse(node)) in aliases or bool(COLLECTION.search(text))

    def is_write(node: ast.AST) -> bool:
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") in WRITING_HELPERS:
            return is_collection(node.args[0])
        is_method = isinstance(node, ast.Attribute) and WRITE.match(f".{node.attr}")
        return bool(is_method) and is_collection(node.value)

    for node in nodes:
        if isinstance(node, ast.Assign):
            sides = (getattr(side, "elts", [side]) for side in (node.targets[0], node.value))
            pairs = zip(*sides, strict=False)
            aliases |= {ast.unparse(name) for name, value in pairs if is_collection(value)}
    functions = (node for node in nodes if isinstance(node, ast.FunctionDef))
    return {function.name for function in functions if any(map(is_write, ast.walk(function)))}


def test_nothing_writes_around_the_writers(sources):
    writing = {name: find_writing_functions(source) for name, source in sources.items()}
    assert {name: functions for name, functions in writing.items() if functions} == EXCEPTIONS


@pytest.mark.parametrize(
    "body",
    [
        'database["sign_ups"].update_one({}, {})',
        "store.activities.rows.bulk_write([])",
        "_, self.seats = 1, database[sign_ups.COLLECTION]; self.seats.delete_many({})",
        'insert_new(database["activities"], [])',
    ],
)
def test_a_direct_write_is_found(body):
    assert find_writing_functions(f"def change(): {body}") == {"change"}


def test_only_the_writers_build_the_records_events(sources):
    bases = (SignUpFact, SignUpReference, ActivityState)
    names = "|".join(kind.__name__ for base in bases for kind in base.__subclasses__())
    builds = re.compile(rf"outbox_entry\(\s*({names}|ActivityRevised|AttendanceRecorded)\b")
    assert [name for name, source in sources.items() if builds.search(source)] == []


def test_an_annotation_may_not_touch_a_published_field():
    with pytest.raises(ValueError, match="intervals"):
        check_unpublished(
            {"$set": {"marks": []}, "$unset": {"intervals.0.void": ""}}, {"intervals"}
        )
