"""Fixtures for all tests, including a temporary MongoDB replica set and RabbitMQ node.

``KINDHOURS_TEST_MONGO_URI`` and ``KINDHOURS_TEST_AMQP_URI`` name running servers to use instead.
"""

import gc
import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from datetime import timedelta
from typing import Any

import hypothesis
import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from flask import Flask, request_finished
from hypothesis.internal.conjecture import providers
from playwright.sync_api import Browser
from pymongo import MongoClient
from rich.console import Console

from deploy.demo.temporary_stack import DemoStack, open_demo_stack
from deploy.local.embedded import temporary_rabbitmq
from shared.ids import new_id
from shared.security import common_keys
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage import kernel, mongo, read_cache
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Db
from shared.web import revocation_cache
from tests.support.chromium import opened_chromium
from tests.support.contexts import INDEX_KEYS, NOW
from tests.support.databases import (
    close_shared_client,
    drop_spare_databases,
    shared_client,
    temporary_test_mongo,
)
from tests.support.moments import START
from tests.support.pages import open_browser
from tests.support.response_checks import ResponseListener
from tests.support.scheduling import needs_live_system
from tests.support.settable_clock import SettableClock
from tests.support.wechat import WeChat, wechat_server

# A busy machine must not fail a property test for being slow.
hypothesis.settings.register_profile(
    "untimed",
    hypothesis.settings.default,
    deadline=None,
    suppress_health_check=[hypothesis.HealthCheck.too_slow],
)
hypothesis.settings.load_profile("untimed")

# Services that run in this process get no settings from the environment.
common_keys.use_keys(INDEX_KEYS)

# Revocations take effect at the next request, without the cache's delay.
revocation_cache.RELOAD_SECONDS = 0.0
# What a request has read must be right, and its queries the same, however slow the machine is.
read_cache.SCOPE_SECONDS = float("inf")
# Hypothesis would parse every module that is loaded, and draw examples from their literals. A seed
# would then give other examples after any change of code, or beside other tests.
providers.is_local_module_file = lambda _: False


def pytest_configure(config: pytest.Config) -> None:
    if os.environ.get("QUERY_SITES"):
        config.pluginmanager.import_plugin("tests.support.query_sites")


def pytest_collectstart() -> None:
    """Collection creates millions of objects and hardly any garbage."""
    gc.disable()


def pytest_collection_finish() -> None:
    """Keep the garbage collector from rescanning the imported modules and collected tests."""
    gc.freeze()
    gc.set_threshold(20_000)
    gc.enable()


@pytest.fixture(scope="session")
def mongo_uri() -> Iterator[str]:
    """A replica set of one node."""
    if given := os.environ.get("KINDHOURS_TEST_MONGO_URI"):
        yield given
        drop_spare_databases(given)
        close_shared_client(given)
        return
    with temporary_test_mongo() as uri:
        yield uri


@pytest.fixture(scope="session")
def amqp_uri() -> Iterator[str]:
    """A RabbitMQ node with nothing declared."""
    if given := os.environ.get("KINDHOURS_TEST_AMQP_URI"):
        yield given
        return
    with temporary_rabbitmq(durable=False) as uri:
        yield uri


_LIVE_RESOURCES = pytest.StashKey[ExitStack]()
# Every hour counts as night, so that the sample office's short history yields a finding.
_STRICT_DETECTORS = '{"night_from": 0, "night_until": 23, "night_minutes": 1}'


@pytest.fixture(scope="session")
def live_resources(request: pytest.FixtureRequest) -> Iterator[ExitStack]:
    """Resources that close after the last test that needs them, before the session ends."""
    with request.session.stash.setdefault(_LIVE_RESOURCES, ExitStack()) as resources:
        yield resources


@pytest.fixture(scope="session")
def live_wechat(live_resources: ExitStack) -> WeChat:
    """The imitation that the whole system uses in place of WeChat."""
    wechat = live_resources.enter_context(wechat_server(lambda: START))
    wechat.domain = "127.0.0.1"
    return wechat


