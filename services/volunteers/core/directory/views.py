"""Turn the directory's query parameters into a search, and its sent messages into copies."""

import unicodedata
from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, time
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import final_successor
from services.volunteers.core.people.domain.known import KNOWN_PEOPLE
from services.volunteers.core.people.domain.search import (
    FreeFilter,
    QualificationFilter,
    RangeReversed,
    Search,
    StarRequirement,
    resolve_period,
)
from services.volunteers.core.people.views import list_with_closed_powers
from services.volunteers.core.records.domain.formats import is_volunteer_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.star_ratings.views import list_requirements
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.office.group_messages import CopiedMessage
from shared.pages.example_texts import stored_phrases
from shared.parsing.cells import split_list
from shared.parsing.personal_numbers import to_digits
from shared.parsing.text import clean_code
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.text_filter import TextFilter
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.time.dates import add_months

_MIN_PHONE_DIGITS = 3
_MAX_PHONE_DIGITS = 15
_VERBATIM_FILTERS = (
    "q",
    "phone_tail",
    "number",
    "status",
    "team_id",
    "unverified",
    "incomplete",
    "provisional",
    "sort",
    "cursor",
    "limit",
    "volunteer_ids",
    "available",
    "last_service_from",
    "last_service_before",
)
# The fields of a profile that decide whether a copied message may name her.
_NAMING_FIELDS = (
    *("birth_date", "stated_age", "adult", "merged_ids", "service.minutes"),
    *("created_by", "imported", "from_list", "grants"),
)
_RANGES = (
    ("min_age", "max_age"),
    ("min_hours", "max_hours"),
    ("period_from", "period_to"),
    ("last_service_from", "last_service_before"),
)


class FreeDayInvalid(Invalid):
    zh = "查找哪天有空，请选择今天或以后的日期。"
    en = "To see who is free, choose today or a later date."


def parse_search_term(text: str) -> dict[str, str]:
    """Interpret search text as a volunteer number, a phone suffix, or a name or pinyin."""
    normalised = unicodedata.normalize("NFKC", text).strip()
    digits = clean_code(normalised).removeprefix("+86")
    if is_volunteer_number(digits):
        return {"number": digits}
    if (
        digits.isascii()
        and digits.isdigit()
        and _MIN_PHONE_DIGITS <= len(digits) <= _MAX_PHONE_DIGITS
    ):
        return {"phone_tail": digits}
    return {"q": normalised}


def build_search(args: Mapping[str, Any], actor: Identity, context: Context) -> Search:
    """Resolve validated query parameters against today's date and the caller's scope.

    A merged organisation stands for its successor, which has its members.
    Raises FreeDayInvalid, RangeReversed, PeriodUnclear, UnknownOrganisation.
    """
    given = {name: value for name, value in args.items() if value is not None}
    for low, high in _RANGES:
        if low in given and high in given and given[high] < given[low]:
            raise RangeReversed(field=high)
    today = context.today
    filters = {name: given[name] for name in _VERBATIM_FILTERS if name in given}
    # Somebody who is wanted for a later day must still be qualified on that day.
    qualified_on = date.fromisoformat(given["free_on"]) if "free_on" in given else today
    if given.keys() & {"free_on", "free_part"}:
        filters["free"] = _build_free_filter(given.get("free_on"), given.get("free_part"), context)
        filters.setdefault("status", "active")
    if "organisation_id" in given:
        organisation = final_successor(given["organisation_id"], context.store.organisations.get)
        filters["organisation_path"] = organisation["path"]
    if "qualification" in given or "validity" in given:
        name = given.get("qualification")
        validity = given.get("validity", "valid")
        filters["qualification"] = QualificationFilter(name, validity, qualified_on)
    if "min_age" in given:
        filters["born_until"] = add_months(today, -12 * given["min_age"])
    if "max_age" in given:
        filters["born_after"] = add_months(today, -12 * (given["max_age"] + 1))
    if "inactive_months" in given:
        cutoff = add_months(today, -given["inactive_months"])
        filters["inactive_since"] = datetime.combine(cutoff, time.min, context.zone)
    filters |= _build_star_filters(given.get("star"), context)
    if given.get("provisional"):
        paths = actor.paths("coordinator")
        filters["closed_power_ids"] = list_with_closed_powers(paths, context.store)
    dates = given.get("period_from"), given.get("period_to")
    return Search(
        paths=actor.paths("coordinator"),
        skills=split_list(given.get("skill", "")),
        abilities_on=qualified_on,
        ability_names=stored_phrases(given.get("q", "")),
        period=resolve_period(given.get("period"), *dates, today),
        # The schema has already converted ``min_hours`` and ``max_hours`` to minutes.
        min_minutes=max(given.get("min_hours", 0), 1 if given.get("served") else 0),
        max_minutes=0 if given.get("served") is False else given.get("max_hours"),
        **filters,
    )


