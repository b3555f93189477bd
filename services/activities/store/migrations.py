"""The migrations to formats 6 and 8, which mostly repair the sign-ups of merged profiles.

When two profiles of one person are merged, their sign-ups for a shift become one document. It
belongs to the remaining profile, the holder, and shows the better of the two places, such as
accepted rather than waitlisted.

Before format 6, ``displaced`` holds only the places that are not shown, by origin. From format 6,
``originals`` lists every profile's place and form responses (a part each), so that undoing the
merge can return them. See sign_ups/domain/originals.py.
"""

from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import counter_id
from services.activities.core.sign_ups.domain import originals, payloads, questions, terminations
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.domain.terminations import FAMILY, LEAVING, Termination
from services.activities.core.sign_ups.store.families import Families
from services.activities.core.sign_ups.store.sign_ups import COLLECTION
from shared.contracts.activities_sign_ups import SignUpWithdrawn
from shared.ids import id_from
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import outbox_entry
from shared.time.clock import system_clock


def repair_sign_ups(database: Db, progress: Progress) -> None:
    """Migrate to format 6, in four steps.

    1. Give ids to the options of sign-up forms.
    2. Convert ``displaced`` to ``originals``.
    3. For volunteers who have left, record leaving as the cause that ended their sign-ups.
    4. Withdraw the children who are signed up without a guardian.
    """
    without_ids = {"sign_up_form.questions": {"$elemMatch": {"option_ids": {"$exists": False}}}}
    rewrite(database["activities"], without_ids, _add_option_ids, progress)

    rows = database[COLLECTION]
    is_merged = [{"displaced": {"$exists": True}}, {"merged_from": {"$type": "string"}}]
    unconverted = {"$or": is_merged, "originals": {"$exists": False}}
    for row in rows.find(unconverted):
        _record_guardian_origins(database, row)
    rewrite(rows, unconverted, _convert_merged, progress)

    left_ids = database["people"].distinct("_id", {"status": "left", "merged_into": None})
    causes = [terminations.ACTIVITY, terminations.SUSPENSION]
    rows.update_many(
        {"volunteer_id": {"$in": left_ids}, "ended.by": {"$in": causes}},
        {"$set": {"ended.by": LEAVING}},
    )

    for child in list(Families(database).list_unaccompanied()):
        transaction(database, partial(_withdraw_child, database, child))


def _add_option_ids(activity: Document) -> Document:
    with_ids = [
        {"option_ids": [id_from("option", text) for text in question["options"]], **question}
        for question in activity["sign_up_form"]["questions"]
    ]
    return {"$set": {"sign_up_form.questions": with_ids}}


def _record_guardian_origins(database: Db, guardian: Document) -> None:
    """Mark the children whom a merged profile signed up, so that an undo returns them to it."""
    holder = guardian["volunteer_id"]
    for origin in {guardian.get("merged_from"), *guardian.get("displaced", ())} - {None, holder}:
        family = {"shift_id": guardian["shift_id"], "guardian_id": holder, "signed_up_by": origin}
        database[COLLECTION].update_many(
            {**family, "volunteer_id": {"$ne": holder}},
            {"$set": {"guardian_origin": origin, "answered_by": holder}},
        )


def _convert_merged(document: Document) -> Document:
    """Build the update that replaces ``displaced``, and shows the responses and family in it."""
    row = cast(SignUp, document)
    holder = row["volunteer_id"]
    best = originals.best_origin(row)
    shown = originals.record(row, best)
    if best != holder:
        shown["shared_with"] = holder  # nothing says who last edited these responses
        if shown["status"] not in ACTIVE_STATUSES:
            shown.pop("bound_at", None)  # counts as changed, so that an undo announces the status
    displaced = document.get("displaced", {})
    brought = [shown, *(originals.record(place, origin) for origin, place in displaced.items())]
    wanted = [part for part in brought if part is shown or part["status"] in ACTIVE_STATUSES]
    guardian_id = next(filter(None, (part.get("guardian_id") for part in wanted)), None)
    for part in brought:
        if part.get("guardian_id") == holder:
            part["guardian_id"] = part["origin"]
    # The holder's own part comes first.
    brought.sort(key=lambda part: part["origin"] != holder)
    fields: Document = {"originals": brought, "guardian_id": guardian_id}
    if any(part.get(name) for part in brought for name in questions.FORM_FIELDS):
        fields |= originals.combine_responses(brought)
    return {"$set": fields, "$unset": {"displaced": ""}}


def _withdraw_child(database: Db, child: SignUp, session: ClientSession) -> None:
    """End a child's sign-up and announce it. The worker gives the place to the waitlist."""
    termination = Termination("withdrawn", FAMILY)
    fields = terminations.termination_fields(child, termination)
    fields["revision"] = child["revision"] + 1
    extra = terminations.termination_event_data(child, termination, None)
    data = payloads.sign_up_data({**child, **fields}, **extra)
    event = outbox_entry(SignUpWithdrawn, child["_id"], data, at=system_clock())
    database[COLLECTION].update_one(
        {"_id": child["_id"]}, {"$set": fields, "$push": {"outbox": event}}, session=session
    )
    database["places"].update_one(
        {"_id": counter_id(child["shift_id"], child["role_id"])},
        {"$inc": {"taken": -1}},
        session=session,
    )
    database["people"].update_one(
        {"_id": child["volunteer_id"]},
        {"$pull": {"busy": {"sign_up_id": child["_id"]}}},
        session=session,
    )


def skip_reused_revisions(database: Db, _: Progress) -> None:
    """Migrate to format 8: raise the revisions of sign-ups that merges moved to at least 1,000.

    Those merges did not record the revisions of the sign-ups that they deleted, but other services'
    replicas still hold them. Continuing far above them avoids using a revision twice.
    """
    unused = 1_000
    for moved in database["merged_sign_ups"].find():
        database[COLLECTION].update_one({"_id": moved["_id"]}, {"$max": {"revision": unused}})
        database["people"].update_one(
            {"_id": moved["volunteer_id"]}, {"$max": {"deleted_sign_up_revision": unused}}
        )
