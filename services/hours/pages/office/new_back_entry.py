"""Office form to add a back-entry for a volunteer who attended a shift but could not check in."""

from datetime import datetime, timedelta
from typing import Any

from flask import Response, request

from services.hours.domain.amendments.presence import Presence
from services.hours.operations.amendments.file_back_entry import file_back_entry
from services.hours.pages.office.back_entries import HREF
from services.hours.pages.office.common import OfficeContext, rename_error_fields
from shared.pages import Form, Pages, done, show, t
from shared.pages.words import clock, day
from shared.web import allow, current
from shared.web.schemas import Id, Input, Instant, Prose, Text

_LOOK_BACK = timedelta(days=62)
_MAX_ACTIVITIES = 200


class BackEntryForm(Input):
    """The back-entry form: BackEntryBody with the volunteer's number in place of their id."""

    shift_id = Id(required=True)
    number = Text(required=True, max=40)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    role = Text(load_default="", min=0, max=100)
    reason = Prose(required=True, min=2, max=500)


def pages(context: OfficeContext) -> Pages:
    """Build /office/back-entries/new, prefilled from ``?shift_id=`` and ``?number=``."""
    routes = Pages("filing", __name__, url_prefix=f"{HREF}/new")

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def add_back_entry() -> Response:
        shifts = _shift_choices(context)
        form = Form(_initial_values(shifts))
        if form.sent and form.attempt(lambda: _submit_back_entry(form, context)):
            message = (
                "已提交。请上传证明，并由其他管理员审核。",
                "Back-entry saved. Upload evidence so that someone else can approve it.",
            )
            return done(f"{HREF}/{form.result['_id']}", *message)
        options = [(shift["shift_id"], shift["label"]) for shift in shifts]
        return show(
            "hours/office/new_back_entry.html",
            title=t("补录时长", "Add a back-entry"),
            status=form.status,
            form=form,
            shifts=options,
            back=(HREF, t("补录", "Back-entries")),
        )

    return routes


def _submit_back_entry(form: Form, context: OfficeContext) -> Any:
    body = form.load(BackEntryForm())
    reason = body.pop("reason")
    volunteer_id = context.directory(current()).require(body.pop("number"), "number")["_id"]
    with rename_error_fields(volunteer_id="number"):
        return file_back_entry(
            Presence(volunteer_id=volunteer_id, **body), reason, by=current(), context=context
        )


def _shift_choices(context: OfficeContext) -> list[dict[str, Any]]:
    """Return the shifts of the last two months, plus any named in the query string."""
    now = context.clock()
    paths = current().paths("organiser")
    activities = context.store.copies.ended_activities(
        paths, now - _LOOK_BACK, now, _MAX_ACTIVITIES
    )
    shift_id = request.args.get("shift_id", "")
    requested = context.store.copies.activity_for_shift(shift_id) if shift_id else None
    if requested and requested["_id"] not in {activity["_id"] for activity in activities}:
        activities.insert(0, requested)
    return [
        {**shift, "label": _shift_label(activity["title"], shift["start"], shift["end"])}
        for activity in activities
        for shift in activity["shifts"]
    ]


def _shift_label(title: str, start: datetime, end: datetime) -> str:
    return f"{day(start)} {clock(start)}–{clock(end)} {title}"


def _initial_values(shifts: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the form's initial values, including the times of the requested shift."""
    values: dict[str, Any] = {"number": request.args.get("number", "")[:40]}
    shift_id = request.args.get("shift_id", "")
    for shift in shifts:
        if shift["shift_id"] == shift_id:
            values |= {
                "shift_id": shift_id,
                "check_in_at": shift["start"],
                "check_out_at": shift["end"],
            }
    return values
