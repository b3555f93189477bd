"""The dataset is built once per module, and restored after each test."""

from collections.abc import Iterator

import pytest

from deploy.verify.readers import Databases, Document, open_databases
from shared.contracts.catalogue import SERVICES
from shared.ids import new_id
from tests.integration.verify.dataset import Dataset
from tests.integration.verify.ledgers import write_history

Snapshot = dict[tuple[str, str], list[Document]]


@pytest.fixture(scope="module")
def module_dataset(mongo_uri: str) -> Iterator[Dataset]:
    names = {service: f"test_{service}_{new_id()}" for service in SERVICES}
    databases = open_databases(mongo_uri, names)
    yield Dataset(databases)
    for service, name in names.items():
        databases.of(service).client.drop_database(name)


@pytest.fixture
def dataset(module_dataset: Dataset) -> Iterator[Dataset]:
    before = _snapshot(module_dataset.databases)
    yield module_dataset
    after = _snapshot(module_dataset.databases)
    for service, collection in before.keys() | after.keys():
        documents = before.get((service, collection), [])
        if documents != after.get((service, collection), []):
            rows = module_dataset.databases.of(service)[collection]
            rows.delete_many({})
            if documents:
                rows.insert_many(documents)


def _snapshot(databases: Databases) -> Snapshot:
    return {
        (service, name): list(databases.of(service)[name].find().sort("_id", 1))
        for service in SERVICES
        for name in databases.of(service).list_collection_names()
    }


@pytest.fixture
def sealed_dataset(dataset: Dataset) -> Dataset:
    """Return the dataset with a sealed history in both ledgers."""
    write_history(dataset)
    return dataset
