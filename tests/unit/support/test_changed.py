"""The tests that ``make test CHANGED=yes`` chooses for a changed file, in a small project."""

import pytest

from tests.support.changed import EVERYTHING, choose, drop_nested

OWN_TESTS = "tests/unit/hours/loans"
SOURCES = {
    f"{OWN_TESTS}/test_rules.py": "",
    "tests/unit/test_importer.py": "from services.hours.loans.rules import due",
    "tests/unit/test_package.py": "from services.hours.loans import (\n    api,\n    rules,\n)",
    "tests/unit/test_similar.py": "from services.hours.loans.rules_of_thumb import due",
    "tests/unit/test_guide.py": "GUIDE = 'docs/guide/duties.md'",
    "tests/integration/hours/test_office_pages.py": "from tests.unit.lenders import lender",
    "tests/integration/registers/conftest.py": "from tests.unit.items import item",
    "tests/unit/lenders.py": "from tests.unit.items import item",
}


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        (
            "services/hours/loans/rules.py",
            {OWN_TESTS, "tests/unit/test_importer.py", "tests/unit/test_package.py"},
        ),
        (
            "services/hours/benefits/loans/templates/list.html",
            {OWN_TESTS, "tests/integration/hours/test_office_pages.py"},
        ),
        (
            "docs/guide/duties.md",
            {"tests/architecture", "tests/contracts", "tests/unit/test_guide.py"},
        ),
        ("tests/unit/test_guide.py", {"tests/unit/test_guide.py"}),
        ("tests/unit/test_deleted.py", set()),
        ("tests/unit/conftest.py", {"tests/unit"}),
        (
            "tests/unit/items.py",
            {"tests/integration/hours/test_office_pages.py", "tests/integration/registers"},
        ),
    ],
)
def test_folders_and_imports_decide(path, expected):
    assert choose(path, SOURCES).paths == expected


def test_a_file_without_a_test_folder_selects_its_service():
    assert choose("services/hours/worker.py", SOURCES).paths >= {
        "tests/unit/hours",
        "tests/integration/hours",
    }


@pytest.mark.parametrize("path", ["uv.lock", "tests/conftest.py", "shared/ids.py", "Makefile"])
def test_a_file_of_unknown_reach_selects_everything(path):
    assert choose(path, SOURCES).paths == EVERYTHING


def test_no_test_is_named_twice():
    paths = ["tests/unit", "tests/unit/hours/test_a.py", "tests/units", "tests/unit"]
    assert drop_nested(paths) == ["tests/unit", "tests/units"]