def _build_star_filters(star: str | None, context: Context) -> dict[str, list[StarRequirement]]:
    """Return the search's fields for a rating: exactly two stars means two, but not three."""
    if star is None:
        return {}
    if star == "any":
        return {"with_star": list_requirements(1, context)}
    return {
        "with_star": list_requirements(int(star), context),
        "without_star": list_requirements(int(star) + 1, context),
    }


def _build_free_filter(day: str | None, part: str | None, context: Context) -> FreeFilter:
    if day is None or day < str(context.today):
        raise FreeDayInvalid(field="free_on")
    weekday = list(WEEKDAYS)[date.fromisoformat(day).weekday()]
    slot = f"{weekday}_{part}" if part else weekday
    return FreeFilter(slot, context.store.busy_days.find_busy_ids(day, part))


def list_copied_messages(sender: Identity, context: Context) -> list[CopiedMessage]:
    """Return the sender's latest messages with their copies for WeChat."""
    messages = context.store.office_messages.list_sent_by(sender.volunteer_id)
    if not messages:
        return []
    typed = [f"{message['title']}\n{message['text']}" for message in messages]
    censor = _build_filter(typed, (), sender, context).censor
    return list(map(CopiedMessage, messages, typed, map(censor.clean, typed)))


def clean_message(
    texts: Sequence[str], recipient_ids: Collection[str], sender: Identity, context: Context
) -> list[str]:
    """Return a new message's title and text as its recipients read them."""
    return list(map(_build_filter(texts, recipient_ids, sender, context).for_participants, texts))


def _build_filter(
    texts: Sequence[str], new_recipient_ids: Collection[str], sender: Identity, context: Context
) -> TextFilter:
    """Hide the recipients who may not be named, everyone who is left off, and known minors."""
    store = context.store
    today = context.today
    named = _list_named_people(texts, sender, context)
    left_off = store.left_off_names.load()
    unnameable = [person for person in named if not may_be_named(person, left_off.ids, today)]
    profile_ids = {key for person in unnameable for key in merged_profile_ids(person)}
    recipient_ids = store.accesses.find_messaged(sender.volunteer_id, profile_ids)
    recipient_ids |= {*new_recipient_ids}
    hidden = {person["name"] for person in unnameable if recipient_ids & merged_profile_ids(person)}
    hidden |= KNOWN_PEOPLE.find_minors_names(named, today)
    hidden |= {person["name"] for person in named if is_left_off(person, left_off.ids)}
    protected = [person for person in named if person["name"] in hidden]
    protected += store.people.find_many(left_off.ids, "name", "phone") if left_off.ids else []
    hidden |= {person["name"] for person in protected} | left_off.find_in_activity_texts(texts)
    phones = to_digits(person.get("phone") for person in protected) | left_off.find_phones(texts)
    return TextFilter(KNOWN_PEOPLE.build_censor(hidden, named), phones)


def _list_named_people(texts: Sequence[str], sender: Identity, context: Context) -> list[Volunteer]:
    """Return the people in the texts. A merged duplicate is the kept profile under its own name."""
    store = context.store
    named = store.people.list_named_in(texts, sender.paths("coordinator"))
    kept_ids = {key for person in named if (key := person.get("merged_into"))}
    kept = {person["_id"]: person for person in store.people.find_many(kept_ids, *_NAMING_FIELDS)}
    return [
        {**kept[key], "name": person["name"]} if (key := person.get("merged_into")) else person
        for person in named
    ]
