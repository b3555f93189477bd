"""Follow profiles through merges, to check that a merge loses nothing and an undo restores all.

A profile's trail starts at its first merge, and ends when it is part of none. Whatever changes
between two merges or undos was done by somebody, and is expected to stay.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from services.notifications.messages.domain.catalogue import POWER_KINDS
from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.violations import Violation

Traits = dict[tuple[str, str], object]
"""A profile's values by field and, in a list, by entry."""

_VALUES = (
    *("name", "sex", "birth_date", "phone", "email", "wants_email", "language", "residence_code"),
    *("status", "guardian", "availability", "password_hash", "by_name_only", "number"),
)
_OPT_OUTS = ("accepts_invitations", "accepts_messages")
_LISTS = {"teams": "team_ids", "skills": "skills", "service_kinds": "service_kinds"}
_COMBINED = (*_LISTS, "qualifications", *_OPT_OUTS)


@dataclass
class _Trail:
    expected: Traits
    last_seen: Traits
    first_write: int


@dataclass
class _Trails:
    """The open trails by profile, and the first owner of each message."""

    open: dict[str, _Trail] = field(default_factory=dict)
    ever_merged: set[str] = field(default_factory=set)
    message_owners: dict[str, str] = field(default_factory=dict)


@contextmanager
def following_merge(county: County, duplicate: Person, survivor: Person | None = None) -> Iterator:
    """Surround the request that merges a duplicate into a survivor, or else undoes its merge."""
    trails = county.notes(_Trails)
    joining = [duplicate.id, survivor.id] if survivor else []
    # A recorded death sets the teams aside, and its undo returns them. Nobody chose either change.
    dead = county.db.volunteers["people"].distinct("_id", {"closed": "deceased"})
    living = [key for key in trails.open if key not in dead]
    before = {key: _read_traits(county, key) for key in dict.fromkeys([*living, *joining])}
    newcomers = {"volunteer_id": {"$in": sorted(set(joining) - trails.ever_merged)}}
    messages = list(county.db.notifications["messages"].find(newcomers, ["volunteer_id"]))
    yield
    trails.message_owners |= {row["_id"]: row["volunteer_id"] for row in messages}
    trails.ever_merged.update(joining)
    for key, traits in before.items():
        trail = trails.open.setdefault(key, _Trail(dict(traits), traits, len(county.writes)))
        trail.expected |= {name: traits.get(name) for name in _differing(traits, trail.last_seen)}
        trail.last_seen = _read_traits(county, key)
    if survivor:
        _check_combined(county, survivor, [before[key] for key in joining])
        _check_number(county, duplicate, survivor)
    elif duplicate.id not in trails.open:  # merged by an action that left no trail
        trails.open.clear()
    for person in [county.person(key) for key in trails.open]:
        profile = county.profile(person)
        if not (profile.get("merged_into") or profile.get("merged_ids")):
            _check_restored(county, person, trails.open.pop(person.id))


def _read_traits(county: County, person_id: str) -> Traits:
    database = county.db.volunteers
    profile = database["people"].find_one({"_id": person_id})
    home = county.current_organisation(profile["organisation_id"])
    expiry = dict.fromkeys(profile["qualifications"])
    expiry |= {row["name"]: row["until"] for row in profile.get("qualification_expiry", ())}
    entries = {name: profile.get(key, ()) for name, key in _LISTS.items()} | {
        "roles": [f"{row['role']}/{row['organisation_id']}" for row in profile["grants"]],
        "guardians": [row["guardian_id"] for row in profile.get("guardian_links", ())],
        "children": database["people"].distinct("_id", {"guardian_links.guardian_id": person_id}),
        "leader_ids": database["teams"].distinct("_id", {"leader_ids": person_id}),
    }
    return {
        ("organisation_id", ""): home["_id"],
        **{(name, ""): profile.get(name) or None for name in _VALUES},
        **{(name, ""): "opted out" for name in _OPT_OUTS if profile.get(name) is False},
        **{(name, entry): "present" for name, values in entries.items() for entry in values},
        **{("qualifications", key): until or "no end" for key, until in expiry.items()},
    }


def _differing(first: Traits, second: Traits) -> list[tuple[str, str]]:
    return sorted(name for name in {*first, *second} if first.get(name) != second.get(name))


def _check_combined(county: County, survivor: Person, originals: list[Traits]) -> None:
    """Check that the survivor has the lists and opt-outs of both, with the later expiry."""
    combined = county.notes(_Trails).open[survivor.id].last_seen
    for traits in originals:
        for name, value in traits.items():
            if name[0] in _COMBINED and combined.get(name, "") < value:
                detail = f"{survivor} has {combined.get(name)} instead of {value}."
                county.report(Violation("Not lost", f"a merge loses {name[0]}", detail))


def _check_number(county: County, duplicate: Person, survivor: Person) -> None:
    """Check that a woman who was listed before she had an account keeps her number."""
    record, account = county.profile(duplicate), county.profile(survivor)
    was_listed = record["created_by"] and (
        record.get("from_list") or not record.get("by_name_only")
    )
    is_first = account.get("merged_ids") == [duplicate.id] and account["password_hash"]
    is_due = was_listed and is_first and record["created_at"] < account["created_at"]
    if is_due and account["number"] != duplicate.number:
        county.report(Violation("Not lost", "a merge loses a listed number", str(survivor)))


def _check_restored(county: County, person: Person, trail: _Trail) -> None:
    """Compare with the expected traits, except those that somebody may have confirmed meanwhile."""
    writes = county.writes[trail.first_write :]
    writes = [text for text in writes if person.id in text or " imports/" in text]
    home = county.current_organisation(county.profile(person)["organisation_id"])
    for name, entry in _differing(trail.expected, trail.last_seen):
        if any(f"'{name}'" in text or f"imports/{name}" in text for text in writes):
            continue
        if entry and any(entry in text for text in writes):
            continue
        if name in ("status", "teams") and home["status"] == "closed":
            continue  # nobody returns to a closed organisation
        actual, expected = trail.last_seen.get((name, entry)), trail.expected.get((name, entry))
        kind = f"undoing a merge does not restore a profile's {name}"
        county.report(Violation("Reversible", kind, f"{person} has {actual}, not {expected}."))


def messages_follow_their_owner(county: County) -> Iterator[Violation]:
    """Check that a message from before a merge is with its owner, or the profile that holds her.

    One that she received because of a power, or as a child's guardian, stays behind.
    """
    owners = county.notes(_Trails).message_owners
    if not owners:
        return
    holders = {key: county.holder(county.person(key)) for key in set(owners.values())}
    for row in county.db.notifications["messages"].find({"_id": {"$in": list(owners)}}):
        owner_id = owners[row["_id"]]
        if row["kind"] in POWER_KINDS or row.get("is_about_child"):
            if row["volunteer_id"] != owner_id:
                yield Violation("No gain", "a power's message follows a merge", row["kind"])
            continue
        if row["volunteer_id"] == holders[owner_id].id:
            continue
        inbox = county.send(holders[owner_id], "GET messages?limit=100")
        if not inbox.ok or inbox.data["next_cursor"] or row["_id"] in str(inbox.data):
            continue
        detail = (
            f"{holders[owner_id]} lacks the message {row['kind']} to {county.label_of(owner_id)}."
        )
        if holders[owner_id].id == owner_id:
            yield Violation("Reversible", "undoing a merge does not return a message", detail)
        else:
            yield Violation("Not lost", "a message does not follow a merge", detail)
