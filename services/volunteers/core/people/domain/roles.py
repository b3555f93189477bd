"""Rules for granting and revoking roles. Each role applies to one organisation subtree."""

from collections.abc import Iterable
from datetime import UTC, date, datetime, timedelta

from services.volunteers.core.records.domain.types import (
    Role,
    RoleChange,
    RoleGrant,
    Volunteer,
    VolunteerChanges,
)
from shared.refusal import Conflict, Forbidden, Invalid
from shared.time.births import is_too_young_for_staff

ROLES = ("organiser", "coordinator", "administrator")
# The roles that the holder of each role may grant and revoke.
_GRANTABLE_ROLES = {
    "organiser": frozenset[str](),
    "coordinator": frozenset({"organiser"}),
    "administrator": frozenset(ROLES),
}

_ROLE_OVERHEAD = 8  # quotes and brackets per serialised role
_MAX_ROLES_SIZE = 5_100
"""The size budget for roles in an access token, enough for 42 villages. Servers limit headers to
8,190 bytes and browsers may limit cookies to 4,096.
"""

_SECOND_FACTOR_GRACE = timedelta(days=14)


class RoleNotYours(Forbidden):
    zh = "您无权在该组织授予或撤销此角色。"
    en = "You do not have permission to assign or remove this role in this organisation."


class OwnRole(Forbidden):
    zh = "不能给自己授予角色，请由其他系统管理员操作。"
    en = "You cannot assign a role to yourself. Ask another administrator."


class RanksAbove(Forbidden):
    """Raised when the target account has a role that the caller could not revoke."""

    zh = "对方担任的角色不归您管理，您不能修改此账号。请联系上级的系统管理员。"
    en = (
        "This account has a role that you cannot manage, so you cannot change it. Ask an "
        "administrator above you."
    )


class RoleHolderTooYoung(Invalid):
    problem_type = "administrator-too-young"
    zh = "未满18周岁的人员不能担任工作角色，请核对出生日期。如已有角色，请先撤销。"
    en = (
        "Nobody under 18 can hold a staff role. Check the date of birth, "
        "or first remove any role that they have."
    )


class LastAdministrator(Conflict):
    zh = "这是最上级组织唯一的系统管理员。请先任命另一位系统管理员，再办理。"
    en = "This is the only top-level administrator. Appoint another one first."


class TooManyRoles(Conflict):
    """Raised when another role would make the access token too large."""

    zh = (
        "此人担任的角色太多，不能再增加。如需她管理多个组织，"
        "请改为在它们共同的上级组织授予一个角色。"
    )
    en = (
        "This person has reached the limit on roles. Assign a single role in the parent "
        "organisation instead."
    )


def can_grant(grants: Iterable[RoleGrant], role: str, path: str) -> bool:
    """Return whether ``grants`` allow granting or revoking ``role`` at ``path``."""
    return any(
        path.startswith(grant["organisation_path"]) and role in _GRANTABLE_ROLES[grant["role"]]
        for grant in grants
    )


def check_can_grant(grants: Iterable[RoleGrant], role: str, path: str) -> None:
    """Raise RoleNotYours unless ``grants`` allow managing ``role`` at ``path``."""
    if not can_grant(grants, role, path):
        raise RoleNotYours(field="role")


def check_adult(person: Volunteer, today: date, *, field: str | None = "birth_date") -> None:
    """Raise RoleHolderTooYoung unless the person is old enough to hold a role."""
    if is_too_young_for_staff(person["birth_date"], today):
        raise RoleHolderTooYoung(field=field)


def check_birth_change(person: Volunteer, changes: VolunteerChanges, today: date) -> None:
    """Raise RoleHolderTooYoung if the changes give a role holder the birth date of a child."""
    if person["grants"] and "birth_date" in changes:
        check_adult({**person, **changes}, today)


def can_manage(actor: Volunteer, other: Volunteer) -> bool:
    """Return whether the actor could revoke all of the other's roles."""
    return all(
        can_grant(actor["grants"], grant["role"], grant["organisation_path"])
        for grant in other["grants"]
    )


def ranks_above(person: Volunteer, grant: Role) -> bool:
    """Return whether the person could grant the role without holding the same one herself."""
    others = without_role(person["grants"], grant["role"], grant["organisation_id"])
    return can_grant(others, grant["role"], grant["organisation_path"])


def check_rank(actor: Volunteer, other: Volunteer) -> None:
    """Raise RanksAbove unless the actor owns the account or could revoke all its roles.

    This stops a coordinator from suspending an administrator or taking over their account with a
    sign-in code.
    """
    if actor["_id"] != other["_id"] and not can_manage(actor, other):
        raise RanksAbove()


