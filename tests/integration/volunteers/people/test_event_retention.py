"""Old profile events are purged; each volunteer's latest state stays available for replay."""

import json
from typing import Any

import pytest

from services.volunteers.core.people import operations as people_operations
from services.volunteers.core.people.store.past_states import PastStates
from services.volunteers.store import OUTBOXES
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event, decode_body
from shared.contracts.volunteers import SignInChanged, VolunteerRegistered
from shared.storage import outbox
from shared.storage.outbox import HISTORY
from tests.integration.volunteers.conftest import ACCOUNTS, VolunteersService

EVENT_TYPES = [kind.type for kind in SUBSCRIPTIONS["hours.keep_volunteer"]]


class Killed(BaseException):
    """Simulates kill -9: no handler catches it."""


@pytest.fixture(autouse=True)
def small_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(people_operations, "BATCH_SIZE", 2)


def publish(service: VolunteersService) -> None:
    """Archive the outboxes as the relay does, with one message per record and no broker."""
    for name in OUTBOXES:
        for record in outbox.pending(service.store.database, name, 1000):
            outbox.archive_messages(service.store.database, outbox.build_messages([record]))
            outbox.clear(service.store.database, name, [record])


def purge(service: VolunteersService) -> int:
    """Run the retention job, and return the number of archived messages that it removed."""
    arguments: dict[str, Any] = {"context": service.context}
    return people_operations.forget_past_states(**arguments)


def change_phone(service: VolunteersService, phone: str) -> None:
    response = service.call("PATCH", "/volunteers/me", "volunteer", json={"phone": phone})
    assert response.status_code == 200, response.get_json()
    publish(service)


def replayed_state(events: list[Event]) -> dict[str, tuple[int, str]]:
    """Return each volunteer's revision and phone, as a new consumer would replicate them."""
    state: dict[str, tuple[int, str]] = {}
    for event in events:
        data = event["data"]
        new = (data["revision"], data["phone"])
        state[data["volunteer_id"]] = max(state.get(data["volunteer_id"], new), new)
    return state


def actual_state(service: VolunteersService) -> dict[str, tuple[int, str]]:
    rows = service.store.database["people"].find()
    return {row["_id"]: (row["revision"], row["phone"]) for row in rows}


def archived_events(service: VolunteersService) -> list[Event]:
    return list(outbox.history(service.store.database, EVENT_TYPES))


@pytest.fixture
def with_old_phones(service: VolunteersService) -> VolunteersService:
    """A service whose volunteer changed her phone 30 days ago and again today."""
    publish(service)
    service.clock.advance(days=20)
    change_phone(service, "13800000001")
    service.clock.advance(days=30)
    change_phone(service, "13800000002")
    return service


def test_old_phones_are_purged_and_current_states_stay(with_old_phones: VolunteersService) -> None:
    assert purge(with_old_phones) > 0
    assert replayed_state(archived_events(with_old_phones)) == actual_state(with_old_phones)
    with_old_phones.clock.advance(days=with_old_phones.settings.past_states_days, minutes=1)
    assert purge(with_old_phones) > 0
    stored = "".join(
        decode_body(message["body"])
        for message in outbox.archived_messages(with_old_phones.store.database, EVENT_TYPES)
    )
    phones = [f"139000000{list(ACCOUNTS).index('volunteer'):02d}", "13800000001", "13800000002"]
    assert [phone in stored for phone in phones] == [False, False, True]
    assert replayed_state(archived_events(with_old_phones)) == actual_state(with_old_phones)
    assert len(archived_events(with_old_phones)) == len(actual_state(with_old_phones))
    assert purge(with_old_phones) == 0


def test_recent_events_are_not_purged(service: VolunteersService) -> None:
    publish(service)
    service.clock.advance(days=service.settings.past_states_days - 1)
    change_phone(service, "13800000001")
    before = archived_events(service)
    assert purge(service) == 0
    assert archived_events(service) == before


def test_organisation_and_team_events_are_not_purged(with_old_phones: VolunteersService) -> None:
    kinds = ["volunteers.organisation_changed", "volunteers.team_changed"]
    before = list(outbox.archived_messages(with_old_phones.store.database, kinds))
    with_old_phones.clock.advance(days=1000)
    purge(with_old_phones)
    assert list(outbox.archived_messages(with_old_phones.store.database, kinds)) == before


@pytest.mark.parametrize("written", [False, True])
def test_interrupted_purge_resumes_without_loss(
    with_old_phones: VolunteersService, monkeypatch: pytest.MonkeyPatch, written: bool
) -> None:
    with_old_phones.clock.advance(days=100)
    save_snapshots = PastStates._save_snapshots

    def crash(self: PastStates, states: Any) -> None:
        if written:
            save_snapshots(self, states)
        raise Killed

    with monkeypatch.context() as patch:
        patch.setattr(PastStates, "_save_snapshots", crash)
        with pytest.raises(Killed):
            purge(with_old_phones)
    assert replayed_state(archived_events(with_old_phones)) == actual_state(with_old_phones)
    purge(with_old_phones)
    assert len(archived_events(with_old_phones)) == len(actual_state(with_old_phones))
    assert replayed_state(archived_events(with_old_phones)) == actual_state(with_old_phones)


def test_rearchived_early_event_does_not_replace_a_later_state(
    with_old_phones: VolunteersService,
) -> None:
    early_messages = list(
        outbox.archived_messages(with_old_phones.store.database, [VolunteerRegistered.type])
    )
    assert early_messages
    with_old_phones.clock.advance(days=100)
    purge(with_old_phones)
    with_old_phones.store.database[HISTORY].insert_many(
        {**message, "_id": message["_id"] + "0"} for message in early_messages
    )
    purge(with_old_phones)
    assert len(archived_events(with_old_phones)) == len(actual_state(with_old_phones))
    assert replayed_state(archived_events(with_old_phones)) == actual_state(with_old_phones)


def test_replay_during_a_purge_misses_no_volunteer(with_old_phones: VolunteersService) -> None:
    history = with_old_phones.store.database[HISTORY]
    first = next(outbox.archived_messages(with_old_phones.store.database, EVENT_TYPES))
    history.insert_many({**first, "_id": f"000{number:03}"} for number in range(150))
    reading = outbox.archived_messages(with_old_phones.store.database, EVENT_TYPES)
    read = [next(reading)]  # the cursor has buffered a hundred more
    with_old_phones.clock.advance(days=100)
    while purge(with_old_phones):
        pass
    read += reading
    events = [event for message in read for event in json.loads(decode_body(message["body"]))]
    assert replayed_state(events) == actual_state(with_old_phones)


def test_sign_in_events_expire_without_any_profile_event(
    with_old_phones: VolunteersService,
) -> None:
    history = with_old_phones.store.database[HISTORY]
    history.update_many({}, {"$set": {"type": SignInChanged.type}})
    with_old_phones.clock.advance(days=100)
    assert purge(with_old_phones) > 0
