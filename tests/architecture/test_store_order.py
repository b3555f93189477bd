"""A feature uses only its own repositories and those of the features below it in .importlinter."""

import ast

import pytest

from tests.architecture.sources import SERVICES
from tests.architecture.store_uses import (
    StoreUses,
    find_owners,
    list_other_store_names,
    list_store_attributes,
)

STORE = """
from services.library.books.store import Books
from services.library.loans import store as loans_store
from shared.replicas.volunteers import Replicas

class Store:
    def __init__(self, database):
        self.replicas = Replicas(database)
        self.loans: Loans = loans_store.Loans(database)
        self.books = Books(database, before_removal=self.loans.close)

    def count_available(self):
        return self.books.count() - self.loans.count()
"""


@pytest.fixture(scope="module")
def uses() -> list[StoreUses]:
    return [StoreUses(service) for service in SERVICES]


def test_no_feature_uses_a_repository_above_it(uses: list[StoreUses]) -> None:
    assert sorted(line for service in uses for line in service.upward) == []


def test_the_store_has_no_name_that_hides_its_uses(uses: list[StoreUses]) -> None:
    assert sorted(line for service in uses for line in service.aliases) == []


def test_a_repository_belongs_to_its_class_and_a_method_to_its_highest_feature() -> None:
    owners = find_owners(ast.parse(STORE), {"books": 0, "loans": 1})
    assert owners == {"books": "books", "loans": "loans", "count_available": "loans"}


@pytest.mark.parametrize(
    "code", ["context.store.loans.get(key)", "store.loans", "self._store.loans.rows"]
)
def test_a_use_of_the_store_is_seen(code: str) -> None:
    assert list_store_attributes(ast.parse(code)) == {"loans"}


@pytest.mark.parametrize(
    "code", ["data = context.store", "data, now = context.store, 0", "def lend(data: Store): ..."]
)
def test_another_name_for_the_store_is_seen(code: str) -> None:
    assert list_other_store_names(ast.parse(code)) == {"data"}
