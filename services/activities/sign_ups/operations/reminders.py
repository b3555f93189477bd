"""Send accepted volunteers a reminder with the location, what to bring and when to cancel by."""

from services.activities.context import Context
from services.activities.programme.domain.records import required
from services.activities.sign_ups.domain.records import SignUpChanges
from services.activities.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.sign_ups.operations.waitlist import placement_notice
from services.activities.sign_ups.store.changes import Change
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
            if row["start"] <= now or (row.get("bound_at") or row["signed_up_at"]) > required(
                row["remind_at"]
            ):
                changes.append(Change(row, fields, now))
                continue
            activity = activities[row["activity_id"]]
            busy = people.get(row["volunteer_id"], {"busy": ()})["busy"]
            bring = {"bring": activity["bring"]} if activity.get("bring") else {}
            notice = placement_notice(
                SignUpReminded, {"bound_at": now, **row}, activity, context.settings, busy, **bring
            )
            changes.append(Change(row, {**fields, "reminded_for": row["start"]}, now, notice))
        saved_count = context.store.sign_ups.save_many(changes)
        sent_count += sum(bool(change.notice) for change in changes)
        if not (saved_count or outdated):
            break
    return sent_count
