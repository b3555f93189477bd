"""Tell people 30 days before a qualification of theirs ends, and where the next course is."""

from datetime import timedelta

from services.activities.context import Context
from services.activities.domain.courses import valid_passes
from shared.contracts.activities_courses import QualificationDue
from shared.storage.outbox import fact

_DAYS = 30
_MOST = 500


def remind_of_end(*, context: Context) -> None:
    """Once for each; who has it anew by now, or by a paper of hers, is told nothing."""
    today, now = context.today, context.clock()
    last = (today + timedelta(days=_DAYS)).isoformat()
    for person in context.store.learners.ending(today.isoformat(), last, _MOST):
        for entry in valid_passes(person):
            name = entry["qualification"]
            ends = entry["until"] and today.isoformat() <= entry["until"] <= last
            if not (name and ends) or entry.get("reminded"):
                continue
            same = [one for one in valid_passes(person) if one["qualification"] == name]
            renewed = any((one["until"] or "9") > last for one in same)
            renewed = renewed or name in person["qualifications"]
            following = context.store.learners.next_course(name, now)
            told = {
                "volunteer_id": person["_id"],
                "qualification": name,
                "until": entry["until"],
                "next_course": following and following["title"],
                "next_date": following
                and following["starts_at"].astimezone(context.zone).date().isoformat(),
            }
            event = fact(QualificationDue, person["_id"], told, at=now)
            context.store.learners.reminded(person["_id"], entry, [] if renewed else [event])
