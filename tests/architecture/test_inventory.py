"""Every collection is declared in its service's personal data inventory."""

import re
from importlib import import_module

import pytest

from shared.contracts.catalogue import SERVICES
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


@pytest.mark.parametrize("service", SERVICES)
def test_every_collection_is_declared(service):
    inventory = import_module(f"services.{service}.store.inventory").INVENTORY
    undeclared = used_collections(service) - inventory.collections
    assert not undeclared, f"add {sorted(undeclared)} to services/{service}/store/inventory.py"
