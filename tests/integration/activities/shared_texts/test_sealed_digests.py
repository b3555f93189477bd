"""A copy of the database confirms no guess at an erased woman's name or phone."""

import pytest

from services.activities.store.format import STEPS
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.replicas.left_off_names import WHOLE_LIST_ID, digest_names, digest_phones
from shared.security import common_keys
from shared.storage import outbox
from tests.support.contexts import INDEX_KEYS

NAME, PHONE = "陈丽华", "+8613912345678"
GUESSES = [*digest_names([NAME]), *digest_phones([PHONE])]
NEW_KEY = {2: b"n" * 32}


@pytest.fixture(autouse=True)
def restore_keys():
    yield
    common_keys.use_keys(INDEX_KEYS)


def find_guesses(service):
    """Return the digests that anybody can compute, and that the list or its events have."""
    service.publish_events()
    database = service.store.database
    events = list(outbox.history(database, [LeftOffNamesChanged.type]))
    assert events
    dump = str([*database["left_off_names"].find(), *events])
    return [digest for digest in GUESSES if digest in dump]


def is_hidden(service):
    left_off = service.store.left_off_names.load()
    return bool(left_off.find_names([NAME]) and left_off.find_phones([PHONE]))


def leave_off(service, name=NAME, **details):
    choice = {"is_left_off": True, "revision": 1}
    return service.put_volunteer(name=name, name_choice=choice, **details)


def test_an_erased_name_stays_hidden_and_cannot_be_guessed(service, office):
    office.erase(leave_off(service, phone=PHONE))
    assert find_guesses(service) == []
    assert is_hidden(service)


def test_the_plain_digests_of_an_earlier_release_are_encrypted(service):
    now = service.context.clock()
    database = service.store.database
    listed = {"volunteer_ids": [], "name_digests": [], "erased_digests": GUESSES}
    for revision in (1, 2):
        service.publish_events()  # the first event is in the history, the second in the outbox
        state = {**listed, "revision": revision}
        data = {"list_id": WHOLE_LIST_ID, **state}
        event = new_event(
            LeftOffNamesChanged(), WHOLE_LIST_ID, data, event_id=new_id(), at=now, request_id=None
        )
        row = {**state, outbox.FIELD: outbox.pack_events([event])}
        database["left_off_names"].replace_one({"_id": WHOLE_LIST_ID}, row, upsert=True)

    for step in STEPS:
        if step.version in (21, 28):
            step.work(database, lambda *_: None)
    assert is_hidden(service)
    service.store.left_off_names.publish_all(now)
    assert find_guesses(service) == []
    assert is_hidden(service)


def test_a_new_key_is_used_only_once_the_operator_renews(service, office):
    office.erase(leave_off(service, phone=PHONE))
    common_keys.use_keys({**INDEX_KEYS, **NEW_KEY})
    leave_off(service, "范美玲")
    common_keys.use_keys(INDEX_KEYS)  # a service that has not been restarted yet
    assert is_hidden(service)


def test_what_a_missing_key_encrypted_is_kept_for_its_return(service, office):
    office.erase(leave_off(service, phone=PHONE))
    common_keys.use_keys(NEW_KEY)
    leave_off(service, "范美玲")
    assert service.store.left_off_names.load().find_names(["范美玲"])
    common_keys.use_keys({**INDEX_KEYS, **NEW_KEY})
    assert is_hidden(service)