def history_entry(name: str, role: RoleGrant, *, by: str | None, at: datetime) -> RoleChange:
    """Build a role history entry. ``name`` is "given" or "taken"."""
    return {
        "step": name,
        "role": role["role"],
        "organisation_id": role["organisation_id"],
        "by": by,
        "at": at,
    }


def history(person: Volunteer) -> list[RoleChange]:
    """Return the append-only role history, oldest first.

    Entries are synthesised for current roles that predate the history.
    """
    entries = person.get("role_history", [])
    recorded = {(entry["role"], entry["organisation_id"]) for entry in entries}
    older = [
        history_entry("given", grant, by=grant["by"], at=grant["at"])
        for grant in person["grants"]
        if (grant["role"], grant["organisation_id"]) not in recorded
    ]
    return sorted([*older, *entries], key=lambda entry: entry["at"])


def find_job_starts(person: Volunteer) -> dict[str, datetime]:
    """Return when the person first had a role in each organisation, where that is recorded.

    The roles that outlast another take over its start, as a promotion continues the job.
    """
    unknown = datetime.min.replace(tzinfo=UTC)
    starts: dict[str, datetime] = {}
    held: set[tuple[str, str]] = set()
    for step in history(person):
        office_id = step["organisation_id"]
        if step["step"] == "given":
            held.add((step["role"], office_id))
            starts.setdefault(office_id, step["at"])
        else:
            held.discard((step["role"], office_id))
            start = starts.setdefault(office_id, unknown)
            starts |= {key: min(starts[key], start) for _, key in held}
    return {key: start for key, start in starts.items() if start != unknown}


def grant_changes(person: Volunteer, grant: RoleGrant) -> VolunteerChanges:
    """Return the field updates that add a role. Raises TooManyRoles."""
    entry = history_entry("given", grant, by=grant["by"], at=grant["at"])
    return {"grants": with_role(person["grants"], grant), "role_history": [*history(person), entry]}


def revocation_changes(
    person: Volunteer,
    remaining: list[RoleGrant],
    *,
    by: str,
    at: datetime,
    passes_desk: bool = False,
) -> VolunteerChanges:
    """Return the field updates that revoke all roles except ``remaining``."""
    revoked = [
        history_entry("taken", grant, by=by, at=at)
        for grant in person["grants"]
        if grant not in remaining
    ]
    if passes_desk:
        revoked = [{**entry, "passes_desk": True} for entry in revoked]
    return {"grants": remaining, "role_history": [*history(person), *revoked]}


def is_second_factor_overdue(person: Volunteer, at: datetime) -> bool:
    """Return whether a coordinator or administrator lacks 2FA after the grace period."""
    grant_times = [grant["at"] for grant in person["grants"] if grant["role"] != "organiser"]
    return (
        bool(grant_times)
        and at - min(grant_times) > _SECOND_FACTOR_GRACE
        and not person.get("second_factor")
    )


def with_role(grants: list[RoleGrant], new_grant: RoleGrant) -> list[RoleGrant]:
    """Return the grants with ``new_grant`` added, replacing any duplicate. Raises TooManyRoles."""
    updated = [*without_role(grants, new_grant["role"], new_grant["organisation_id"]), new_grant]
    size = sum(
        len(grant["role"] + grant["organisation_path"]) + _ROLE_OVERHEAD for grant in updated
    )
    # Granting an existing role again is allowed even over the budget.
    if len(updated) > len(grants) and size > _MAX_ROLES_SIZE:
        raise TooManyRoles(field="organisation_id")
    return updated


def without_role(grants: Iterable[RoleGrant], role: str, organisation_id: str) -> list[RoleGrant]:
    """Return the grants with this role removed."""
    return [
        grant
        for grant in grants
        if (grant["role"], grant["organisation_id"]) != (role, organisation_id)
    ]


def is_confirmed_within_county(person: Volunteer, *, has_powers: bool) -> bool:
    """Return whether the county's staff confirm the person's account without the city's.

    A confirmation is made in person. Someone who holds no power and never had a role opens only
    her own data, which is not worth a journey to the city.
    """
    return not has_powers and not history(person)


def needs_second_person(person: Volunteer) -> bool:
    """Return whether a coordinator who reset this account must not confirm it herself.

    That holds for a present or former coordinator or administrator whose account may have been in
    use: it was self-registered, had its own password, or has changed status.
    """
    held = {entry["role"] for entry in history(person)}
    # ``standings`` is the history of status changes: suspended, left and returned.
    was_in_use = (
        not person.get("created_by") or person.get("had_own_password") or person["standings"]
    )
    return bool(held - {"organiser"} and was_in_use)
