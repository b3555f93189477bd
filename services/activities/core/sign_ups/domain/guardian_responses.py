"""Track which responses on a child's sign-up her guardian gave, and remove those on request.

Erasing a guardian's data must also remove what she entered for her child. If she gave a shirt size
and an emergency contact, and the child later changed the size, only the contact is removed.
"""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from services.activities.core.sign_ups.domain.families import is_guardian
from services.activities.core.sign_ups.domain.originals import drop_contacts, origin_ids
from services.activities.core.sign_ups.domain.questions import apply_edit
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges

_CONTACT_KEY = "emergency_contact"


class _Response(NamedTuple):
    key: str  # a question's id, or _CONTACT_KEY
    value: object


class _Guardian(NamedTuple):
    profile_ids: Collection[str]
    own_responses: list[_Response]  # on her own sign-ups for the child's shift


def carry_edit(guardian: SignUp, edit: SignUpChanges, child: SignUp) -> SignUpChanges:
    """Return the changes that a guardian's edit of her own responses makes to her child's.

    What a merged profile answered separately stays. If the child's duplicate named an allergy, the
    roster shows it beside the guardian's new answer on diet.
    """
    separate = _list_given_separately(guardian, child)
    edited = apply_edit(child, guardian, edit)
    edited["answers"] += [
        answer
        for answer in child.get("answers", ())
        if _Response(answer["question_id"], answer) in separate and answer not in edited["answers"]
    ]
    # A replaced contact stays listed through its original, unless it is dropped.
    if _Response(_CONTACT_KEY, child.get("emergency_contact")) not in separate:
        edited = drop_contacts(child, edited)
    return note_edit(child, edited, by_child=False)


def _list_given_separately(guardian: SignUp, child: SignUp) -> list[_Response]:
    """Return the responses of the child's merged profiles that the guardian did not give."""
    guardian_ids = {guardian["volunteer_id"], *origin_ids(guardian)}
    guardian_ids.add(child.get("guardian_origin") or guardian["volunteer_id"])
    guardians_own = _list_responses(guardian)
    separate: list[_Response] = []
    for part in child.get("originals", ()):
        author = part.get("signed_up_by")
        if author == part["origin"]:
            separate += _list_responses(part)
        elif author not in guardian_ids:  # another guardian, or an organiser who added the child
            separate += [item for item in _list_responses(part) if item not in guardians_own]
    return separate


def note_edit(row: SignUp, edited: SignUpChanges, *, by_child: bool) -> SignUpChanges:
    """Add to an edit of a child's responses which of them the child was the last to change.

    An edit of an adult's sign-up is returned as it is.
    """
    has_guardian = bool(row.get("guardian_id") or row.get("answered_by"))
    if is_guardian(row) or not has_guardian:
        return edited
    before = _list_responses(row)
    changed_keys = {item.key for item in _list_responses(edited) if item not in before}
    childs_keys = set(row.get("own_response_keys", ()))
    if by_child:
        childs_keys |= changed_keys
    else:
        childs_keys -= changed_keys
    return {**edited, "own_response_keys": sorted(childs_keys)}


def without_guardians_responses(
    row: SignUp, guardian_ids: Collection[str], guardian_rows: Sequence[SignUp]
) -> SignUpChanges:
    """Return the changes that remove one guardian's responses from a child's sign-up.

    ``guardian_ids`` are her profiles, and ``guardian_rows`` their sign-ups for the same shift.

    If two profiles of the child were merged, the sign-up also stores each profile's original
    sign-up, and those are cleaned too. A response stays if a cleaned original still has it, or if
    the child was the last to change it.
    """
    own_responses = [item for own in guardian_rows for item in _list_responses(own)]
    guardian = _Guardian(guardian_ids, own_responses)
    originals = row.get("originals", [])
    cleaned = [_without(part, _list_given_by(guardian, part, row)) for part in originals]
    from_others = [item for part in cleaned for item in _list_responses(part)]

    if row.get("answered_by") in guardian_ids:
        from_guardian = _list_responses(row)
    else:
        parts = originals or [row]
        from_guardian = [item for part in parts for item in _list_given_by(guardian, part, row)]
    childs_keys = row.get("own_response_keys", ())
    removed = [
        item for item in from_guardian if item not in from_others and item.key not in childs_keys
    ]

    remaining = _without(row, removed)
    changes: SignUpChanges = {
        "answers": remaining["answers"],
        "emergency_contact": remaining["emergency_contact"],
    }
    if cleaned:
        changes["originals"] = cleaned
    return changes


def _list_given_by(guardian: _Guardian, part: SignUp, row: SignUp) -> list[_Response]:
    """Return the guardian's responses in ``part``, which is ``row`` or one of its originals."""
    signed_up_by = part.get("signed_up_by")
    child_id = part.get("origin", row["volunteer_id"])
    if signed_up_by == child_id:
        return []
    ids = guardian.profile_ids
    has_signed_child_up = signed_up_by in ids and part.get("guardian_id") in ids
    if has_signed_child_up or row.get("answered_by") in ids:
        return _list_responses(part)
    if row.get("answered_by"):  # another guardian responded
        return []
    # A child whom an organiser moved may have no recorded author. A response then
    # counts as the guardian's if her own sign-up has the same.
    return [item for item in _list_responses(part) if item in guardian.own_responses]


def _list_responses(row: SignUp) -> list[_Response]:
    responses = [_Response(answer["question_id"], answer) for answer in row.get("answers", ())]
    if contact := row.get("emergency_contact"):
        responses.append(_Response(_CONTACT_KEY, contact))
    return responses


def _without(row: SignUp, removed: Sequence[_Response]) -> SignUp:
    answers = [
        answer
        for answer in row.get("answers", ())
        if _Response(answer["question_id"], answer) not in removed
    ]
    contact = row.get("emergency_contact")
    if _Response(_CONTACT_KEY, contact) in removed:
        contact = None
    return {**row, "answers": answers, "emergency_contact": contact}
