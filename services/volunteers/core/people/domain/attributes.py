"""A volunteer's qualifications, links to guardians, and credited minutes by year, month and day.

For a qualification that is attested until "2027-05", ``qualification_expiry`` holds the last valid
day, 2027-05-31, and ``expiry_periods`` holds the month as it was stated.

Anyone can register with any name and phone number, so only a coordinator links a guardian to a
child's existing profile.
"""

import re
from bisect import bisect_left
from calendar import monthrange
from collections.abc import Callable, Iterable, Sequence
from datetime import date, timedelta
from typing import Literal, NotRequired, TypedDict

from services.volunteers.core.people.domain.evidence import has_step
from services.volunteers.core.people.domain.volunteers import clean_tags
from services.volunteers.core.records.domain.types import (
    QualificationExpiry,
    ServiceTotals,
    Volunteer,
    VolunteerChanges,
)
from shared.contracts.volunteer_fields import MAX_LINKED_CHILDREN
from shared.refusal import Conflict, Forbidden, Invalid
from shared.time.births import age_of, age_range
from shared.time.dates import ADULT_AGE
from shared.time.periods import last_day

_NO_END = date.max.isoformat()


class Qualification(QualificationExpiry):
    source: Literal["attested", "course"]
    period: NotRequired[str]  # the month or year that ``until`` ends, if only that was stated


class ExpiryUnmatched(Invalid):
    zh = "无法保存“{name}”的有效期：请先添加这项资格，且每项资格只填一个有效期。"
    en = (
        "The expiry of “{name}” cannot be saved. Add the qualification first, and give it only "
        "one date."
    )


def list_qualifications(person: Volunteer) -> list[Qualification]:
    """Return the attested and earned qualifications by name, including expired ones."""
    expiry = {entry["name"]: entry["until"] for entry in person.get("qualification_expiry", ())}
    periods = {
        (entry["name"], last_day(entry["until"]).isoformat()): entry["until"]
        for entry in person.get("expiry_periods", ())
        if entry["until"]
    }
    held = [
        Qualification(name=name, until=expiry.get(name), source="attested")
        for name in person["qualifications"]
    ]
    for attested in held:
        # A stated month or year applies only while it still ends on the stored last day.
        if period := periods.get((attested["name"], attested["until"] or "")):
            attested["period"] = period
    held += [
        Qualification(name=entry["name"], until=entry["until"], source="course")
        for entry in person.get("earned", ())
    ]
    return sorted(held, key=lambda entry: entry["name"])


def stated_expiry(entry: Qualification) -> str | None:
    """Return the end of validity as precisely as it was stated."""
    return entry.get("period", entry["until"])


def attest(person: Volunteer, name: str, until: str | None) -> VolunteerChanges:
    """Return the changes that add a qualification or replace its expiry. Raises TooManyWords.

    ``until`` may be a month or year, to whose end the qualification is then valid.
    """
    expiry = [entry for entry in person.get("qualification_expiry", ()) if entry["name"] != name]
    names = [*person["qualifications"], name]
    last = until and last_day(until).isoformat()
    changes = replace_attested(person, names, [*expiry, {"name": name, "until": last}])
    periods = [entry for entry in person.get("expiry_periods", ()) if entry["name"] != name]
    if until != last:
        periods.append({"name": name, "until": until})
    if periods != person.get("expiry_periods", []):
        changes["expiry_periods"] = periods
    return changes


def note_withdrawn(person: Volunteer, changes: VolunteerChanges) -> VolunteerChanges:
    """Remember what these changes remove or shorten, so that no old list restores it unasked."""
    before = _attested_until(person)
    after = _attested_until({**person, **changes})
    # A removed qualification compares as "", before every date. The latest end ever cut is kept.
    if not (cut := {name: end for name, end in before.items() if after.get(name, "") < end}):
        return {}
    for entry in person.get("withdrawn_qualifications", ()):
        cut[entry["name"]] = max(cut.get(entry["name"], ""), entry["until"] or _NO_END)
    entries = [QualificationExpiry(name=name, until=end) for name, end in sorted(cut.items())]
    return {"withdrawn_qualifications": entries}


