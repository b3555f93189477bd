"""Record what each profile brought to a sign-up of merged profiles, so that an undo can return it.

An *original* is one profile's place (status, role, family) and responses when the sign-ups were
combined; ``origin`` names that profile. The row belongs to the holder and shows the best place
with everyone's responses. Later differences between the row and its originals are attributed when
it is separated:

- edited responses belong to the holder, who typed them;
- an end that the holder caused applies to every place, but only while the profiles stay merged;
- a cancelled shift applies to every place;
- an organiser's decision or a promotion applies to the best place.

Suppose that B (accepted) is merged into A (waitlisted), and A then withdraws. Both places end, but
B's gets ``ended_for`` A, so that undoing the merge can restore it.

``queue`` is the waitlist number, and ``gives`` the role's credit type. ``ended`` records who ended
a sign-up (ACTIVITY for a cancelled shift), with the status (``was``) and ``queue`` to restore.
``bound_at`` is when she got the place or was last notified of a change. ``children_along`` counts
children who come without a place. ``left_course`` marks a lesson of a course that she has left.
``shared_with``, which only a migration sets, names a profile that may have edited the responses.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import cast

from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain import questions, terminations
from services.activities.core.sign_ups.domain.records import EmergencyContact, SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.domain.terminations import ACTIVITY

Originals = dict[str, SignUp]
"""Places and responses by the id of the profile that each belongs to."""

_STATE_FIELDS = ("status", "queue", "reason", "ended", "marks", "role_id", "role", "gives")
PLACE_FIELDS = (
    *_STATE_FIELDS,
    *("signed_up_by", "left_course", "guardian_id", "children_along", "covering"),
)
OWN_FIELDS = (
    *PLACE_FIELDS,
    *questions.FORM_FIELDS,
    "ended_for",
    "shared_with",
    "contact_dropped_by",
)
"""The keys in which the originals of one row can differ."""


def pick(row: SignUp, names: Iterable[str]) -> SignUp:
    return cast(SignUp, {name: row.get(name) for name in names if name in row})


def origin_ids(row: SignUp) -> list[str]:
    return [original["origin"] for original in row.get("originals", ())]


def best_origin(row: SignUp) -> str:
    """Return the profile whose place the row shows."""
    return row.get("merged_from") or row["volunteer_id"]


def record(row: SignUp, origin: str) -> SignUp:
    """Build the original of a sign-up, as it would be without a voiding."""
    return {**pick(_unvoided(row), (*OWN_FIELDS, "bound_at")), "origin": origin}


def combine_responses(rows: Iterable[SignUp]) -> SignUpChanges:
    """Return every distinct answer and the first emergency contact."""
    combined = questions.get_responses({})
    for row in rows:
        combined["answers"] += [
            answer for answer in row.get("answers", ()) if answer not in combined["answers"]
        ]
        combined["emergency_contact"] = combined["emergency_contact"] or row.get(
            "emergency_contact"
        )
    return combined


def other_contacts(row: SignUp) -> dict[str, EmergencyContact]:
    """Return the contacts that merged profiles brought besides the row's own, by origin."""
    contacts: dict[str, EmergencyContact] = {}
    for original in row.get("originals", ()):
        contact = original.get("emergency_contact")
        is_listed = contact in (row.get("emergency_contact"), *contacts.values())
        if contact and not is_listed and original.get("contact_dropped_by") != row["volunteer_id"]:
            contacts[original["origin"]] = contact
    return contacts


def list_contacts(row: SignUp) -> Sequence[EmergencyContact | None]:
    """Return every emergency contact of a sign-up, or one None."""
    contacts = (row.get("emergency_contact"), *other_contacts(row).values())
    return [contact for contact in contacts if contact] or [None]


def drop_contacts(row: SignUp, edit: SignUpChanges, origins: Collection[str] = ()) -> SignUpChanges:
    """Return the edit, also delisting the contact that it replaces and those of ``origins``.

    The originals keep these contacts for an undo.
    """
    dropped = [contact for origin, contact in other_contacts(row).items() if origin in origins]
    if (shown := row.get("emergency_contact")) and shown != edit["emergency_contact"]:
        dropped.append(shown)
    if not dropped or not row.get("originals"):
        return edit
    marked: list[SignUp] = [
        {**original, "contact_dropped_by": row["volunteer_id"]}
        if original.get("emergency_contact") in dropped
        else original
        for original in row["originals"]
    ]
    return {**edit, "originals": marked}


def has_changed(row: SignUp) -> bool:
    """Return whether the holder was told of a change since the sign-ups were combined."""
    best = _by_origin(row).get(best_origin(row))
    names = ("status", "bound_at")
    return best is not None and pick(best, names) != pick(_unvoided(row), names)


def separate(row: SignUp) -> Originals:
    """Return each profile's present place and responses."""
    holder = row["volunteer_id"]
    best = best_origin(row)
    originals = _by_origin(row)
    current = record(row, holder)
    # An ordinary sign-up, which no merge has touched.
    if best not in originals:
        return {holder: current}
    parts = {
        origin: _follow(original, current, originals[best], originals)
        for origin, original in originals.items()
    }
    own = _holders_responses(row, originals)
    if holder in parts:
        parts[holder] |= own
    elif any(own.values()) or (has_changed(row) and not _is_only_recorded(row, originals[best])):
        # The holder has treated the sign-up as their own, and keeps a record of that.
        # She brought no place, so "withdrawn" only gives her responses a row to stay in.
        ended: SignUp = {"status": "withdrawn", "queue": None, "reason": None, "ended": None}
        parts[holder] = {**current, **ended, **own, "guardian_id": None}
    return parts


