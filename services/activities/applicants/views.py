"""Find volunteers on a roster who are double-booked after a shift was rescheduled."""

from collections.abc import Sequence
from datetime import datetime

from services.activities.sign_ups.domain.roster_rows import RosterRow
from services.activities.sign_ups.domain.rules import find_clash
from services.activities.store import Store


def find_double_bookings(
    rows: Sequence[RosterRow], *, store: Store, now: datetime
) -> dict[str, str]:
    """Map the id of each double-booked sign-up to the title of the conflicting activity."""
    accepted = [row for row in rows if row["status"] == "accepted" and row["end"] > now]
    people = store.people.get_many({row["volunteer_id"] for row in accepted}) if accepted else {}
    conflicts = {
        row["sign_up_id"]: find_clash(
            people[row["volunteer_id"]]["busy"],
            {"_id": row["sign_up_id"], "start": row["start"], "end": row["end"]},
        )
        for row in accepted
        if row["volunteer_id"] in people
    }
    return {key: other["title"] for key, other in conflicts.items() if other}