def was_withdrawn(person: Volunteer, name: str, until: str | None) -> bool:
    """Check whether staff removed or shortened a qualification that lasted to this day."""
    return any(
        entry["name"] == name and (until or _NO_END) <= (entry["until"] or _NO_END)
        for entry in person.get("withdrawn_qualifications", ())
    )


def _attested_until(person: Volunteer) -> dict[str, str]:
    expiry = {entry["name"]: entry["until"] for entry in person.get("qualification_expiry", ())}
    return {name: expiry.get(name) or _NO_END for name in person["qualifications"]}


def replace_attested(
    person: Volunteer, names: Sequence[str], expiry: Sequence[QualificationExpiry] | None = None
) -> VolunteerChanges:
    """Return the changes that set the attested qualifications.

    Without ``expiry``, those that remain keep their dates. Raises TooManyWords, ExpiryUnmatched.
    """
    attested = clean_tags(names, field="qualifications")
    stored = person.get("qualification_expiry")
    if expiry is None:
        expiry = [entry for entry in stored or () if entry["name"] in attested]
    dated_names = [entry["name"] for entry in expiry]
    for name in dated_names:
        if name not in attested or dated_names.count(name) > 1:
            raise ExpiryUnmatched(field="qualification_expiry", name=name)
    changes: VolunteerChanges = {"qualifications": attested}
    dated = sorted((entry for entry in expiry if entry["until"]), key=lambda entry: entry["name"])
    if dated or stored:
        changes["qualification_expiry"] = dated
    return changes


class OwnGuardianLink(Forbidden):
    zh = "不能把自己关联为孩子的监护人，请另一位妇联干部办理。"
    en = "You cannot link yourself as a child's guardian. Ask another coordinator."


class NotAChild(Conflict):
    zh = "只能为未满18周岁、状态正常的志愿者关联监护人。"
    en = "A guardian can only be linked to an active volunteer under 18."


class AgeUnconfirmed(Conflict):
    zh = "该志愿者的出生日期由成年改为未成年，须经另一位妇联干部当面确认身份后，才能关联监护人。"
    en = (
        "This volunteer's birth date was changed from an adult's. Another coordinator must confirm "
        "their identity in person before a guardian can be linked."
    )


class GuardianIneligible(Conflict):
    zh = "监护人须年满18周岁，且账号状态正常。"
    en = "A guardian must be 18 or over and have an active account."


class AdulthoodUnknown(Conflict):
    zh = "无法确定{name}是否年满18周岁，请先在其资料中补填完整的出生日期。"
    en = "It is not known whether {name} is 18 or over. Add the full date of birth to the profile."


class TooManyChildren(Conflict):
    zh = "一位监护人最多关联{limit}个孩子，请先解除不再需要的关联。"
    en = "A guardian can be linked to at most {limit} children. Remove a link first."


def is_minor(person: Volunteer, today: date) -> bool:
    return age_of(person, today).is_under(ADULT_AGE)


def check_link(child: Volunteer, guardian: Volunteer, linked_children: int, today: date) -> None:
    """Raise AdulthoodUnknown, NotAChild, AgeUnconfirmed, GuardianIneligible or TooManyChildren."""
    ages = (age_of(child, today), age_range(guardian["birth_date"], today))
    for person, age in zip((child, guardian), ages, strict=True):
        if age.youngest < ADULT_AGE <= age.oldest:
            raise AdulthoodUnknown(name=person["name"])
    if child["status"] != "active" or not is_minor(child, today):
        raise NotAChild()
    # Staff changed an adult's birth date to a minor's, and nobody else has confirmed that yet.
    if has_step(child, "age"):
        raise AgeUnconfirmed()
    if guardian["status"] != "active" or is_minor(guardian, today):
        raise GuardianIneligible()
    if linked_children >= MAX_LINKED_CHILDREN:
        raise TooManyChildren(limit=MAX_LINKED_CHILDREN)


class Overlap(TypedDict):
    """The minutes of an imported entry that the ledger leaves out, as other service has them."""

    import_id: str
    minutes: int


