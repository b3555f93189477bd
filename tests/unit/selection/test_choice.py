"""The tests chosen for a changed file, in a small project with a given record."""

import pytest

from tests.selection.choice import ChosenTests, choose
from tests.selection.impact import Sources
from tests.selection.record import Part, Record
from tests.selection.snapshot import Change

RULES, API = "services/hours/loans/rules.py", "services/hours/loans/api.py"
TEMPLATE, OWN_TESTS = "services/hours/loans/templates/list.html", "tests/unit/hours/loans"
FILES = {
    RULES: b"""
from functools import cache
DAYS = 7
def due(day): return day + DAYS
def fee(): return 1
def rate(): return 2
def base(): return 3
def build(): return 4
@cache
def limit(): return base()
""",
    API: b"""
from services.hours.loans import rules
from services.hours.loans.rules import DAYS as WEEK
LONGEST = WEEK * 2
def extend(): return LONGEST
def show(): return rules.DAYS
def check(): return rules.limit()
""",
    "shared/prices.py": b"from services.hours.loans import rules\n"
    b"PRICE = rules.rate()\ndef price(): return PRICE",
    f"{OWN_TESTS}/test_rules.py": b"",
    "tests/unit/test_other.py": b"from services.hours.loans.rules import fee",
}
TESTS = {
    "due": [f"call {RULES} due"],
    "fee": [f"call {RULES} fee"],
    "extend": [f"call {API} extend"],
    "show": [f"call {API} show"],
    "check": [f"call {API} check"],
    "price": ["call shared/prices.py price"],
    "page": [f"read {TEMPLATE}", "fixture conftest app"],
    "manual": ["list docs", "read docs/guide/tour.md"],
}
SCOPES = {
    "fixture conftest app": [f"call {RULES} build"],
    "load shared/prices.py": [f"call {RULES} rate"],
    f"call {RULES} limit": [f"call {RULES} base"],
}


def make_record(**more_tests: list[str]) -> Record:
    part = Part(unprobed=["tests/unit/test_other.py"])
    part.tests = {name: part.encode(uses) for name, uses in (TESTS | more_tests).items()}
    part.scopes = {name: part.encode(uses) for name, uses in SCOPES.items()}
    return Record("", "", {}, [], [part])


def edit(path: str, old: bytes, new: bytes, record: Record | None) -> ChosenTests:
    before = FILES.get(path, old)
    assert old in before
    after = before.replace(old, new)
    sources = Sources(FILES | {path: after} if path.endswith(".py") else FILES)
    return choose(Change(path, before, after), sources, record)


@pytest.mark.parametrize(
    ("old", "new", "tests"),
    [
        pytest.param(b"day + DAYS", b"day - DAYS", {"due"}, id="function"),
        pytest.param(b"DAYS = 7", b"DAYS = 8", {"due", "extend", "show"}, id="constant"),
        pytest.param(b"return 2", b"return 0", {"price"}, id="called by an import"),
        pytest.param(b"return 3", b"return 0", {"check"}, id="called by a cached function"),
        pytest.param(b"return 4", b"return 0", {"page"}, id="called by a shared fixture"),
        pytest.param(b"DAYS = 7", b"DAYS = 7  # a week", set(), id="comment"),
    ],
)
def test_an_edit_selects_the_tests_that_it_can_reach(old: bytes, new: bytes, tests: set) -> None:
    choice = edit(RULES, old, new, make_record())
    assert (choice.tests, choice.paths) == (tests, {OWN_TESTS})


def test_a_deleted_module_selects_its_callers_and_importers() -> None:
    sources = Sources({path: code for path, code in FILES.items() if path != RULES})
    choice = choose(Change(RULES, FILES[RULES], None), sources, make_record())
    assert choice.tests == set(TESTS) - {"manual"}
    assert "tests/unit/test_other.py" in choice.paths


def test_a_template_selects_its_readers_and_a_new_page_those_that_list_its_folder() -> None:
    assert edit(TEMPLATE, b"a", b"b", make_record()).tests == {"page"}
    new_page = Change("docs/api/events.md", None, b"")
    assert choose(new_page, Sources(FILES), make_record()).tests == {"manual"}


def test_a_test_that_starts_python_is_selected_for_any_code() -> None:
    record = make_record(worker=["process bin/python -m x"], server=["process bin/mongod"])
    assert edit(RULES, b"day + DAYS", b"day", record).tests == {"due", "worker"}


@pytest.mark.parametrize("path", ["uv.lock", "tests/conftest.py", "deploy/mongo/redact.sed"])
def test_a_file_of_unknown_reach_selects_everything(path: str) -> None:
    assert edit(path, b"a", b"b", make_record()).is_everything


def test_broken_syntax_selects_everything() -> None:
    assert edit(RULES, b"DAYS = 7", b"DAYS =", make_record()).is_everything


def test_a_conftest_selects_its_folder() -> None:
    assert edit("tests/unit/conftest.py", b"a", b"b", make_record()).paths == {"tests/unit"}


def test_without_a_record_names_and_imports_decide() -> None:
    choice = edit(RULES, b"return 1", b"return 0", None)
    assert choice.paths == {OWN_TESTS, "tests/unit/test_other.py"}
    assert edit("shared/prices.py", b"return PRICE", b"return 0", None).is_everything
