"""Consumers and event types agree with the event catalogue."""

import ast
import re

import pytest

from shared.contracts.catalogue import SUBSCRIPTIONS, handlers_of
from tests.architecture.sources import (
    SERVICES,
    files,
    in_layer,
    name_of,
    tree_of,
)


@pytest.mark.parametrize("service", SERVICES)
def test_the_consumers_of_a_service_are_those_of_the_catalogue(service: str) -> None:
    """Each consumer's full name appears in consumers.py, so that one git grep finds it."""
    consumers: set[str] = set()
    for path in in_layer("consumers", service):
        for node in ast.walk(tree_of(path)):
            if isinstance(node, ast.Dict):
                consumers |= {
                    key.value
                    for key in node.keys
                    if isinstance(key, ast.Constant) and isinstance(key.value, str)
                }
    assert {name for name in consumers if "." in name} == set(handlers_of(service))


def test_an_event_type_is_spelt_out_only_in_its_contract() -> None:
    """Publishers and consumers refer to the contract, never to the type's text."""
    spelt = re.compile(r"\"(volunteers|activities|hours)\.[a-z_]+\"")
    types = {kind.type for kinds in SUBSCRIPTIONS.values() for kind in kinds}
    for path in files("services"):
        for match in spelt.finditer(path.read_text(encoding="utf-8")):
            assert match[0].strip('"') not in types, f"{name_of(path)}: {match[0]}"