@pytest.fixture(scope="session")
def live_system(live_resources: ExitStack, live_wechat: WeChat) -> DemoStack:
    """The whole system, running; for tests/journeys and tests/browser."""
    settings = {
        "HOURS_FINDINGS": _STRICT_DETECTORS,
        "WEBHOOK_ALLOWED_NETWORKS": "127.0.0.1",
        "WECHAT_ADDRESS": live_wechat.address,
        "WECHAT_AUTHORIZE_ADDRESS": live_wechat.authorize_address,
    }
    return live_resources.enter_context(
        open_demo_stack(1, Console(quiet=True), begins=START, settings=settings, is_disposable=True)
    )


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Stop the whole system and the browser when no further test needs them."""
    if (
        needs_live_system(item)
        and not needs_live_system(nextitem)
        and _LIVE_RESOURCES in item.session.stash
    ):
        item.session.stash[_LIVE_RESOURCES].close()


@pytest.fixture(scope="session")
def token_keys() -> tuple[str, str]:
    """(private, public) PEM of an Ed25519 key pair."""
    private = Ed25519PrivateKey.generate()
    return (
        private.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        ).decode(),
        private.public_key()
        .public_bytes(serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo)
        .decode(),
    )


@pytest.fixture(scope="session")
def cleaner(mongo_uri: str) -> MongoClient[dict[str, Any]]:
    """A shared client for dropping test databases, which is faster than connecting each time."""
    return shared_client(mongo_uri)


@pytest.fixture
def make_settings(
    mongo_uri: str, token_keys: tuple[str, str], cleaner: MongoClient[dict[str, Any]]
) -> Iterator[Callable[..., Settings]]:
    """Settings of a service with a database of its own, dropped afterwards."""
    names: list[str] = []

    def make(service: str, **more: Any) -> Settings:
        name = more.pop("mongo_database", f"test_{service}_{new_id()}")
        names.append(name)
        return Settings(
            service=service,
            mongo_uri=mongo_uri,
            mongo_database=name,
            amqp_uri=more.pop("amqp_uri", ""),
            token_public_key=token_keys[1],
            public_url="http://kindhours.test",
            **more,
        )

    yield make
    for name in names:
        cleaner.drop_database(name)


@pytest.fixture
def make_database(make_settings: Callable[..., Settings]) -> Iterator[Callable[[str], Db]]:
    """A fresh database with the kernel's indexes, dropped afterwards."""
    clients = []

    def make(service: str) -> Db:
        database = mongo.connect(make_settings(service))
        clients.append(database.client)
        sync_indexes(database, kernel.INDEXES)
        return database

    yield make
    for client in clients:
        client.close()


@pytest.fixture
def clock() -> SettableClock:
    """A clock set to 2026-11-21 09:00 in Shanghai."""
    return SettableClock(NOW)


@pytest.fixture
def bearer(
    token_keys: tuple[str, str], clock: SettableClock, monkeypatch: pytest.MonkeyPatch
) -> Callable[..., dict[str, str]]:
    """Headers of a person who is signed in: ``bearer(volunteer_id, [("organiser", "/a/")])``.

    They stay valid when a test moves its clock by up to a year, in either direction.
    """
    monkeypatch.setattr("shared.security.tokens._MAX_AHEAD", timedelta(days=365))

    def make(
        volunteer_id: str = "0" * 24,
        grants: Sequence[tuple[str, str]] = (),
        language: str = "zh",
        child_ids: Sequence[str] = (),
        limited: bool = False,
    ) -> dict[str, str]:
        identity = Identity(
            volunteer_id,
            f"V{volunteer_id[-6:]}",
            tuple(Grant(role, path) for role, path in grants),
            language,
            child_ids=tuple(child_ids),
            limited=limited,
        )
        token = sign(identity, token_keys[0], at=clock.now, minutes=60 * 24 * 365)
        return {"Authorization": f"Bearer {token}"}

    return make


@pytest.fixture
def check_openapi() -> Iterator[None]:
    """Check every response of every service against its OpenAPI document."""
    listener = ResponseListener()
    with request_finished.connected_to(listener):
        yield
    assert listener.faults == []


@pytest.fixture
def visitor(bearer: Callable[..., dict[str, str]]) -> Callable[..., Any]:
    """Open a browser without JavaScript (see ``tests/support/pages.py``).

    ``visitor(app, volunteer_id, [("organiser", "/a/")])`` is signed in; ``visitor(app)`` is not.
    """

    def make(app: Flask, volunteer_id: str | None = None, *who: Any, **more: Any) -> Any:
        if volunteer_id is None:
            return open_browser(app, language=more.get("language", "zh"))
        headers = bearer(volunteer_id, *who, **more)
        return open_browser(app, headers["Authorization"].removeprefix("Bearer "))

    return make


@pytest.fixture(scope="session")
def chromium(live_resources: ExitStack) -> Browser:
    """One browser for all tests, because its driver allows only one event loop."""
    return live_resources.enter_context(opened_chromium())