class Credit(TypedDict):
    """The minutes that the ledger currently credits for one attendance or imported entry."""

    _id: str  # of the attendance or imported entry
    volunteer_id: str
    journal_id: str  # a later journal sorts higher
    day: str | None  # local; an imported entry may have only a month or year, or no date
    minutes: int  # 0 once reversed
    imported: bool
    overlap: NotRequired[Overlap]


class ServiceSummary(TypedDict):
    """The fields of a volunteer that sum her credits. Empty ones are not stored."""

    service: ServiceTotals | None
    service_days: str  # minutes by date, as one text that an index can hold


def add_credits(
    totals: ServiceTotals | None, days: str, changes: Iterable[tuple[str | None, int]]
) -> ServiceSummary:
    """Add (day, minutes) pairs to a summary. Negative minutes take back an earlier credit.

    >>> summary = add_credits(None, "", [("2026-05-20", 90), ("2025", 600), (None, 30)])
    >>> summary["service_days"]
    '2025 600,2026-05-20 90'
    >>> add_credits(summary["service"], summary["service_days"], [("2026-05-20", -90)])["service"]
    {'minutes': 630, 'last': '2025', 'periods': {'2025': 600}}
    """
    total = totals["minutes"] if totals else 0
    periods = dict(totals["periods"]) if totals else {}
    entries = days.split(",") if days else []
    for day, minutes in changes:
        total += minutes
        if day and minutes:
            _add_to_day(entries, day, minutes)
            # Add to the year and the month. For a date that is only a year, the two keys are one.
            for period in {day[:4], day[:7]}:
                if amount := periods.pop(period, 0) + minutes:
                    periods[period] = amount
    service: ServiceTotals = {
        "minutes": total,
        "last": entries[-1].partition(" ")[0] if entries else None,
        "periods": dict(sorted(periods.items())),
    }
    return {"service": service if total else None, "service_days": ",".join(entries)}


def _add_to_day(entries: list[str], day: str, minutes: int) -> None:
    """Change one of the sorted entries such as "2026-05-20 90", and remove it if it becomes 0."""
    prefix = f"{day} "
    index = bisect_left(entries, prefix)
    if index < len(entries) and entries[index].startswith(prefix):
        minutes += int(entries.pop(index).removeprefix(prefix))
    if minutes:
        entries.insert(index, f"{prefix}{minutes}")


def list_dated_minutes(person: Volunteer) -> list[tuple[str, int]]:
    """Return her minutes by day, month or year. The date of undated ones is ""."""
    entries = filter(None, person.get("service_days", "").split(","))
    dated = [(day, int(minutes)) for day, minutes in map(str.split, entries)]
    total = person["service"]["minutes"] if "service" in person else 0
    return [*dated, ("", total - sum(minutes for _, minutes in dated))]


def range_total(first: date, last: date) -> Callable[[str], int]:
    """Return a function that sums the encoded days, months and years wholly in the range."""
    start = lower_bound(first.isoformat())
    end = (last + timedelta(days=1)).isoformat()
    # The year and month of the day after the range sort before it, but are not wholly inside.
    unfinished = (end[:4], end[:7])

    def total(days: str) -> int:
        entries = days.split(",")
        result = 0
        for entry in entries[bisect_left(entries, start) : bisect_left(entries, end)]:
            day, _, minutes = entry.partition(" ")
            if day not in unfinished:
                result += int(minutes)
        return result

    return total


def lower_bound(day: str) -> str:
    """Shorten 2025-01-01 to 2025, so that a range includes hours dated only by year or month."""
    return re.sub(r"(-01)+$", "", day)


def period_key(first: date, last: date) -> str | None:
    """Return the key in ``periods`` if the range is exactly one calendar year or month."""
    if (first, last) == (date(first.year, 1, 1), date(first.year, 12, 31)):
        return f"{first:%Y}"
    month_end = first.replace(day=monthrange(first.year, first.month)[1])
    return f"{first:%Y-%m}" if first.day == 1 and last == month_end else None
