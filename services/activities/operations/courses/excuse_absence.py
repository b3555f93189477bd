"""Mark a learner's absence from a lesson as excused."""

from services.activities.context import Context
from services.activities.domain.courses import missed
from services.activities.domain.ending import Ending, ended
from services.activities.domain.missing import NoSuchSignUp
from services.activities.operations.oversee_activity import must_oversee
from services.activities.store.sign_ups import Change
from shared.auth import Identity
from shared.refusal import Changed, Conflict
from shared.storage.mongo import Document
from shared.storage.repeats import is_repeat


class NotAbsent(Conflict):
    zh = "只能更正缺席该课次的学员。"
    en = "You can only do this for a learner who was absent from a lesson."


def excuse_absence(sign_up_id: str, by: Identity, *, context: Context) -> Document:
    """Excuse an absence and return the sign-up.

    Raises NoSuchSignUp, OutOfScope, NotAbsent, Changed.
    """
    row = absent(sign_up_id, by, context=context)
    if is_repeat(row):
        return row
    fields = ended(row, Ending("withdrawn", "organiser"))
    if not context.store.sign_ups.save(Change(row, fields)):
        raise Changed()
    return {**row, **fields}


def absent(sign_up_id: str, by: Identity, *, context: Context) -> Document:
    """Load the sign-up for a missed lesson, or one that this command has already updated.

    Raises NoSuchSignUp, OutOfScope, NotAbsent.
    """
    row = context.store.sign_ups.get(sign_up_id)
    if row is None:
        raise NoSuchSignUp()
    must_oversee(by, context.store.activities.require(row["activity_id"]))
    if not (is_repeat(row) or missed(row, context.clock())):
        raise NotAbsent()
    return row
