"""Track what a profile inherits from the duplicates merged into it, so that an undo removes that.

An *entry* is a team, qualification, skill, interest, opt-out or value of the background.
``inherited`` lists the entries that duplicates added or extended, and which duplicates. An entry
that is edited while the profiles are merged becomes the profile's own. A field of the background
holds one value, so only a blank one inherits.

For example, the survivor has first aid until 2026 and its duplicate until 2028. After the merge it
lasts until 2028, with 2026 as ``own_until``, which an undo restores. Expiry dates are compared as
text, and "" stands for an entry that is not held.
"""

from collections.abc import Collection, Iterator
from typing import Any, Final, cast

from services.volunteers.core.records.domain.types import (
    Inherited,
    InheritedFrom,
    Volunteer,
    VolunteerChanges,
)
from shared.contracts.volunteer_background import BACKGROUND_NAMES, get_background

LISTS: Final = ("team_ids", "qualifications", "skills", "service_kinds")
PREFERENCES: Final = ("accepts_invitations", "accepts_messages")
OPT_OUT = "opt_out"
NEVER = "9999-12-31"
Entry = tuple[str, str]
"""A field with one of its values, or ``OPT_OUT`` with one of ``PREFERENCES``."""
Holdings = dict[Entry, str]
"""A profile's entries, each with its expiry date or ``NEVER``."""


def get_holdings(person: Volunteer) -> Holdings:
    expiry = {
        ("qualifications", entry["name"]): entry["until"]
        for entry in person.get("qualification_expiry", ())
    }
    return {entry: expiry.get(entry) or NEVER for entry in _iter_entries(person)}


def inherit(survivor: Volunteer, duplicate: Volunteer) -> VolunteerChanges:
    """Add the duplicate's entries. For a qualification that both have, the later expiry wins."""
    holdings = get_holdings(survivor)
    inherited = _get_inherited(survivor)
    for entry, until in get_holdings(duplicate).items():
        source = InheritedFrom(volunteer_id=duplicate["_id"], until=until)
        _inherit_entry(holdings, inherited, entry, source)
    changes = _to_changes(holdings, inherited.values())
    # ``expiry_periods`` holds expiries as they were stated, such as "2027-05". An undo can leave
    # them.
    own = survivor.get("expiry_periods", [])
    if periods := [row for row in duplicate.get("expiry_periods", ()) if row not in own]:
        changes["expiry_periods"] = [*periods, *own]  # each applies only while its date is held
    return changes


def give(person: Volunteer, entry: Entry, until: str, source_id: str | None) -> VolunteerChanges:
    """Add an entry to a profile of a merge: as its own, or from the duplicate ``source_id``.

    A merged profile's teams wait in ``before_merge``.
    """
    holdings = get_holdings(person)
    inherited = _get_inherited(person)
    if source_id:
        source = InheritedFrom(volunteer_id=source_id, until=until)
        _inherit_entry(holdings, inherited, entry, source)
    else:
        holdings[entry] = max(holdings.get(entry, ""), until)
    changes = _to_changes(holdings, inherited.values())
    # The holdings include teams that only wait to be restored, which must not become current ones.
    team_ids = changes.pop("team_ids")
    if entry[0] != "team_ids":
        return changes
    if before := person.get("before_merge"):
        return changes | {"before_merge": {**before, "team_ids": team_ids}}
    return changes | {"team_ids": team_ids}


def disinherit(
    survivor: Volunteer, duplicate_id: str, keeping: Collection[Entry]
) -> VolunteerChanges:
    """Undo ``inherit``, except for the entries in ``keeping``."""
    holdings = get_holdings(survivor)
    inherited = list[Inherited]()
    for entry, row in _get_inherited(survivor).items():
        # It stays in the holdings and leaves ``inherited``, so it becomes the survivor's own.
        if entry in keeping:
            continue
        sources = [source for source in row["sources"] if source["volunteer_id"] != duplicate_id]
        holdings[entry] = max([row["own_until"] or "", *(source["until"] for source in sources)])
        if sources:
            inherited.append({**row, "sources": sources})
    return _to_changes({entry: until for entry, until in holdings.items() if until}, inherited)


def adopt(person: Volunteer, entries: Collection[Entry]) -> VolunteerChanges:
    """Return the change, if any, that makes these entries the profile's own."""
    inherited = _get_inherited(person)
    remaining = [row for entry, row in inherited.items() if entry not in entries]
    return {"inherited": remaining} if len(remaining) < len(inherited) else {}


def adopt_edited(person: Volunteer, changes: VolunteerChanges) -> VolunteerChanges:
    """Adopt the inherited entries that ``changes`` remove or give another expiry."""
    edited: Volunteer = {**person, **changes}
    if not edited.get("inherited") or "merge_history" in changes:  # a merge or undo is no edit
        return {}
    before = get_holdings(person)
    after = get_holdings(edited)
    # If an entry's row in ``inherited`` changes too, the change comes from ``give`` and is no edit.
    rows = _get_inherited(person)
    edited_rows = _get_inherited(edited)
    unchanged = (entry for entry in rows if rows[entry] == edited_rows.get(entry))  # else given
    return adopt(edited, [entry for entry in unchanged if after.get(entry) != before.get(entry)])


def _inherit_entry(
    holdings: Holdings, inherited: dict[Entry, Inherited], entry: Entry, source: InheritedFrom
) -> None:
    """Add an entry to both mappings in place, unless the profile's own lasts at least as long."""
    if entry[0] in BACKGROUND_NAMES and _get_value(holdings, entry[0]) not in ("", entry[1]):
        return
    row = inherited.get(entry) or Inherited(
        field=entry[0], value=entry[1], own_until=holdings.get(entry), sources=[]
    )
    if (row["own_until"] or "") < source["until"]:
        sources = [other for other in row["sources"] if other != source]
        inherited[entry] = {**row, "sources": [*sources, source]}
        holdings[entry] = max(holdings.get(entry, ""), source["until"])


def _iter_entries(person: Volunteer) -> Iterator[Entry]:
    """Yield the entries, with the teams that undoing a merge or a recorded death would restore."""
    for field in LISTS:
        yield from ((field, value) for value in cast(list[str], person.get(field, [])))
    yield from get_background(person).items()
    yield from ((OPT_OUT, name) for name in PREFERENCES if person.get(name) is False)
    is_deceased = person.get("closed") == "deceased"
    if before := person.get("before_death") if is_deceased else person.get("before_merge"):
        yield from (("team_ids", team_id) for team_id in before["team_ids"])


def _get_value(holdings: Holdings, field: str) -> str:
    return next((value for name, value in holdings if name == field), "")


def _get_inherited(person: Volunteer) -> dict[Entry, Inherited]:
    return {(row["field"], row["value"]): row for row in person.get("inherited", ())}


def _to_changes(holdings: Holdings, inherited: Collection[Inherited]) -> VolunteerChanges:
    changes: dict[str, Any] = {
        field: [value for name, value in holdings if name == field] for field in LISTS
    }
    changes |= {name: _get_value(holdings, name) for name in BACKGROUND_NAMES}
    changes |= {name: (OPT_OUT, name) not in holdings for name in PREFERENCES}
    changes["qualification_expiry"] = [
        {"name": name, "until": until}
        for (_, name), until in sorted(holdings.items())
        if until != NEVER
    ]
    changes["inherited"] = list(inherited)
    return cast(VolunteerChanges, changes)
