"""Rules for a family's people (ID numbers, ages, children) and for the times of a visit.

The main person's details are at the top level of a family's record, and those of the other people
in ``members``. A resident ID number holds the date of birth in characters 7 to 14, and the gender
in character 17 (odd for male).

``types`` lists why a family needs care. Counting someone as a child turns on stricter rules for
visitors, so an unknown age counts as a child's. ``consent`` is "self" if the main person agreed to
the record herself. ``head_was_child`` remembers that she counted as a child before an edit.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from datetime import date, datetime, timedelta
from typing import Any, TypedDict, cast

from shared.parsing.identity_numbers import check_character
from shared.refusal import Conflict, Invalid
from shared.time.births import age_range, can_be_same_birth

FAMILY_TYPES = {
    "single_parent": ("单亲", "Single parent"),
    "illness": ("重病", "Serious illness"),
    "cancer": ("两癌", "Breast or cervical cancer"),
    "disability": ("残疾", "Disability"),
    "low_income": ("低收入", "Low income"),
    "destitute": ("特困供养", "Supported in extreme poverty"),
    "left_behind_woman": ("留守妇女", "Left-behind woman"),
    "left_behind": ("留守儿童", "Left-behind child"),
    "unsupported": ("事实无人抚养儿童", "Child without parental care"),
    "child_in_need": ("困境儿童", "Child in need"),
    "orphan": ("孤儿", "Orphan"),
    "disabled_child": ("残疾儿童", "Child with a disability"),
    "ill_child": ("重病儿童", "Seriously ill child"),
    "migrant_child": ("流动儿童", "Migrant child"),
    "elderly": ("空巢老人", "Older person living alone"),
    "other": ("其他", "Other"),
}
CHILD_TYPES = frozenset(
    (
        "left_behind",
        "unsupported",
        "child_in_need",
        "orphan",
        "disabled_child",
        "ill_child",
        "migrant_child",
    )
)
ADULT_AGE = 18
CONSENT_AGE = 14

MAX_HOURS = 8
MAX_LENGTH = timedelta(hours=MAX_HOURS)
_MAX_START_CORRECTION = timedelta(hours=24)


class Person(TypedDict, total=False):
    """The person whom a family record is named after, or another member of the family."""

    name: str
    identity_number: str
    sex: str | None
    birth_date: str | None
    """A day, or only a month or year."""
    age_group: str | None
    """Whether an adult or a child, as stated for someone whose date of birth does not settle it."""
    phone: str | None


class IdentityNumberInvalid(Invalid):
    zh = "身份证号有误，请对照证件重新输入18位号码；没有身份证号可不填。"
    en = "Enter a valid ID number of 18 characters, or leave this empty."


class DiffersFromIdentityNumber(Invalid):
    zh = "所填内容与身份证号中的信息不一致，请对照证件核对。"
    en = "This does not match the ID number. Check both."


class MemberListedTwice(Invalid):
    zh = "本户已有相同姓名或身份证号的成员。"
    en = "This family already has a member with this name or ID number."


class DateNotInPast(Invalid):
    zh = "请填写{year}年至今天的日期。"
    en = "Enter a date from {year} to today."


class GuardianMustConsent(Invalid):
    zh = "为不满14周岁的儿童建档，须征得监护人同意，不能选“本人同意”。"
    en = "A guardian must consent for a child under 14."


class NotYetAdult(Invalid):
    zh = "按出生日期，此人未满18周岁。请核对出生日期和“是否成年”。"
    en = "By the date of birth, this person is under 18. Check the date and “Adult or child”."


def check_past(day: str | None, today: date, field: str, first_year: int = 2000) -> None:
    if day and not str(first_year) <= day <= today.isoformat():
        raise DateNotInPast(field=field, year=first_year)


def is_within_years(start: str, years: int, today: date) -> bool:
    """Return whether fewer than ``years`` whole years have passed since an ISO date."""
    return today.isoformat() < f"{int(start[:4]) + years:04}{start[4:]}"


def people_of(family: Mapping[str, Any]) -> Iterator[tuple[str, Person]]:
    """Yield each person with the prefix of their input names, the main person first."""
    yield "", cast("Person", family)
    for index, member in enumerate(family.get("members") or ()):
        yield f"members.{index}.", member


def children_of(family: Mapping[str, Any], today: date) -> list[Person]:
    """List the minors, and everyone whom nothing shows to be an adult."""
    main, *others = (person for _, person in people_of(family))
    children = [person for person in others if not _is_adult(person, today)]
    if _is_adult(main, today) or (not is_age_given(main) and _consents_as_adult(family, children)):
        return children
    return [main, *children]


def is_age_given(person: Mapping[str, Any]) -> bool:
    return bool(person.get("birth_date") or person.get("age_group"))


def _is_adult(person: Person, today: date) -> bool:
    by_birth = is_adult_by_birth(person.get("birth_date") or "", today)
    return person.get("age_group") == "adult" if by_birth is None else by_birth


def is_adult_by_birth(born: str, today: date) -> bool | None:
    """Return None if the date is unknown, or a month or year that leaves the answer open."""
    age = age_range(born, today)
    if not age.may_be_under(ADULT_AGE):
        return True
    return False if age.is_under(ADULT_AGE) else None


def _consents_as_adult(family: Mapping[str, Any], other_children: list[Person]) -> bool:
    """Return whether the family's main person counts as an adult by her consent.

    The main person's own consent declares an adult, unless the record suggests a child.
    """
    is_childs_record = not other_children and CHILD_TYPES.intersection(family["types"])
    suggests_child = is_childs_record or family.get("schooling") or family.get("head_was_child")
    return family["consent"] == "self" and not suggests_child


def complete_people(family: dict[str, Any], today: date) -> None:
    """Validate a family's people, and fill in birth dates and genders from their ID numbers."""
    seen: set[object] = set()
    for prefix, person in people_of(family):
        _read_identity_number(person, prefix)
        check_past(person.get("birth_date"), today, f"{prefix}birth_date", 1900)
        if is_adult_by_birth(person.get("birth_date") or "", today) is not None:
            if person.get("age_group") == "adult" and not _is_adult(person, today):
                raise NotYetAdult(field=f"{prefix}age_group")
            # The date of birth decides, and a stored "child" would become wrong as she grows up.
            person["age_group"] = None
        for name in filter(person.get, ("name", "identity_number")):
            if person.get(name) in seen:
                raise MemberListedTwice(field=prefix + name)
            seen.add(person.get(name))
    born = family.get("birth_date")
    if family["consent"] == "self" and born and age_range(born, today).may_be_under(CONSENT_AGE):
        raise GuardianMustConsent(field="consent")


