"""Send accepted volunteers a reminder with the location, what to bring and when to cancel by.

A job calls ``remind`` every minute. A sign-up is due from its ``remind_at``, which is cleared
whether the reminder is sent or skipped. ``reminded_for`` records the start time that the reminder
stated, so that rescheduling.py can decide whether another is needed.
"""

from services.activities.context import Context
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.records import SignUpChanges
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from services.activities.core.sign_ups.store.changes import Change
from shared.contracts.activities_sign_ups import SignUpReminded

BATCH_SIZE = 200
_MAX_BATCHES = 50  # at most 10,000 rows per run, so that the job releases its lease


def remind(*, context: Context, batch: int = BATCH_SIZE) -> int:
    """Send due reminders and return the count, skipping anyone accepted after theirs was due."""
    now = context.clock()
    sent_count = 0
    for _ in range(_MAX_BATCHES):
        rows = context.store.reminders.list_due(now, batch)
        activities = context.store.activities.get_many({row["activity_id"] for row in rows})
        # A sign-up holds copies of its activity's details. If the activity was edited since, update
        # the copies first. The next round reads those sign-ups again if they are still due.
        outdated = {
            row["activity_id"]
            for row in rows
            if row["start"] > now
            and row["activity_revision"] < activities[row["activity_id"]]["revision"]
        }
        for activity_id in outdated:  # its event is still on the way
            reschedule_sign_ups(activity_id, context=context)
        rows = [row for row in rows if row["activity_id"] not in outdated]
        people = context.store.people.get_many({row["volunteer_id"] for row in rows})
        changes = []
        for row in rows:
            fields: SignUpChanges = {"remind_at": None}
            # ``bound_at`` is when the volunteer got the place or was last notified of a change. If
            # that came after the reminder was due, she has had a more recent message.
            if row["start"] <= now or (row.get("bound_at") or row["signed_up_at"]) > required(
                row["remind_at"]
            ):
                changes.append(Change(row, fields, now))
                continue
            activity = activities[row["activity_id"]]
            # The times of her accepted shifts. A clash among them extends the cancellation deadline
            # that the reminder states.
            busy = people.get(row["volunteer_id"], {"busy": ()})["busy"]
            bring = {"bring": activity["bring"]} if activity.get("bring") else {}
            notice = placement_notice(
                SignUpReminded, {"bound_at": now, **row}, activity, context.settings, busy, **bring
            )
            changes.append(Change(row, {**fields, "reminded_for": row["start"]}, now, notice))
        # A sign-up that was changed concurrently is not saved, and its reminder is not sent in this
        # round. ``sent_count`` still includes it.
        saved_count = context.store.sign_ups.save_many(changes)
        sent_count += sum(bool(change.notice) for change in changes)
        if not (saved_count or outdated):
            break
    return sent_count
