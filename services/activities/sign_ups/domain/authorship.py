"""Tell a guardian's responses on a child's sign-up from those that others gave.

Erasing a guardian's data must also remove what she entered for her child. If she gave a shirt size
and an emergency contact, and the child later changed the size, only the contact is removed.

A *response* is an answer or the emergency contact. Its *key* is its question's id, or
"emergency_contact". ``answered_by`` names the guardian who responded, and ``own_response_keys``
lists what the child changed last. If the child's profiles were merged, ``originals`` holds the
*part* that each one brought, and ``origin`` is that profile's id.
"""

from collections.abc import Callable, Collection, Iterator, Sequence

from services.activities.sign_ups.domain.families import is_guardian
from services.activities.sign_ups.domain.records import SignUp, SignUpChanges

_CONTACT = "emergency_contact"

Response = tuple[str, object]
"""A key with its answer or contact."""


def note_edit(row: SignUp, edited: SignUpChanges, *, by_child: bool) -> SignUpChanges:
    """Add to an edit which responses the child was the last to change.

    ``by_child`` means that the sign-up's own volunteer edited it. For an adult, nothing is added.
    """
    if is_guardian(row) or not (row.get("guardian_id") or row.get("answered_by")):
        return edited
    before = list(_responses(row))
    changed = {key for key, value in _responses(edited) if (key, value) not in before}
    own = {*row.get("own_response_keys", ())}
    return {**edited, "own_response_keys": sorted(own | changed if by_child else own - changed)}


def without_guardians_responses(
    row: SignUp, guardian_ids: Collection[str], guardian_rows: Sequence[SignUp]
) -> SignUpChanges:
    """Return a child's responses and originals without what one guardian gave.

    ``guardian_ids`` are her profiles, and ``guardian_rows`` their sign-ups for the same shift.
    """
    has_answered = row.get("answered_by") in guardian_ids
    shared = [response for own in guardian_rows for response in _responses(own)]

    def list_hers(part: SignUp) -> list[Response]:
        """Return the responses in this part that the guardian gave."""
        author = part.get("signed_up_by")
        responses = list(_responses(part))
        # The child signed up by herself, so she gave these responses.
        if author == part.get("origin", row["volunteer_id"]):
            return []
        if has_answered or (author in guardian_ids and part.get("guardian_id") in guardian_ids):
            return responses
        # No author is recorded if an organiser moved the child before release 0.4.
        # A response then counts as the guardian's if her own sign-up has the same.
        return [item for item in responses if item in shared and not row.get("answered_by")]

    # Clean each merged profile's part first. The row shows all parts' responses together, and keeps
    # whatever is left in a part or was last changed by the child.
    originals = [_remove(part, list_hers(part).__contains__) for part in row.get("originals", ())]
    kept = [response for part in originals for response in _responses(part)]
    hers = [response for part in row.get("originals") or [row] for response in list_hers(part)]
    own_keys = row.get("own_response_keys", ())

    def is_hers(response: Response) -> bool:
        is_others = response in kept or response[0] in own_keys
        return not is_others and (has_answered or response in hers)

    after = _remove(row, is_hers)
    changes: SignUpChanges = {
        "answers": after["answers"],
        "emergency_contact": after["emergency_contact"],
    }
    return {**changes, "originals": originals} if originals else changes


def _responses(part: SignUp) -> Iterator[Response]:
    yield from ((answer["question_id"], answer) for answer in part.get("answers", ()))
    if contact := part.get("emergency_contact"):
        yield _CONTACT, contact


def _remove(part: SignUp, is_removed: Callable[[Response], bool]) -> SignUp:
    contact = part.get("emergency_contact")
    answers = part.get("answers", ())
    return {
        **part,
        "answers": [item for item in answers if not is_removed((item["question_id"], item))],
        "emergency_contact": None if is_removed((_CONTACT, contact)) else contact,
    }
