"""Remind volunteers 30 days before a qualification expires, naming the next course."""

from datetime import timedelta

from services.activities.context import Context
from services.activities.domain.courses import qualifications_on, valid_passes
from services.activities.domain.records import required
from shared.contracts.activities_courses import QualificationDue
from shared.storage.outbox import outbox_entry

_NOTICE_DAYS = 30
_BATCH_SIZE = 500


def remind_of_end(*, context: Context) -> None:
    """Send one reminder per qualification, unless it has been renewed or separately attested."""
    today, now = context.today, context.clock()
    cutoff = (today + timedelta(days=_NOTICE_DAYS)).isoformat()
    for person in context.store.learners.list_expiring(today.isoformat(), cutoff, _BATCH_SIZE):
        for entry in valid_passes(person):
            name = entry["qualification"]
            expires_soon = entry["until"] and today.isoformat() <= entry["until"] <= cutoff
            if not (name and expires_soon) or entry.get("reminded"):
                continue
            renewed = name in qualifications_on(person, today + timedelta(days=_NOTICE_DAYS + 1))
            next_course = context.store.learners.next_course(name, now)
            data = {
                "volunteer_id": person["_id"],
                "qualification": name,
                "until": entry["until"],
                "next_course": next_course and next_course["title"],
                "next_date": next_course
                and required(next_course["starts_at"]).astimezone(context.zone).date().isoformat(),
            }
            event = outbox_entry(QualificationDue, person["_id"], data, at=now)
            context.store.learners.mark_reminded(person["_id"], entry, [] if renewed else [event])
