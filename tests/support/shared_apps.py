"""Share one application between a service's tests, as building it takes longer than most tests.

The application is built on proxies, which point to the running test's store and clock.
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask import Flask

from tests.support.databases import filled_collections, restore

Plain = dict[str, Any]


class Proxy:
    """Forwards to the running test's store or clock, ``target``."""

    target: Any = None

    def __getattr__(self, name: str) -> Any:
        return getattr(self.target, name)

    def __call__(self) -> Any:
        return self.target()


class SharedApp:
    """A service's application, built once and reused with each test's store and clock."""

    def __init__(self, wsgi: Any, first_store: Any, create: Callable[..., Flask]) -> None:
        """``create`` takes the clock, and builds a ``Store`` through the module ``wsgi``."""
        self.store, self.clock = Proxy(), Proxy()
        self.store.target = first_store
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(wsgi, "Store", lambda *_, **__: self.store)
            self.app = create(self.clock)

    def on(self, store: Any, clock: Any) -> Flask:
        """Point the application at this store and clock, and return it."""
        self.store.target, self.clock.target = store, clock
        return self.app


def find_everywhere(database: Any, *stages: Plain) -> list[Plain]:
    """Run ``stages`` on all data collections, in one query, adding ``collection``."""
    unions = [
        {"$unionWith": {"coll": name, "pipeline": [*stages, {"$set": {"collection": name}}]}}
        for name in filled_collections(database)
    ]
    return list(database["none"].aggregate(unions))


def clear_database(database: Any) -> None:
    """Delete all documents but that of the format."""
    restore(database, {})
