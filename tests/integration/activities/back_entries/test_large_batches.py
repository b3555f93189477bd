"""An action on many people takes the round trips of one on a few, and survives a failure."""

from collections import Counter
from datetime import date, timedelta
from itertools import count, permutations
from unittest.mock import patch

import pytest
from pymongo.errors import AutoReconnect

from services.activities.core.sign_ups.store.writer import SignUpWriter
from services.hours.benefits.certificates.domain.certificate import CertificateRequest
from services.hours.benefits.certificates.operations.issuing import issue_certificates
from services.hours.oversight.corrections.operations import voiding
from shared.messaging.batch import Handler, process_events
from shared.security.auth import Identity
from tests.integration.activities.back_entries.crowd import Crowd, register
from tests.integration.activities.back_entries.town import at

FEW, MANY = 2, 12


@pytest.fixture
def ids(town):
    town.appoint(town.sun)
    return register(town, FEW + MANY)


def count_commands(crowd, steps):
    """Return the commands of each step by collection, until all services have followed it."""
    counts = []
    commands = crowd.town.county.system.writes.commands
    for step in steps:
        commands.clear()
        step(crowd)
        counts.append(commands.copy())
    return counts


def assert_no_growth(few, many, steps):
    """A job may run once more or less, but a command for each person would add ten."""
    before = count_commands(few, steps)
    after = count_commands(many, steps)
    growth = {
        (position, step.__name__, collection): extra
        for position, step in enumerate(steps)
        for collection, extra in (after[position] - before[position]).items()
        if extra >= MANY - FEW - 2
    }
    assert growth == {}


def assert_minutes(crowd, minutes):
    expected = Counter({minutes: len(crowd.ids)})
    assert crowd.count_minutes() == (expected, expected)


def earn_and_certify(crowd):
    """End the public notice, and give everybody a certificate that a reversal must supersede."""
    town = crowd.town
    town.county.wait_until(town.county.now + timedelta(days=10))
    town.county.bus.settle(all_jobs=True)
    signatories = {"responsible": "陈晓兰", "handler": "周雅静", "contact": "0575-12338"}
    town.call(f"PUT certificates/issuers/{town.county.organisations[0].id}", **signatories)
    request = CertificateRequest(date(2026, 3, 1), date(2026, 3, 31), "zh")
    for key in crowd.ids:
        holder = Identity(key, "", ())
        issue_certificates(request, by=holder, context=town.county.system.contexts["hours"])
    town.settle()


@pytest.mark.parametrize(
    ("steps", "minutes"),
    [
        ((Crowd.reverse,), 0),
        ((Crowd.shorten, Crowd.approve), 60),
        ((Crowd.void, Crowd.restore), 120),
    ],
    ids=["reversal", "correction", "voiding"],
)
def test_commands_do_not_grow_with_a_batch(town, ids, steps, minutes):
    few = Crowd(town, ids[:FEW], day=20)
    many = Crowd(town, ids[FEW:], day=22)

    assert_no_growth(few, many, (Crowd.submit, Crowd.approve, *steps))

    assert_minutes(many, minutes)
    town.verify()


@pytest.mark.parametrize("kind", ["known", "new"])
def test_commands_do_not_grow_with_written_names(town, ids, kind):
    people = town.county.db.activities["people"]

    def write_line(volunteer_id):
        name = people.find_one(volunteer_id)["name"]
        if kind == "known":
            return {"person": name}
        return {"person": f"欧阳{name[1:]} 139{ids.index(volunteer_id):08}", "new": True}

    few = Crowd(town, ids[:FEW], day=20)
    many = Crowd(town, ids[FEW:], day=22)
    lines = {key: write_line(key) for key in ids}

    def submit_names(crowd):
        town.submit(*(lines[key] | {"shift_id": crowd.shift_id} for key in crowd.ids))

    assert_no_growth(few, many, (submit_names,))

    statements = town.county.db.activities["attendance_marks"]
    named_ids = set(statements.distinct("volunteer_id", {"shift_id": many.shift_id}))
    assert len(named_ids) == people.count_documents({"_id": {"$in": [*named_ids]}}) == MANY
    assert named_ids.isdisjoint(ids) if kind == "new" else named_ids == {*many.ids}


