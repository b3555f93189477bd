"""Build the state of a volunteer that events publish to the other services.

shared/contracts/volunteers.py describes each field.
"""

from datetime import UTC, datetime
from typing import Any, Final

from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.domain.known import is_own_choice
from services.volunteers.core.people.domain.volunteers import is_from_staff, is_listed, is_unclaimed
from services.volunteers.core.records.domain.types import (
    RoleChange,
    Volunteer,
)
from shared.contracts.volunteer_background import get_background
from shared.contracts.volunteer_fields import MERGE_FIELDS, ON_ROSTER
from shared.fields import field_values
from shared.people.team_periods import list_periods

# Core profile fields published to other services.
_PUBLISHED_FIELDS: Final = (
    "number",
    "name",
    "pinyin",
    "sex",
    "birth_date",
    "phone",
    "email",
    "wants_email",
    "language",
    "status",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "qualifications",
    "revision",
)
# Fields that are published only if the record has them.
_OPTIONAL_FIELDS = (
    *MERGE_FIELDS,
    "registered_on",
    "undone",
    "stated_age",
    "claimant_ids",
    "moved_preferences",
)


def event_payload(person: Volunteer) -> dict[str, Any]:
    """Build the payload of the volunteer_registered and volunteer_changed events."""
    payload: dict[str, Any] = {
        "volunteer_id": person["_id"],
        **{key: person[key] for key in _PUBLISHED_FIELDS},
        **field_values(ON_ROSTER, person),
        "qualification_expiry": person.get("qualification_expiry", []),
        "roles": [
            {"role": grant["role"], "organisation_id": grant["organisation_id"]}
            for grant in person["grants"]
        ],
        "availability": person.get("availability", []),
        "background": get_background(person),
        "accepts_invitations": person.get("accepts_invitations", True),
        "identified": not person.get("by_name_only"),
        **{key: person.get(key) for key in _OPTIONAL_FIELDS if key in person},
        **past_payload(person),
        **_guardians_payload(person),
        **_number_payload(person),
    }
    if "team_periods" in person:
        payload["team_periods"] = [period._asdict() for period in list_periods(person)]
    if "closed" in person:
        payload["closed"] = person["closed"]
        payload["died_on"] = person.get("died_on")
    if "unconfirmed" in person:
        payload["handed_over"] = evidence.is_handed_over(person)
    if is_listed(person):
        payload["listed"] = True
    if is_from_staff(person):
        payload["unclaimed"] = is_unclaimed(person)
    if "adult" in person:
        payload["adult"] = bool(person["adult"])
    if choice := person.get("name_choice"):
        payload["name_choice"] = {
            "is_left_off": choice["is_left_off"],
            "revision": choice["revision"],
        }
        if is_own_choice(person):
            payload["name_choice"]["is_own"] = True
    return payload


def _number_payload(person: Volunteer) -> dict[str, str | None]:
    """Name the profile with which this one swapped numbers in a merge, or None once undone."""
    if "number_exchange" not in person:
        return {}
    exchange = person["number_exchange"]
    return {"number_from": exchange["with_id"] if exchange else None}


def _guardians_payload(person: Volunteer) -> dict[str, list[str]]:
    if "guardian_links" not in person and person.get("closed") != "erased":
        return {}
    return {"guardian_ids": [link["guardian_id"] for link in person.get("guardian_links", ())]}


def past_payload(person: Volunteer) -> dict[str, Any]:
    """Build the event fields about the person's past, leaving out the empty ones.

    Access to confidential cases depends on former organisations, roles and merges. Each event
    carries all of them, so that a consumer needs only the newest.
    """
    merges = person.get("merge_history", ())
    homes = [(row["organisation_id"], row["until"]) for row in person.get("former_homes", ())]
    offices = [
        (step["organisation_id"], step["at"])
        for step in person.get("role_history", ())
        if step["step"] == "taken"
    ]
    absences = [step["at"] for step in person.get("standings", ()) if step["step"] != "returned"]
    payload = {
        "former_organisations": _latest_ends([*homes, *offices]),
        "former_merges": _latest_ends(
            [(step["other_id"], step["at"]) for step in merges if step["step"] == "undone"]
        ),
        "former_account_ids": person.get("former_account_ids"),
        "ended_roles": _ended_roles(person, offices) if offices else None,
        "role_losses": _role_losses(person) if offices else None,
        "deactivated_at": _timestamp(max(absences)) if absences else None,
    }
    return {name: value for name, value in payload.items() if value}


def _timestamp(moment: datetime) -> str:
    return moment.astimezone(UTC).isoformat(timespec="milliseconds")


def _latest_ends(ends: list[tuple[str, datetime]]) -> list[dict[str, str]]:
    """Return each id once, with its latest time."""
    return [{"id": key, "until": _timestamp(at)} for key, at in dict(sorted(ends)).items()]


def _ended_roles(person: Volunteer, ends: list[tuple[str, datetime]]) -> list[dict[str, str]]:
    starts = roles.find_job_starts(person)
    return [
        row | ({"since": _timestamp(starts[row["id"]])} if row["id"] in starts else {})
        for row in _latest_ends(ends)
    ]


def _role_losses(person: Volunteer) -> list[dict[str, Any]]:
    """List the revocations of coordinator and administrator roles, with the roles that remained."""
    held: set[tuple[str, str]] = set()
    # The key is the lost role's organisation, and those in which a role remained. If the same loss
    # happens again, the later time replaces the earlier.
    losses: dict[tuple[str, tuple[str, ...]], RoleChange] = {}
    for step in roles.history(person):
        role = (step["role"], step["organisation_id"])
        if step["role"] == "organiser":
            continue
        if step["step"] == "given":
            held.add(role)
        else:
            held.discard(role)
            losses[step["organisation_id"], tuple(sorted({key for _, key in held}))] = step
    return [
        {"organisation_id": key, "remaining_ids": [*remaining], "at": _timestamp(step["at"])}
        | ({"passes_desk": True} if step.get("passes_desk") else {})
        for (key, remaining), step in losses.items()
    ]
