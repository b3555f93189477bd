"""A merge is paid for once: afterwards, work for her reads none of her history again.

See test_following_merges.py for ``system``.
"""

from collections import Counter
from functools import partial

import pytest

from services.activities.core.profile_changes.operations import merges as sign_up_merges
from services.activities.core.profile_changes.operations.replication import follow_remaining_merges
from shared.messaging.batch import process_events
from tests.support.database_commands import count_examined_by_collection

HISTORY = 5
HISTORIES = {"activities": "sign_ups", "hours": "journals", "registers": "lines"}


def count_history_reads(system, work):
    """Return how many documents of each service's largest collection ``work`` examines."""
    counts = Counter()

    def measure(service, inner):
        examined = count_examined_by_collection(system.db.of(service), inner)
        counts[service] = examined[HISTORIES[service]]

    def work_and_deliver():
        work()
        system.deliver()

    measured = work_and_deliver
    for service in HISTORIES:
        measured = partial(measure, service, measured)
    measured()
    return counts


def submit_back_entry(system, shift_id, person):
    """Submit a line for the whole shift, and return the function that approves it."""
    line = {"shift_id": shift_id, "volunteer_id": person}
    body = {"lines": [line], "reason": "按纸质签到表补录"}
    batch_id = system.call("activities", "POST /attendances/batches", "organiser", **body)[
        "batch_id"
    ]
    system.deliver()
    path = f"/back-entries/batches/{batch_id}"
    proof = system.call("hours", f"GET {path}")["proof_sha256"]
    return partial(system.call, "hours", f"POST {path}/approve", proof_sha256=proof)


def test_later_work_reads_as_little_for_a_merged_or_separated_woman_as_for_any(system):
    old, kept, plain, helper = system.register(4)
    for _ in range(HISTORY):
        system.serve((old, 0, 1), (plain, 0, 1))
    system.deliver()

    def measure(person):
        system.clock.advance(days=5)  # beyond the days that a new credit is compared with
        attendance = count_history_reads(system, lambda: system.serve((person, 0, 1)))
        system.clock.advance(days=5)
        shift_id = system.serve((helper, 0, 1))
        system.deliver()
        back_entry = count_history_reads(
            system, lambda: submit_back_entry(system, shift_id, person)()
        )
        language = "en" if system.db.hours["people"].find_one(person)["language"] != "en" else "zh"
        edit = partial(system.call, "volunteers", "PATCH /volunteers/me", person, language=language)
        return attendance, back_entry, count_history_reads(system, edit)

    def check(person):
        for hers, usual in zip(measure(person), measure(plain), strict=True):
            assert max((hers - usual).values(), default=0) < HISTORY, (hers, usual)

    system.merge(old, kept)
    system.deliver()
    check(kept)
    system.undo(old)
    system.deliver()
    check(old)
    assert system.minutes(old, kept) == [HISTORY * 60 + 300, 300]


def test_a_back_entry_that_reaches_the_roster_after_the_merge_moves_to_the_survivor(system):
    old, kept, helper = system.register(3)
    shift_id = system.serve((helper, 0, 1))
    system.deliver()
    submit_back_entry(system, shift_id, old)()
    late, system.queue = system.publish(), []
    system.merge(old, kept)
    system.deliver()
    system.queue += late
    system.deliver()
    assert [bool(system.sign_up(shift_id, key)) for key in (old, kept)] == [False, True]
    assert system.minutes(old, kept) == [0, 240]


def test_a_moved_back_entry_does_not_leave_the_roster_between_its_two_journals(system):
    old, kept, helper = system.register(3)
    shift_id = system.serve((helper, 0, 1))
    system.deliver()
    submit_back_entry(system, shift_id, old)()
    system.deliver()
    system.merge(old, kept)
    for _ in range(2):  # the profiles' events, then the journals'
        batches, system.queue = system.publish(), []
        for name, events in batches:
            for event in events:
                process_events(name, system.handlers[name], [event])
                row = system.sign_up(shift_id, kept) or system.sign_up(shift_id, old)
                assert row["status"] == "accepted"
    assert system.sign_up(shift_id, kept)["intervals"][0]["journal_id"].endswith("-002")


def test_sign_ups_that_a_killed_worker_left_behind_move_on_redelivery(system, monkeypatch):
    old, kept = system.register(2)
    shift_ids = [system.serve((old, 0, 1)) for _ in range(3)]
    system.deliver()
    system.merge(old, kept)
    move, calls = sign_up_merges.move_sign_ups, []

    def die_in_second_transaction(*args):
        calls.append(move(*args))
        if len(calls) == 2:
            raise SystemExit

    monkeypatch.setattr(sign_up_merges, "_PAST_SHIFTS_AT_ONCE", 2)
    monkeypatch.setattr(sign_up_merges, "move_sign_ups", die_in_second_transaction)
    unacknowledged = list(system.publish())
    with pytest.raises(SystemExit):
        system.deliver()
    assert sum(bool(system.sign_up(key, kept)) for key in shift_ids) == 2
    system.queue += unacknowledged
    system.deliver()
    assert all(system.sign_up(key, kept) and not system.sign_up(key, old) for key in shift_ids)
    assert system.minutes(old, kept) == [0, 180]


def deliver_without_the_handler_of_merges(system):
    while batches := system.publish():
        system.queue = []
        for name, events in batches:
            if name != "activities.follow_merge":
                process_events(name, system.handlers[name], events)


def test_a_newcomer_signs_up_before_a_merge_has_moved_and_the_job_finishes_it(system):
    old, kept = system.register(2)
    past_id = system.serve((old, 0, 1))
    coming_id = system.shift()
    system.call("activities", f"POST /shifts/{coming_id}/sign-ups", old)
    system.deliver()
    system.merge(old, kept)
    newcomer = system.volunteers.register().json["volunteer_id"]
    deliver_without_the_handler_of_merges(system)
    system.call("activities", f"POST /shifts/{coming_id}/sign-ups", newcomer)
    assert system.sign_up(past_id, old)
    assert system.sign_up(coming_id, old)["status"] == "accepted"

    context = system.contexts["activities"]
    follow_remaining_merges(context=context)
    system.deliver()
    for shift_id in (past_id, coming_id):
        assert system.sign_up(shift_id, kept)["status"] == "accepted"
        assert not system.sign_up(shift_id, old)
    assert system.minutes(old, kept) == [0, 60]
    assert context.store.merges.list_unfollowed() == []
