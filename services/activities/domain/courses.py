"""Courses: activities with a role that gives training. Their shifts are the lessons.

Whoever has been in a share of the lessons has passed, and may have a qualification for it. Lessons
before she joined count in that share, but she is absent in none of them.
"""

from calendar import monthrange
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta, tzinfo
from operator import itemgetter
from typing import Any

from services.activities.domain.giving import TRAINING, gives

Record = Mapping[str, Any]
USUAL = {"qualification": None, "share": 80, "months": None}
"""``share``: per cent of the lessons; ``months``: so long the qualification holds, None: always.
Without a qualification they say nothing."""


def lessons(activity: Record) -> list[Record]:
    """The shifts that are held and where somebody learns, by start."""
    return [
        shift
        for shift in activity["shifts"]
        if shift["cancelled"] is None and any(gives(role) == TRAINING for role in shift["roles"])
    ]


def terms_of(activity: Record) -> dict[str, Any] | None:
    """What it asks of its learners and gives them; None: it is no course."""
    return dict(activity.get("course") or USUAL) if lessons(activity) else None


def needed(terms: Record, number: int) -> int:
    """In how many of so many lessons one must have been."""
    return -(-int(terms["share"]) * number // 100)


def further(activity: Record, shift_id: str, role: Record, now: datetime) -> list[tuple[str, str]]:
    """(shift id, role id) of the other lessons ahead in which one has the same role."""
    if gives(role) != TRAINING:
        return []
    return [
        (shift["shift_id"], same["role_id"])
        for shift in lessons(activity)
        for same in shift["roles"]
        if shift["shift_id"] != shift_id and shift["start"] > now
        if (same["name"], gives(same)) == (role["name"], TRAINING)
    ]


def ahead(activity: Record, now: datetime) -> list[str]:
    """The ids of the lessons that have not begun."""
    return [shift["shift_id"] for shift in lessons(activity) if shift["start"] > now]


def standing_in(rows: Iterable[Record], now: datetime) -> str:
    """What a learner with these rows is in the lessons ahead, or was in the last one: accepted,
    waitlisted or applied; "": she has left the course, or only dropped in."""
    signed = sorted((row for row in rows if "walk_in" not in row["marks"]), key=itemgetter("start"))
    some = [row for row in signed if row["start"] > now] or signed[-1:]
    had = {"accepted" if row["status"] == "no_show" else _had(row) for row in some}
    return next((one for one in ("accepted", "waitlisted", "applied") if one in had), "")


def open_to_newcomers(shifts: Sequence[Record], now: datetime) -> list[dict[str, Any]]:
    """Return counted shifts in which a course has only the places free in every lesson ahead."""
    free: dict[str, int] = {}
    for lesson in lessons({"shifts": shifts}):
        for role in lesson["roles"]:
            if lesson["start"] > now and gives(role) == TRAINING:
                free[role["name"]] = min(role["free"], free.get(role["name"], role["free"]))

    def offered(role: Record) -> Record:
        is_course = gives(role) == TRAINING and role["name"] in free
        return {**role, "free": free[role["name"]]} if is_course else role

    return [{**shift, "roles": [*map(offered, shift["roles"])]} for shift in shifts]


def places_held(rows: Iterable[Record]) -> int:
    """Count a learner's places in the course, past and future. Dropping in gives none."""
    return sum(
        row["status"] in ("accepted", "no_show") and "walk_in" not in row["marks"] for row in rows
    )


def _had(row: Record) -> str:
    """What she has, or had until the lesson was called off."""
    called_off = row["status"] == "cancelled" and row.get("ended")
    return str(called_off["was"] if called_off else row["status"])


def added(activity: Record, rows: Collection[Record], now: datetime) -> list[tuple[Record, Record]]:
    """The lessons ahead, each with its role, that were not there when a learner with these rows
    signed up for all; none where she is in the course no more."""
    if not standing_in(rows, now):
        return []
    known, names = {row["shift_id"] for row in rows}, {row["role"] for row in rows}
    return [
        (shift, role)
        for shift in lessons(activity)
        if shift["start"] > now and shift["shift_id"] not in known
        for role in shift["roles"]
        if role["name"] in names and gives(role) == TRAINING
    ]


def told_of(rows: Iterable[Record], *, apart: bool = False) -> dict[str, int]:
    """Of how many lessons the message about each of these rows speaks, by its id. A learner is told
    once for a course, with the first of them; 0: another row's message speaks of it. ``apart``:
    once for each status, as she may have a place in some lessons and wait for others."""
    found: dict[str, int] = {}
    first: dict[tuple[str, str, str], str] = {}
    for row in rows:
        what = row["activity_id"] if gives(row) == TRAINING else row["_id"]
        key = (row["volunteer_id"], what, row["status"] if apart else "")
        first.setdefault(key, row["_id"])
        found[row["_id"]] = 0
        found[first[key]] += 1
    return found


def length_in(lesson: Record, row: Record) -> int:
    """Minutes of the lesson in which she was there."""
    inside = (
        (max(one["check_in_at"], lesson["start"]), min(one["check_out_at"], lesson["end"]))
        for one in row["intervals"]
        if not one["void"]
    )
    return sum(int((left - came).total_seconds() // 60) for came, left in inside if left > came)


def attended(lesson: Record, row: Record, least: int) -> bool:
    """Whether she was there for ``least`` per cent of the lesson."""
    whole = (lesson["end"] - lesson["start"]).total_seconds() / 60
    return bool(length_in(lesson, row) * 100 >= least * whole)


def standing(lesson: Record, row: Record, now: datetime, grace: timedelta) -> str:
    """How the attendance sheet has it: present, late, early, excused, absent; "" where nothing can
    be said yet. Who gave her place back has excused herself."""
    if row["status"] == "withdrawn":
        return "excused"
    came = [one for one in row["intervals"] if not one["void"]]
    if not came:
        over = row["status"] in ("accepted", "no_show") and lesson["end"] <= now
        return "present" if row["open"] else "absent" if over else ""
    if min(one["check_in_at"] for one in came) > lesson["start"] + grace:
        return "late"
    left = max(one["check_out_at"] for one in came)
    return "early" if left < lesson["end"] - grace and not row["open"] else "present"


def missed(row: Record, now: datetime) -> bool:
    """Whether a lesson is over in which she had a place and nobody saw her."""
    learns, came = gives(row) == TRAINING, any(not one["void"] for one in row["intervals"])
    over = row["end"] <= now and row["status"] in ("accepted", "no_show")
    return learns and over and not came and not row["open"]


def outcome(
    activity: Record, rows: Iterable[Record], least: int, zone: tzinfo
) -> dict[str, Any] | None:
    """What a learner with these ``rows`` has of it: {title, qualification, date, until, lessons,
    attended, minutes, void}; ``void``: she has not passed. Days are local. None: it is no course.
    """
    terms, held = terms_of(activity), lessons(activity)
    if terms is None:
        return None
    known = {row["shift_id"]: row for row in rows}
    taken = [(one, known[one["shift_id"]]) for one in held if one["shift_id"] in known]
    been = sum(attended(lesson, row, least) for lesson, row in taken)
    day = max(one["end"] for one in held).astimezone(zone).date()
    ends = terms["qualification"] and terms["months"]
    return {
        "title": activity["title"],
        "qualification": terms["qualification"],
        "date": day.isoformat(),
        "until": later(day, terms["months"]).isoformat() if ends else None,
        "lessons": len(held),
        "attended": been,
        "minutes": sum(length_in(lesson, row) for lesson, row in taken),
        "void": been < needed(terms, len(held)) or activity["status"] == "cancelled",
    }


def later(day: date, months: int) -> date:
    """The same day so many months on, or the last one of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def valid_passes(person: Record) -> list[dict[str, Any]]:
    """Return the passed courses that neither a correction nor the office has taken back."""
    entries = person.get("earned", ())
    return [entry for entry in entries if not entry["void"] and not entry.get("revoked")]


def holds(person: Record, day: date) -> set[str]:
    """The qualifications of a person on that day: those attested, and those of courses."""
    earned = (one for one in valid_passes(person) if one["qualification"])
    valid = {one["qualification"] for one in earned if (one["until"] or "9") >= day.isoformat()}
    return valid | set(person["qualifications"])
