"""Every collection is declared in its service's inventory, with how it follows what it names."""

import ast
import re
from importlib import import_module

import pytest

from shared.contracts.catalogue import SERVICES
from shared.storage.inventory import INFRASTRUCTURE
from tests.architecture.inventory_helpers import inventory_of
from tests.architecture.sources import ROOT, in_layer

OPENED = re.compile(r'database(?:\[|, )(?:"([a-z_.]+)"|(_?[A-Z][A-Z_]+)\b)')


def used_collections(service):
    """Collect the collections that have an index or an outbox, or that the store opens."""
    package = f"services.{service}.store"
    names = {*import_module(f"{package}.format").FORMAT.indexes, *import_module(package).OUTBOXES}
    for path in in_layer("store", service):
        dotted = ".".join(path.relative_to(ROOT).with_suffix("").parts)
        module = import_module(dotted.removesuffix(".__init__"))
        for literal, constant in OPENED.findall(path.read_text()):
            if isinstance(name := literal or getattr(module, constant), str):
                names.add(name)
    return {name for name in names if f"{name}.files" not in names}  # a bucket is no collection


def indexed_by(service, field):
    """Collect the service's own collections that have an index on a field matching the pattern."""
    indexes = import_module(f"services.{service}.store.format").FORMAT.indexes
    return {
        name
        for name, models in indexes.items()
        if any(re.fullmatch(field, key) for model in models for key in model.document["key"])
    } - {*INFRASTRUCTURE}


@pytest.mark.parametrize("service", SERVICES)
def test_every_collection_is_declared(service):
    undeclared = used_collections(service) - inventory_of(service).collections
    assert not undeclared, f"add {sorted(undeclared)} to services/{service}/store/inventory.py"


@pytest.mark.parametrize("service", SERVICES)
def test_every_collection_declares_once_how_it_follows_an_organisation(service):
    inventory = inventory_of(service)
    declared = [*(entry.collection for entry in inventory.located), *inventory.unlocated]
    own = inventory.collections - {*INFRASTRUCTURE}
    assert sorted(declared) == sorted(own), "list each collection in `located` or `unlocated`"


@pytest.mark.parametrize("service", SERVICES)
def test_declarations_agree_with_the_indexes(service):
    inventory = inventory_of(service)
    personal = {entry.collection for entry in inventory.personal}
    updated = {
        entry.collection for entry in inventory.located if entry.on_move not in ("lookup", "stay")
    }
    assert indexed_by(service, "volunteer_ids?") <= personal | {*inventory.office}
    assert indexed_by(service, "organisation_ids?").isdisjoint(inventory.unlocated)
    assert indexed_by(service, "(organisation_)?path") <= updated


@pytest.mark.parametrize("service", SERVICES)
def test_every_personal_collection_declares_how_it_follows_a_merge(service):
    source = ast.parse((ROOT / "services" / service / "store" / "inventory.py").read_text())
    undeclared = [
        ast.unparse(call.args[0])
        for call in ast.walk(source)
        if isinstance(call, ast.Call)
        and ast.unparse(call.func) == "Personal"
        and "on_merge" not in (keyword.arg for keyword in call.keywords)
    ]
    assert not undeclared, f"give {undeclared} an `on_merge`"


@pytest.mark.parametrize("service", SERVICES)
def test_every_collection_declares_once_whether_move_out_carries_it(service):
    inventory = inventory_of(service)
    declared = sorted((*inventory.moved_out, *inventory.left_behind))
    own = sorted(inventory.collections - {*INFRASTRUCTURE})
    assert declared == own, "export each collection and list it in `moved_out`, or in `left_behind`"


def test_the_manual_gives_a_reason_for_each_collection_that_erasure_does_not_read():
    manual = (ROOT / "docs/develop/storage.md").read_text(encoding="utf-8")
    section = manual.partition("## What an erasure does not read")[2].partition("\n## ")[0]
    explained = set(re.findall(r"`(\w+)`", section.partition("|---|---|")[2]))
    exempt = {name for service in SERVICES for name in inventory_of(service).exempt}
    assert {name.partition(".")[0] for name in exempt} == explained  # a bucket counts once
