"""An upgrade replaces the one list of everybody with each woman's own, and uncovers nobody.

The earlier release listed 陈丽华, 王丽华 and the erased 范美玲. The list then became too long to be
published. So it lacks 邬芷鹭, and still has 王丽华, who has been named again.
"""

import pytest

from services.activities.store.format import STEPS
from services.activities.store.left_off_migrations import PENDING_RESEND
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.ids import id_from
from shared.replicas.left_off_migration import left_off_migration
from shared.replicas.left_off_names import COLLECTION, WHOLE_LIST_ID, digest_names
from shared.security import common_keys
from tests.integration.activities.shared_texts.lists import LEFT_OFF, NAMED_AGAIN, Copy, take_lists
from tests.support.contexts import INDEX_KEYS
from tests.support.left_off import left_off_list
from tests.support.migrations import check_migration, run_migration
from tests.unit.notifications.events import event

LISTED, ERASED, NAMED, UNLISTED = NAMES = ("陈丽华", "范美玲", "王丽华", "邬芷鹭")
CHOICES = {LISTED: LEFT_OFF, NAMED: NAMED_AGAIN, UNLISTED: LEFT_OFF}
OWNERS_STEP = next(step for step in STEPS if step.version == 28)
COPYS_STEP = left_off_migration(16)


def build_state(is_sealed=True):
    """Return the last list that was published. Release 0.8 did not encrypt it."""
    ids = [id_from(LISTED), id_from(NAMED)]
    present = digest_names([LISTED, NAMED])
    erased = digest_names([ERASED])
    if is_sealed:
        state = left_off_list(*ids, present=present, erased=erased, revision=7)
        digests = {"name_digests": [], "erased_digests": []}
    else:
        state = {"volunteer_ids": ids, "revision": 7}
        digests = {"name_digests": present, "erased_digests": erased}
    return {**state, **digests, "list_id": WHOLE_LIST_ID}


def build_row(is_sealed=True):
    row = build_state(is_sealed)
    row["_id"] = row.pop("list_id")
    return {**row, "choices": {id_from(name): choice for name, choice in CHOICES.items()}}


def upgrade_owner(service, row):
    for name in CHOICES:
        service.put_volunteer(id_from(name), name=name)
    service.store.database[COLLECTION].insert_one(row)
    run_migration(service.store.database, OWNERS_STEP.work)


@pytest.mark.parametrize("is_sealed", [True, False], ids=["0.9", "0.8"])
@pytest.mark.parametrize("order", [list, reversed])
def test_nobody_is_uncovered_at_any_moment(service, make_database, is_sealed, order):
    owner = service.store.left_off_names
    copy = Copy(make_database("hours"))
    copy.rows.insert_one(build_row(is_sealed))
    run_migration(copy.rows.database, COPYS_STEP.work)
    upgrade_owner(service, build_row(is_sealed))
    assert owner.load().find_names(NAMES) == {LISTED, ERASED, NAMED}

    owner.publish_all(service.clock())
    queued = {**event(LeftOffNamesChanged), "dataversion": 1, "data": build_state(is_sealed)}
    events = [queued, *sorted(take_lists(service), key=lambda row: "replaced_by" in row["data"])]
    for row in [*order(events), *events]:
        assert copy.find_hidden(NAMES) >= {LISTED, ERASED}
        assert copy.ids() >= {id_from(LISTED), id_from(UNLISTED)}
        copy.receive([row])

    assert copy.find_hidden(NAMES) == {LISTED, ERASED, UNLISTED}
    assert copy.ids() == {id_from(LISTED), id_from(UNLISTED)}
    assert copy.load() == owner.load()
    assert copy.get(WHOLE_LIST_ID)["sealed_digests"] == []
    owner.publish_all(service.clock())
    assert take_lists(service) == []

    copy.rows.delete_many({})  # as for a new service, which gets the history
    copy.receive(order(events))
    assert copy.load() == owner.load()


def test_an_erased_name_returns_with_a_key_that_was_lost_during_the_upgrade(service):
    owner = service.store.left_off_names
    upgrade_owner(service, build_row())
    new_key = {2: b"n" * 32}
    try:
        common_keys.use_keys(new_key)
        owner.publish_all(service.clock())
        common_keys.use_keys({**INDEX_KEYS, **new_key})
        owner.publish_all(service.clock())
        assert owner.load().find_names(NAMES) == {LISTED, ERASED, UNLISTED}
    finally:
        common_keys.use_keys(INDEX_KEYS)


@pytest.mark.parametrize("step", [OWNERS_STEP, COPYS_STEP], ids=["owner", "copy"])
def test_the_migration_gives_each_choice_a_document(make_database, step):
    after = check_migration(make_database("activities"), step, {COLLECTION: [build_row(False)]})
    rows = {row.pop("_id"): row for row in after[COLLECTION]}
    assert not rows.pop(WHOLE_LIST_ID).keys() & {"choices", "name_digests", "erased_digests"}
    assert rows == {id_from(name): {"choice": choice} for name, choice in CHOICES.items()}
    assert after.get("bus_seen") == ([PENDING_RESEND] if step is OWNERS_STEP else None)
