"""The page for moving a volunteer to another role or shift."""

from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.programme.views import serialise_activity
from services.activities.core.sign_ups.domain.rules import ShiftFull
from services.activities.core.sign_ups.operations.moves import MoveSignUp, move_sign_up
from services.activities.core.sign_ups.schemas import MoveInput
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the page, which is also open to a person in charge without a role.

    If the target role is full, the page asks whether to exceed its capacity.
    """
    routes = Pages("moving", __name__, url_prefix="/onsite")

    @routes.route("/<string:shift_id>/move/<string:sign_up_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def move_volunteer(shift_id: str, sign_up_id: str) -> Response:
        get_managed_activity_by_shift(shift_id, current(), context.store)
        row = context.store.sign_ups.get(sign_up_id)
        if row is None or row["shift_id"] != shift_id:
            raise NoSuchSignUp()
        full: list[str] = []
        form = Form()
        if form.sent and form.attempt(lambda: _submit_move(sign_up_id, form, full, context)):
            sign_up = form.result
            back = f"/onsite/{sign_up['shift_id']}#p-{sign_up['_id']}"
            zh = f"{row['name']}已调到{sign_up['role']}。"
            en = f"{row['name']} has been moved to {sign_up['role']}."
            return done(back, zh, en)
        activity = serialise_activity(
            context.store.activities.require(row["activity_id"]), context.store
        )
        open_shifts = [
            candidate
            for candidate in activity["shifts"]
            if not candidate["cancelled"] and candidate["end"] > context.clock()
        ]
        return show(
            "sign_ups/move.html",
            title=t("调岗", "Move volunteer"),
            status=form.status,
            back=(f"/onsite/{shift_id}", t("现场", "On site")),
            row=row,
            shifts=open_shifts,
            form=form,
            full=bool(full),
        )

    return routes


def _submit_move(sign_up_id: str, form: Form, full: list[str], context: Context) -> Any:
    """Move the sign-up and return it. If the target is full, add its ID to ``full`` and raise."""
    shift_id, _, role = form.value("to").partition(":")
    fields = {"shift_id": shift_id, "role_id": role, "over_places": form.ticked("over_places")}
    try:
        return move_sign_up(
            MoveSignUp(sign_up_id, current(), **MoveInput().load(fields)), context=context
        )
    except ShiftFull:
        full.append(sign_up_id)
        raise
