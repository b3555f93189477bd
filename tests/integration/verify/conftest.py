"""The dataset is built once, and restored after each test."""

from collections.abc import Iterator

import pytest

from deploy.verify.readers import open_databases
from shared.contracts.catalogue import SERVICES
from shared.ids import new_id
from tests.integration.verify.dataset import Dataset
from tests.integration.verify.ledgers import write_history
from tests.support.databases import Snapshot, restore, take_snapshot


@pytest.fixture(scope="session")
def shared_dataset(mongo_uri: str) -> Iterator[tuple[Dataset, dict[str, Snapshot]]]:
    """Yield the dataset, and a snapshot of each service's database."""
    names = {service: f"test_{service}_{new_id()}" for service in SERVICES}
    databases = open_databases(mongo_uri, names)
    dataset = Dataset(databases)
    yield dataset, {service: take_snapshot(databases.of(service)) for service in SERVICES}
    for service, name in names.items():
        databases.of(service).client.drop_database(name)


@pytest.fixture
def dataset(shared_dataset: tuple[Dataset, dict[str, Snapshot]]) -> Iterator[Dataset]:
    dataset, snapshots = shared_dataset
    yield dataset
    for service, snapshot in snapshots.items():
        restore(dataset.databases.of(service), snapshot)


@pytest.fixture
def sealed_dataset(dataset: Dataset) -> Dataset:
    """Return the dataset with a sealed history in both ledgers."""
    write_history(dataset)
    return dataset
