"""A decision on a batch writes each person's records no more often than their contents change."""

from itertools import permutations
from typing import NamedTuple
from unittest.mock import patch

import pytest

from shared.messaging.batch import Handler, process_events
from tests.integration.activities.back_entries.crowd import Crowd, register

PEOPLE = 12
CREDIT_TYPES = ("hours.hours_credited", "hours.hours_corrected")


class Writes(NamedTuple):
    """Updates and deletes that were sent, and documents that were written, for each person."""

    statements: int
    documents: int


@pytest.fixture
def crowd(town):
    town.appoint(town.sun)
    crowd = Crowd(town, register(town, PEOPLE), day=20)
    crowd.submit()
    return crowd


def count_writes(crowd, steps, service, collection):
    """Take the steps, and count the last one's writes until all services have followed it."""
    county = crowd.town.county
    listener = county.system.writes
    for step in steps:
        listener.statements.clear()
        listener.written.clear()
        step(crowd)
    key = (county.db.of(service).name, collection)
    counts = Writes(listener.statements[key] // PEOPLE, listener.written[key] // PEOPLE)
    crowd.town.verify()
    return counts


APPROVAL = (Crowd.approve,)
REVERSAL = (*APPROVAL, Crowd.reverse)
CORRECTION = (*APPROVAL, Crowd.shorten, Crowd.approve)
VOIDING = (*APPROVAL, Crowd.void)


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        (APPROVAL, Writes(statements=0, documents=1)),
        (REVERSAL, Writes(statements=1, documents=1)),
        # The shift's times and the credit. All then take the activity's revision in one statement.
        (CORRECTION, Writes(statements=2, documents=3)),
        (VOIDING, Writes(statements=2, documents=3)),
    ],
    ids=["approval", "reversal", "correction", "voiding"],
)
def test_a_sign_up_is_written_once_for_each_change(crowd, steps, expected):
    assert count_writes(crowd, steps, "activities", "sign_ups") == expected


@pytest.mark.parametrize("steps", [APPROVAL, REVERSAL], ids=["approval", "reversal"])
def test_statements_take_their_state_together(crowd, steps):
    assert count_writes(crowd, steps, "activities", "attendance_marks") == Writes(0, 1)


def test_a_replaced_back_entry_and_its_successor_are_each_written_once(crowd):
    assert count_writes(crowd, CORRECTION, "hours", "back_entries") == Writes(0, 2)


def test_emptied_service_histories_are_deleted_together(crowd):
    assert count_writes(crowd, REVERSAL, "registers", "service_histories") == Writes(0, 1)


@pytest.mark.parametrize(
    ("name", "collection", "field"),
    [
        ("volunteers.replicate_service", "people", "service.minutes"),
        ("registers.count_hours", "lines", "minutes"),
    ],
)
def test_corrected_hours_are_exchanged_in_one_write_in_any_order(town, name, collection, field):
    town.appoint(town.sun)
    county = town.county
    crowd = Crowd(town, [town.lan.id], day=20)
    crowd.submit()
    handler = county.system.handlers[name]
    with patch.dict(county.system.handlers, {name: Handler(lambda _: None)}):
        for step in CORRECTION:
            step(crowd)
    events = [event for event in county.bus.published if event["type"] in CREDIT_TYPES][-3:]
    rows = county.db.of(name.partition(".")[0])[collection]
    own = {"$or": [{"_id": town.lan.id}, {"who": town.lan.id, "for": "presence"}]}
    before = county.system.save()

    for order in permutations(events):  # her first credit, its reversal and its successor
        county.system.reset(before)
        seen = []
        for event in order * 2:
            process_events(name, handler, [event])
            found = rows.aggregate([{"$match": own}, {"$project": {"minutes": f"${field}"}}])
            seen += [row.get("minutes") for row in found]

        minutes = [*dict.fromkeys(seen[seen.index(120) :] if 120 in seen else filter(None, seen))]
        assert minutes in ([120, 60], [60])
        assert seen[-1] == 60
    town.verify()
