"""Every field through which a person reaches other people's data is a declared power.

A field that holds a record's subject (``volunteer_id``) or its author (``by``, ``…_by``) gives no
power by default. Every other field that names a person is in an inventory's ``powers`` or
``not_powers``, and code compares it with the caller only through ``Identity.holds``.
"""

import ast
import re
from importlib import import_module

from shared.cases import CaseType
from shared.contracts.catalogue import SERVICES
from tests.architecture.inventory_helpers import inventory_of
from tests.architecture.sources import ROOT, files, in_layer, name_of

SUBJECT_OR_AUTHOR = re.compile(r"(.*\.)?(_id|volunteer_id|by|\w+_by)")
CALLER_ID = re.compile(
    r"(.*\.)?(actor|by|caller|identity|reader|user|current\(\))\.(volunteer|own)_id"
)
# Comparisons that find the caller's own record, or keep her out of a decision.
NO_ACCESS = {
    "account_id",
    "nominee_ids",
    "not_duplicates",
    "recorders",
    "service_ids",
    "submitters",
}


def case_types(service):
    for path in in_layer("cases", service):
        module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
        yield from (value for value in vars(module).values() if isinstance(value, CaseType))


def fields_naming_people(service):
    """Yield (collection, path) from the inventory's owners and the case types' person fields."""
    for entry in inventory_of(service).personal:
        yield from ((entry.collection, path) for path in entry.owner)
    for case_type in case_types(service):
        for field in case_type.fields:
            parts = [(f"{field.name}.{member.name}", member) for member in field.members]
            for path, part in [(field.name, field), *parts]:
                if part.kind == "person":
                    yield case_type.collection, path


def test_every_field_that_names_a_person_is_a_power_or_declared_not_to_be():
    powers = {
        f"{power.collection}.{power.holder}"
        for service in SERVICES
        for power in inventory_of(service).powers
    }
    undeclared = {
        (service, f"{collection}.{path}")
        for service in SERVICES
        for collection, path in fields_naming_people(service)
        if not SUBJECT_OR_AUTHOR.fullmatch(path)
        and f"{collection}.{path}" not in {*powers, *inventory_of(service).not_powers}
    }
    assert not undeclared, f"list these in `powers` or `not_powers`: {sorted(undeclared)}"


def test_powers_lie_in_declared_collections_of_a_service_that_publishes_them():
    for service in SERVICES:
        inventory = inventory_of(service)
        assert {power.collection for power in inventory.powers} <= inventory.collections
        if inventory.powers and service != "volunteers":
            assert "published_powers" in import_module(f"services.{service}.store").OUTBOXES
            assert not [power.kind for power in inventory.powers if "{id}" in power.page]


def keys_compared_with_the_caller(source):
    for node in ast.walk(ast.parse(source)):
        sides = [node.left, *node.comparators] if isinstance(node, ast.Compare) else []
        if any(CALLER_ID.fullmatch(ast.unparse(side)) for side in sides):
            for side in sides:
                yield from re.findall(r"(?:\[|\.get\()'(\w+)'", ast.unparse(side))[-1:]


def test_no_code_compares_a_holder_with_the_callers_own_id():
    sources = ((path, path.read_text(encoding="utf-8")) for path in files("services", "shared"))
    offenders = {
        (name_of(path), key)
        for path, source in sources
        if re.search(r"\.(volunteer|own)_id\b", source)
        for key in keys_compared_with_the_caller(source)
        if not SUBJECT_OR_AUTHOR.fullmatch(key) and key not in NO_ACCESS
    }
    assert not offenders, f"use `identity.holds(…)` and declare the power: {sorted(offenders)}"
