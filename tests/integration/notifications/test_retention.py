"""Old messages and finished deliveries are deleted after their retention periods."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from environs import EnvValidationError

from services.notifications import settings as own_settings
from services.notifications.inbox.operations import delete_expired
from services.notifications.settings import NotificationSettings
from services.notifications.store import Store
from shared.contracts import hours
from shared.storage.writes import delete_in_batches
from tests.integration.notifications.conftest import SENDING_KEYS
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import AT, event

RETENTION = NotificationSettings(
    mail=None, message_retention=timedelta(days=730), delivery_retention=timedelta(days=90)
)


def test_only_old_messages_and_finished_deliveries_are_deleted(
    store: Store, notify: Callable[..., Any], clock: SettableClock
) -> None:
    for number, days in enumerate((0, 731, 800)):
        at = AT - timedelta(days=days)
        notify(event(hours.HoursCredited, event_id=f"{number:024x}", at=at))
    for leased in store.deliveries.lease(clock.now, clock.now, 2):
        store.deliveries.finish(leased, "sent", clock.now - timedelta(days=91))
    delete_expired(context=make_context(store=store, settings=RETENTION, clock=clock))
    assert store.database["messages"].count_documents({}) == 1
    (delivery,) = store.database["deliveries"].find()
    assert delivery["state"] == "waiting"


def test_large_deletion_runs_in_batches(store: Store) -> None:
    store.database["messages"].insert_many({"n": n} for n in range(25))
    assert delete_in_batches(store.database["messages"], {"n": {"$lt": 23}}, batch_size=5) == 23
    assert store.database["messages"].count_documents({}) == 2


def test_settings_come_from_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SENDING_KEYS", SENDING_KEYS)
    for name in ("SMTP_HOST", "MESSAGES_KEPT_DAYS", "DELIVERIES_KEPT_DAYS"):
        monkeypatch.delenv(name, raising=False)
    assert own_settings.read().mail is None
    monkeypatch.setenv("SMTP_HOST", "mail.example.org")
    monkeypatch.setenv("MESSAGES_KEPT_DAYS", "365")
    loaded = own_settings.read()
    assert loaded.mail
    assert (loaded.mail.port, loaded.mail.security) == (587, "starttls")
    assert loaded.message_retention == timedelta(days=365)
    monkeypatch.setenv("DELIVERIES_KEPT_DAYS", "3")
    monkeypatch.setenv("SMTP_SECURITY", "perhaps")
    with pytest.raises(EnvValidationError) as refused:
        own_settings.read()
    assert set(refused.value.error_messages) == {"DELIVERIES_KEPT_DAYS", "SMTP_SECURITY"}
