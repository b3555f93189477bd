"""Mark a learner's absence from a lesson as excused."""

from services.activities.context import Context
from services.activities.domain.courses import has_missed_lesson
from services.activities.domain.not_found import NoSuchSignUp
from services.activities.domain.records import SignUp
from services.activities.domain.terminations import Termination, termination_fields
from services.activities.operations.permissions import require_activity_manager
from services.activities.store.sign_ups import Change
from shared.auth import Identity
from shared.refusal import Changed, Conflict
from shared.storage.repeats import is_retry


class NotAbsent(Conflict):
    """Raised when the learner was not absent from the lesson."""

    zh = "只能更正缺席该课次的学员。"
    en = "You can only do this for a learner who was absent from a lesson."


def excuse_absence(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Excuse an absence and return the sign-up.

    Raises NoSuchSignUp, OutOfScope, NotAbsent, Changed.
    """
    row = get_absent_sign_up(sign_up_id, by, context=context)
    if is_retry(row):
        return row
    fields = termination_fields(row, Termination("withdrawn", "organiser"))
    if not context.store.sign_ups.save(Change(row, fields)):
        raise Changed()
    return {**row, **fields}


def get_absent_sign_up(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Load the sign-up for a missed lesson, or one that this command has already updated.

    Raises NoSuchSignUp, OutOfScope, NotAbsent.
    """
    row = context.store.sign_ups.get(sign_up_id)
    if row is None:
        raise NoSuchSignUp()
    require_activity_manager(by, context.store.activities.require(row["activity_id"]))
    if not (is_retry(row) or has_missed_lesson(row, context.clock())):
        raise NotAbsent()
    return row