def _is_only_recorded(row: SignUp, best: SignUp) -> bool:
    """Return whether the status differs from ``best`` only by what staff recorded of attendance.

    The holder then never had the place. For example, correcting a back-entry reverses it, which
    returns the row to its ``status_before_back_entry`` until the new entry is credited.
    """
    status = _unvoided(row)["status"]
    if status == "no_show":
        return True
    recorded = {"accepted", "no_show", row.get("status_before_back_entry")}
    return {status, best["status"]} <= recorded and row.get("bound_at") == best.get("bound_at")


def _holders_responses(row: SignUp, originals: Originals) -> SignUpChanges:
    """Return the holder's original responses with their edits, and nothing of anyone else's."""
    original = originals.get(row["volunteer_id"], {})
    own = questions.apply_edit(original, combine_responses(originals.values()), row)
    for other in originals.values():
        own["answers"] = [
            answer
            for answer in own["answers"]
            if answer in original.get("answers", ()) or answer not in other.get("answers", ())
        ]
        if own["emergency_contact"] and own["emergency_contact"] == other.get("emergency_contact"):
            own["emergency_contact"] = original.get("emergency_contact")
    return own


def _follow(original: SignUp, current: SignUp, best: SignUp, origins: Collection[str]) -> SignUp:
    """Apply to one original what has happened to the row since it showed ``best``.

    ``current`` is the row as it is now, and ``best`` the original whose place it took at the merge.
    """
    part = original.copy()
    origin = original["origin"]
    holder = current["origin"]
    if original is best:
        # A child may have a new guardian, unless she was merged with her guardian's profile.
        if part.get("guardian_id") not in (None, *origins):
            part["guardian_id"] = current.get("guardian_id")
        part |= pick(current, (*_STATE_FIELDS, "signed_up_by"))
        if current["status"] in ACTIVE_STATUSES:
            part["ended_for"] = None
    if origin == holder:
        part |= pick(current, ["left_course"]) | _edited_children(current, best)
    has_ended = current["status"] in ("withdrawn", "cancelled") and current.get("ended")
    if not has_ended or pick(current, ("status", "ended")) == pick(best, ("status", "ended")):
        return part
    # The row has ended since the merge, which also ends the other places that were active.
    ended = required(current["ended"])
    if original is not best:
        # The shift was cancelled at the merge. Start from the status before that.
        if terminations.ended_by(part) == ACTIVITY:
            part |= terminations.restored_fields(part)
        if part["status"] not in ACTIVE_STATUSES:
            return part
        part["ended"] = {**ended, "was": part["status"], "queue": part["queue"]}
        part |= pick(current, ("status", "queue", "reason"))
    if terminations.is_ended_by_person(current) and origin != holder:
        part["ended_for"] = holder
    return part


def _edited_children(current: SignUp, best: SignUp) -> SignUpChanges:
    is_edited = current.get("children_along", 0) != best.get("children_along", 0)
    return pick(current, ["children_along"]) if is_edited else {}


def succession_fields(
    row: SignUp, old: SignUp | None, source: SignUp | None = None
) -> SignUpChanges:
    """Return the originals of a new sign-up, which replaces ``old`` on the same shift.

    ``source`` is a sign-up for another shift that it continues, after a move or for an added
    lesson. Without one, the new sign-up is the holder's own.
    """
    is_replacing = old and old.get("originals") and old["status"] not in ACTIVE_STATUSES
    if not is_replacing and not (source and source.get("originals")):
        return {}
    holder = row["volunteer_id"]
    parts = {holder: record(row, holder)}
    best = holder
    if source and source.get("originals"):
        parts = _continue(separate(source), row, best_origin(source))
        best = best_origin(source)
    if old and is_replacing:
        parts |= {key: part for key, part in separate(old).items() if key not in parts}
    return {"originals": list(parts.values()), "merged_from": None if best == holder else best}


def _continue(parts: Mapping[str, SignUp], row: SignUp, best: str) -> Originals:
    """Give the places that are still wanted the new sign-up's status, and all of them its role."""
    continued: Originals = {}
    for origin, part in parts.items():
        is_wanted = origin == best or part["status"] in ACTIVE_STATUSES
        state = pick(row, _STATE_FIELDS if is_wanted else ("role_id", "role", "gives"))
        # Without ``bound_at`` it counts as changed: only the holder was told of the new shift.
        kept = pick(part, set(OWN_FIELDS) - {"gives", "covering"})
        continued[origin] = {**kept, **state, "origin": origin}
    return continued


def _by_origin(row: SignUp) -> Originals:
    return {original["origin"]: original for original in row.get("originals", ())}


def _unvoided(row: SignUp) -> SignUp:
    """Return the row with the status that it had before its activity was annulled (voided)."""
    voided = row.get("voided")
    return {**row, "status": voided["status"], "reason": voided["reason"]} if voided else row
