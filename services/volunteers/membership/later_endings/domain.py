"""Find what a person lost between two backups. Nothing here grants a role."""

from typing import Final, TypedDict, cast

from services.volunteers.core.records.domain.types import (
    RoleChange,
    StatusChange,
    Volunteer,
    VolunteerChanges,
)

_SECRETS: Final = ("password_hash", "second_factor")
_CONTACTS: Final = ("phone", "email")
_EVIDENCE: Final = (
    *("provisional_by", "unconfirmed", "check_number", "had_own_password", "set_aside"),
    *("has_confirmed_password", "phone_proved_at", "reached_by"),
)
"""These say what a password or number proves, so they never travel apart from it."""


class Erasure(TypedDict):
    by: str
    received: str


class LaterEnding(TypedDict):
    volunteer_id: str
    sign_in: VolunteerChanges  # her later ways of signing in
    removed_roles: list[RoleChange]
    removed_guardian_ids: list[str]
    lost_team_ids: list[str]  # the teams that she no longer leads
    standing: StatusChange | None  # a suspension, or her leaving
    erasure: Erasure | None


def find_ending(
    restored: Volunteer, later: Volunteer, erasure: Erasure | None, lost_team_ids: list[str]
) -> LaterEnding | None:
    """Return what the restored record has and the later one has lost, if anything."""
    if restored.get("closed") == "erased":
        return None
    # A merge or the undo of an import also closes a record, but the restore takes those back.
    is_replaced = bool(later.get("merged_into") or later.get("closed"))
    has_left = later["status"] not in ("active", restored["status"]) and not is_replaced
    guardian_ids = _list_guardian_ids(restored) - _list_guardian_ids(later)
    ending = LaterEnding(
        volunteer_id=restored["_id"],
        sign_in=_find_sign_in(restored, later, is_replaced=is_replaced),
        removed_roles=_find_removed_roles(restored, later),
        removed_guardian_ids=[] if is_replaced else sorted(guardian_ids),
        lost_team_ids=[] if is_replaced else lost_team_ids,
        standing=later["standings"][-1] if has_left else None,
        erasure=erasure,
    )
    has_ended = any(value for name, value in ending.items() if name != "volunteer_id")
    return ending if has_ended else None


def _find_sign_in(restored: Volunteer, later: Volunteer, *, is_replaced: bool) -> VolunteerChanges:
    if is_replaced:
        has_lost_password = restored["password_hash"] and not later["password_hash"]
        return {"password_hash": None, "had_own_password": True} if has_lost_password else {}
    differences = {
        name: later[name]
        for name in (*_SECRETS, *_CONTACTS, *_EVIDENCE)
        if name in later and later.get(name) != restored.get(name)
    }
    has_lost_contact = any(name in differences and restored.get(name) for name in _CONTACTS)
    if not (has_lost_contact or differences.keys() & set(_SECRETS)):
        return {}
    return cast(VolunteerChanges, differences)


def _find_removed_roles(restored: Volunteer, later: Volunteer) -> list[RoleChange]:
    """Return the removals of those restored roles that she did not get back."""
    held = {(grant["role"], grant["organisation_id"]) for grant in restored["grants"]}
    kept = {(grant["role"], grant["organisation_id"]) for grant in later["grants"]}
    earlier_steps = restored.get("role_history", [])
    return [
        step
        for step in later.get("role_history", [])
        if step["step"] == "taken"
        and step not in earlier_steps
        and (step["role"], step["organisation_id"]) in held - kept
    ]


def _list_guardian_ids(person: Volunteer) -> set[str]:
    return {link["guardian_id"] for link in person.get("guardian_links", ())}
