"""A store for one search, which applies many policies that all consult the same directory."""

from collections.abc import Iterable
from copy import copy
from functools import cache

from services.registers.replicas.store import Replicas
from services.registers.rights_desk.domain.desks import DeskTree, Person
from services.registers.rights_desk.store.desks import Desks
from services.registers.store import Store
from shared.storage.mongo import Db, Document


class _CachedReplicas(Replicas):
    def __init__(self, database: Db) -> None:
        super().__init__(database)
        self._person, self._within = cache(super().person), cache(super().within)
        self._organisations = cache(super().organisations)

    def person(self, volunteer_id: str) -> Document | None:
        return self._person(volunteer_id)

    def within(self, paths: Iterable[str]) -> list[Document]:
        return [*self._within(tuple(paths))]

    def organisations(self, organisation_ids: Iterable[str]) -> dict[str, Document]:
        return {**self._organisations(tuple(organisation_ids))}


class _CachedDesks(Desks):
    def __init__(self, database: Db, replicas: Replicas) -> None:
        super().__init__(database, replicas)
        self._cached_tree, self._cached_person = cache(super().tree), cache(super().person)

    def tree(self) -> DeskTree:
        return self._cached_tree()

    def person(self, person_id: str) -> Person:
        return self._cached_person(person_id)


def with_cached_directory(store: Store) -> Store:
    """Return a store that reads people, organisations and desks once. Use it for one request."""
    cached = copy(store)
    cached.copies = _CachedReplicas(store.database)
    cached.desks = _CachedDesks(store.database, cached.copies)
    return cached
