"""The organiser's page for an activity: view shifts, decide on sign-ups and send messages."""

from typing import Any
from urllib.parse import urlencode

from flask import Response, request
from marshmallow import fields, validate
from werkzeug.datastructures import MultiDict

from services.activities.applicants.views import find_double_bookings
from services.activities.context import Context
from services.activities.messages.api import MessageInput
from services.activities.messages.operations import SendMessage, send_message
from services.activities.messages.views import list_sent_messages
from services.activities.programme.domain.lifecycle import undo_deadline
from services.activities.programme.domain.records import ActivityView
from services.activities.programme.operations.series import list_later_weeks
from services.activities.programme.views import get_managed_activity, serialise_activity
from services.activities.rosters.api import RosterArgs
from services.activities.rosters.operations import RosterPage, read_roster_page
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.operations.decisions import (
    VERDICTS,
    DecideSeveral,
    decide_several,
)
from services.activities.sign_ups.operations.roster_access import Criteria
from services.activities.sign_ups.pages import organiser_labels as labels
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Prose

_PAGE_SIZE = 50


class ChosenInput(Input):
    """The selected sign-ups and the decision to apply to them."""

    people = fields.List(Id(), required=True, validate=validate.Length(min=1, max=200))
    verdict = fields.String(required=True, validate=validate.OneOf(VERDICTS))
    reason = Prose(load_default=None, allow_none=True, max=500)


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("applicants", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>")
    @allow("volunteer")
    def show_sign_ups(activity_id: str) -> Any:
        return render_page(activity_id, Form(), context)

    @routes.post("/<string:activity_id>/decide")
    @allow("volunteer")
    def decide_selected_sign_ups(activity_id: str) -> Any:
        form = Form()

        def apply_decision() -> Any:
            chosen = form.load(ChosenInput())
            message = DecideSeveral(
                activity_id, chosen["people"], chosen["verdict"], current(), chosen["reason"]
            )
            return chosen["verdict"], decide_several(message, context=context)

        if not form.attempt(apply_decision):
            if "people" in form.errors:
                form.errors["people"] = [t("请先勾选人员。", "Select at least one person.")]
            return render_page(activity_id, form, context)
        verdict, (count, refused) = form.result
        verb = {
            "accept": Bilingual("已录取", "accepted"),
            "decline": Bilingual("未录取或已移出名单", "declined or removed"),
            "withdraw": Bilingual("已代为取消报名", "cancelled on their behalf"),
        }[verdict]
        errors = [f"{name}：{error.text(language())}" for name, error in refused]
        zh, en = labels.summarise_bulk_action(verb, count, errors)
        return done(f"/organise/{activity_id}?{request.query_string.decode()}#people", zh, en)

    @routes.get("/<string:activity_id>/decide")
    @allow("volunteer")
    def redirect_to_sign_ups(activity_id: str) -> Any:
        """Show the page when the browser returns to the form's URL after sign-in."""
        return render_page(activity_id, Form(), context)

    settings: ActivitySettings = context.settings

    @routes.route("/<string:activity_id>/message", methods=["GET", "POST"])
    @allow("volunteer")
    def message_volunteers(activity_id: str) -> Any:
        caller, store = current(), context.store
        activity = get_managed_activity(activity_id, caller, store=store)
        initial = {"shift_id": request.args.get("shift_id", ""), "statuses": ["accepted"]}
        form = Form(initial)

        def send() -> Any:
            loaded = form.load(MessageInput())
            return send_message(SendMessage(activity_id, by=caller, **loaded), context=context)

        if form.sent and form.attempt(send):
            people = form.result["people"]
            return done(
                f"/organise/{activity_id}/message",
                f"消息已发给{people}人。",
                f"Sent to {people} people." if people != 1 else "Sent to one person.",
            )
        form.seconds = None  # no countdown: the error says to try again tomorrow
        return show(
            "applicants/message.html",
            title=t("给报名者发消息", "Message volunteers"),
            status=form.status,
            back=(f"/organise/{activity_id}", activity["title"]),
            form=form,
            activity=activity,
            sent=list_sent_messages(activity_id, caller, store=store),
            daily_limit=settings.messages_a_day,
            labels=labels,
        )

    return routes


def render_page(activity_id: str, form: Form, context: Context) -> Response:
    """Render the activity and its sign-ups, with any errors in ``form``."""
    store, caller, now = context.store, current(), context.clock()
    record = get_managed_activity(activity_id, caller, store=store)
    activity = serialise_activity(record, store)
    roster: RosterPage = {"items": [], "next_cursor": None, "counts": {}, "counted_all": None}
    args: JsonDict = {}
    if record["status"] != "draft":
        args, filter_form = _read_filters(activity), Form()
        if filter_form.attempt(lambda: _load_roster(activity_id, args, context)):
            roster = filter_form.result
        elif form.status == 200:
            form = filter_form
    return show(
        "applicants/people.html",
        title=activity["title"],
        status=form.status,
        back=("/organise", t("活动", "Activities")),
        activity=activity,
        form=form,
        roster=roster,
        overlaps=find_double_bookings(roster["items"], store=store, now=now),
        undo_deadline=undo_deadline(record, now),
        later_weeks=list_later_weeks(record, store),
        args=args,
        next_href=_next_page_url(activity_id, roster["next_cursor"]),
        labels=labels,
        now=now,
        manages=caller.reaches("organiser", record["organisation_path"]),
        has_ended=bool(record["ends_at"] and record["ends_at"] <= now),
    )


def _read_filters(activity: ActivityView) -> JsonDict:
    """Return the roster filters, defaulting to pending applications if there are any.

    For a course the default shows one lesson, because a decision applies to all lessons.
    """
    query = request.args
    pending_shift_ids = [
        shift["shift_id"]
        for shift in activity["shifts"]
        if any(role["applied"] for role in shift["roles"])
    ]
    if not query and pending_shift_ids:
        return {"status": "applied"} | (
            {"shift_id": pending_shift_ids[0]} if activity["course"] else {}
        )
    return {key: query[key] for key in ("shift_id", "status", "q", "cursor") if query.get(key)}


def _load_roster(activity_id: str, args: JsonDict, context: Context) -> RosterPage:
    schema = RosterArgs()
    loaded = schema.load(form_to_json(schema, MultiDict(args)))
    loaded.pop("limit")
    sort, cursor = loaded.pop("sort"), loaded.pop("cursor")
    criteria = Criteria(activity_id=activity_id, **loaded)
    return read_roster_page(criteria, sort, cursor, _PAGE_SIZE, current(), context=context)


def _next_page_url(activity_id: str, cursor: str | None) -> str:
    if not cursor:
        return ""
    filters = {
        key: value for key, value in request.args.items() if key in ("shift_id", "status", "q")
    }
    return f"/organise/{activity_id}?{urlencode({**filters, 'cursor': cursor})}#people"