def is_same_name(first: str, second: str) -> bool:
    return "".join(first.casefold().split()) == "".join(second.casefold().split())


def is_duplicate(family: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    """Look for a shared ID number, or a namesake of the main person whom nothing tells apart.

    Staff can state that ``family`` only shares a name. That leaves the other record as it is, so a
    third entry is still found.
    """
    numbers = {person.get("identity_number") for _, person in people_of(family)} - {"", None}
    for _, person in people_of(other):
        if person.get("identity_number") in numbers:
            return True
        if can_be_same_person(family, person) and not family.get("is_namesake"):
            return True
    return False


def can_be_same_person(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Check for namesakes whom neither an ID number nor a date of birth tells apart."""
    numbers = {first.get("identity_number"), second.get("identity_number")} - {"", None}
    return (
        is_same_name(first["name"], second["name"])
        and len(numbers) < 2
        and can_be_same_birth(first.get("birth_date") or "", second.get("birth_date") or "")
    )


def parse_identity_number(text: str, field: str) -> str:
    """Normalise a resident ID number. Raises IdentityNumberInvalid."""
    number = re.sub(r"[\s-]", "", unicodedata.normalize("NFKC", text)).upper().replace("×", "X")
    if not re.fullmatch("[0-9]{17}[0-9X]", number) or check_character(number[:17]) != number[17]:
        raise IdentityNumberInvalid(field=field)
    try:
        date.fromisoformat(number[6:14])
    except ValueError:
        raise IdentityNumberInvalid(field=field) from None
    return number


def _read_identity_number(person: Person, prefix: str) -> None:
    if not person.get("identity_number"):
        return
    number = parse_identity_number(person["identity_number"], f"{prefix}identity_number")
    encoded = Person(
        birth_date=date.fromisoformat(number[6:14]).isoformat(),
        sex="male" if int(number[16]) % 2 else "female",
    )
    for name, value in encoded.items():
        # An empty value agrees, and so does a partial date: 1980-05 with 1980-05-02.
        if not str(value).startswith(str(person.get(name) or "")):
            raise DiffersFromIdentityNumber(field=prefix + name)
    person.update({**encoded, "identity_number": number})


class VisitNeverEnded(Conflict):
    zh = f"这次走访开始后{MAX_HOURS}小时内未结束，暂不计时长。请通过“更正时间”填写实际时间。"
    en = (
        f"This visit was not ended within {MAX_HOURS} hours. "
        "It earns no hours until the actual times are entered under Correct times."
    )


class VisitLengthInvalid(Invalid):
    zh = f"结束时间须晚于开始时间，且相隔不超过{MAX_HOURS}小时。"
    en = f"The end must be after the start, by at most {MAX_HOURS} hours."


class VisitEndInFuture(Invalid):
    zh = "结束时间不能晚于现在。"
    en = "The end cannot be in the future."


class VisitStartTooFar(Invalid):
    zh = "开始时间与点击“开始走访”的时间相差不能超过24小时。"
    en = "The start must be within 24 hours of when the visit was started on the phone."


def whole_minute(moment: datetime) -> datetime:
    """Drop the seconds, as the ledger does."""
    return moment.replace(second=0, microsecond=0)


def is_never_ended(visit: Mapping[str, Any], now: datetime) -> bool:
    """Check for a timed visit that is still running too long after its creation (``at``)."""
    return bool(visit["status"] == "running" and now - visit["at"] > MAX_LENGTH)


def check_times(start: datetime, end: datetime, *, created_at: datetime, now: datetime) -> None:
    """Validate times that a person entered."""
    if abs(start - created_at) > _MAX_START_CORRECTION:
        raise VisitStartTooFar(field="started_at")
    if not start < end <= start + MAX_LENGTH:
        raise VisitLengthInvalid(field="ended_at")
    if end > now:
        raise VisitEndInFuture(field="ended_at")