def test_commands_do_not_grow_with_corrected_check_ins(town, ids):
    few = Crowd(town, ids[:FEW], day=1, is_scanned=True)
    many = Crowd(town, ids[FEW:], day=2, is_scanned=True)

    assert_no_growth(few, many, (Crowd.shorten, Crowd.approve, Crowd.void, Crowd.restore))

    assert_minutes(many, 60)
    town.verify()


def test_commands_do_not_grow_with_reclaimed_time_credits_and_certificates(town, ids):
    few = Crowd(town, ids[:FEW], day=20)
    many = Crowd(town, ids[FEW:], day=22)
    for crowd in (few, many):
        crowd.submit()
        crowd.approve()
        earn_and_certify(crowd)
    hours = town.county.db.hours
    wallets = {"_id": {"$in": [f"volunteer:{key}" for key in ids]}}
    assert [row["minutes"] for row in hours["purses"].find(wallets)] == [120] * len(ids)

    assert_no_growth(few, many, (Crowd.reverse,))

    assert [row["minutes"] for row in hours["purses"].find(wallets)] == [0] * len(ids)
    assert len(town.messages("certificate_superseded")) == len(ids)
    town.verify()


@pytest.mark.parametrize(
    ("steps", "minutes"), [((Crowd.void,), 0), ((Crowd.void, Crowd.restore), 120)]
)
def test_a_voiding_that_fails_between_its_transactions_is_finished_once(town, ids, steps, minutes):
    crowd = Crowd(town, ids, day=20)
    crowd.submit()
    crowd.approve()
    *earlier, last = steps
    for step in earlier:
        step(crowd)
    update = voiding._update_back_entries
    calls = count()
    halfway = []

    def fail_second(*arguments):
        update(*arguments)
        if next(calls) == 1:
            halfway.append(crowd.count_minutes()[0])
            raise OSError

    with patch.multiple(voiding, BATCH_SIZE=5, _update_back_entries=fail_second):
        last(crowd)

    assert halfway == [{minutes: 5, 120 - minutes: len(ids) - 5}]
    assert_minutes(crowd, minutes)
    journals = town.county.db.hours["journals"].count_documents({"shift_id": crowd.shift_id})
    assert journals == (1 + len(steps)) * len(ids)
    town.verify()


def test_a_corrected_entry_stays_on_the_roster_in_any_order_of_events(town):
    town.appoint(town.sun)
    county = town.county
    crowd = Crowd(town, [town.lan.id], day=20)
    crowd.submit()
    crowd.approve()
    crowd.shorten()
    name = "activities.keep_credit"
    handler = county.system.handlers[name]
    with patch.dict(county.system.handlers, {name: Handler(lambda _: None)}):
        crowd.approve()
    types = ("hours.hours_credited", "hours.hours_corrected")
    events = [event for event in county.bus.published if event["type"] in types]
    sign_ups = county.db.activities["sign_ups"]
    before = sign_ups.find_one({"shift_id": crowd.shift_id})

    for order in permutations(events[-3:]):  # her first credit, its reversal and its successor
        sign_ups.replace_one({"_id": before["_id"]}, before)
        for event in order * 2:
            process_events(name, handler, [event])

        row = sign_ups.find_one(before["_id"])
        assert (row["status"], row["revision"]) == ("accepted", before["revision"])
        assert [
            (item["journal_id"][-3:], item["credited"], item["void"], item["check_out_at"])
            for item in row["intervals"]
        ] == [("001", 0, True, at(20, 11)), ("000", 60, False, at(20, 10))]
    town.verify()


def test_credits_that_reach_half_of_the_roster_are_finished_once(town, ids):
    crowd = Crowd(town, ids, day=20)
    crowd.submit()
    write = SignUpWriter.write
    failures = [AutoReconnect()]

    def write_half(writer, writes, session=None):
        if failures and len(writes) == len(ids):
            write(writer, writes[: len(ids) // 2], session)
            raise failures.pop()
        return write(writer, writes, session)

    with patch.object(SignUpWriter, "write", write_half):
        crowd.approve()

    assert not failures
    assert_minutes(crowd, 120)
    changed = [
        event["data"]["volunteer_id"]
        for event in town.county.bus.published
        if event["type"] == "activities.sign_up_changed"
        and event["data"]["shift_id"] == crowd.shift_id
    ]
    assert sorted(changed) == sorted(ids)
    town.verify()
