"""Python names that a release offered, in an ``__all__`` or in its documentation, keep working.

Each release's ``python_names.json`` maps "module:name" to its parameters, written as in "a b? c=":
``?`` marks an optional parameter and ``=`` a keyword-only one. ``shared.moved.MOVED`` lists the old
module paths that still import.
"""

import json
import subprocess
import sys
from contextlib import suppress
from dataclasses import replace
from importlib import import_module
from pathlib import Path

import pytest
from jinja2 import Environment, PackageLoader

from shared.cases import CaseField
from shared.spreadsheets import NotATable, Row, read_table
from tests.releases.python_names import accepts_old_calls, describe

RELEASES = sorted(path.parent for path in Path(__file__).parent.glob("*/set.json"))
# The first release's design notes mention these internals. The second release had already changed
# or removed them, so only its form is checked. Do not add to this list.
SUPERSEDED = {
    "0.1": {
        "services.activities.http.hot:hot",
        "services.activities.operations.check_out:leaving",
        "services.activities.store.moves:Exit.is_in",
        "services.hours.consumers:handlers",
        "services.hours.operations.credit_attendance:credit_attendance",
        "services.hours.operations.post_journals:post_journals",
        "services.notifications.consumers:handlers",
        "services.notifications.operations.tell_volunteer:tell_volunteer",
        "shared.messaging.batch:settle_heard",
        "shared.relay:Relay",
    }
}


@pytest.mark.parametrize("release", RELEASES, ids=lambda release: release.name)
def test_released_names_keep_their_module_parameters_and_members(release):
    offered = json.loads((release / "python_names.json").read_text())
    current, problems = {}, []
    for name, parameters in offered.items():
        if "." not in name.partition(":")[2]:
            with suppress(ImportError, AttributeError):
                current |= describe(name)
        if name in SUPERSEDED.get(release.name, ()):
            continue
        if name not in current:
            problems.append(f"{name} is missing")
        elif not accepts_old_calls(parameters, current[name]):
            problems.append(f"{name} took ({parameters}) and now takes ({current[name]})")
    assert offered
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize(
    ("new", "compatible"),
    [
        ("a b? c=", True),
        ("a? b? c? d=?", True),
        ("x b? c=", False),
        ("b? a? c=", False),
        ("a b c=", False),
        ("a b=? c=", False),
        ("a b?", False),
        ("a b? c= d=", False),
        (None, False),
    ],
)
def test_only_compatible_parameter_changes_are_accepted(new, compatible):
    assert accepts_old_calls("a b? c=", new) is compatible


def test_read_table_reads_as_in_the_first_release():
    table = read_table("a.csv", b"name,,name\na,b,c,d\n\ne\n")
    assert table.columns == ("name", "B", "name (2)")
    assert table.rows == [
        Row(2, {"name": "a", "B": "b", "name (2)": "c", "": "d"}),
        Row(4, {"name": "e", "B": "", "name (2)": ""}),
    ]
    with pytest.raises(NotATable):
        read_table("a.csv", b"name\n")


def test_every_moved_module_imports_and_has_no_file_of_its_own():
    # In a process of its own, because importing the worker patches the standard library.
    program = (
        "import shared.worker\n"
        "from importlib import import_module\n"
        "from shared.moved import MOVED\n"
        "print([name for name in MOVED if hasattr(import_module(name), '__file__')])"
    )
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert result.stdout.strip() == "[]", result.stderr


@pytest.mark.parametrize(
    "statement",
    ["from services.hours.domain.rules import Rules", "from shared import copies; copies.Copies"],
)
def test_a_moved_module_can_be_a_programs_first_import(statement):
    result = subprocess.run([sys.executable, "-c", statement], capture_output=True, text=True)
    assert result.returncode == 0, result.stderr


def test_every_module_that_a_released_manual_names_imports():
    """The list omits the site's hooks, which need the packages of `make docs` and load there."""
    modules = Path(__file__).with_name("documented_modules.txt").read_text().split()
    program = "\n".join(f"import {name}" for name in ("shared.worker", *modules))
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert modules
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("shared.picture_decoder", "shared.pictures.decoder"),
        ("shared.tables.xls_decoder", "shared.spreadsheets.xls_decoder"),
    ],
)
def test_python_m_runs_a_moved_entry_point(old, new):
    def run_without_arguments(module):
        command = [sys.executable, "-m", module]
        result = subprocess.run(command, input="", capture_output=True, text=True)
        return result.returncode, result.stderr.splitlines()[-1]

    status, error = run_without_arguments(old)
    assert "not enough values to unpack" in error  # its main() read the command line
    assert (status, error) == run_without_arguments(new)


def test_an_unknown_module_in_a_former_package_is_still_missing():
    with pytest.raises(ModuleNotFoundError):
        import_module("services.hours.domain.unknown")


def test_released_macro_names_are_aliases():
    environment = Environment(loader=PackageLoader("shared.pages"), autoescape=True)
    macros = environment.get_template("parts.html").module
    assert (macros.said, macros.trouble) == (macros.record_field, macros.errors)


def test_fields_accept_their_released_option_names():
    field = CaseField(name="age", zh="年龄", en="age", needed=False, least=1, most=9)
    assert (field.required, field.minimum, field.maximum) == (False, 1, 9)
    assert (field.needed, field.least, replace(field, most=7).most) == (False, 1, 7)
