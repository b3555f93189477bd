"""The page on which a cadre or her superior sends, withdraws and approves a hand-over."""

from urllib.parse import urlencode

import segno
from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.operations import list_powers
from services.volunteers.core.people.pages import labels
from services.volunteers.core.people.pages.lookup import require_volunteer_id
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.roles.views import visible_name
from services.volunteers.staff.powers.operations import authorise_power_list
from services.volunteers.workspace.work_handovers import domain
from services.volunteers.workspace.work_handovers.domain import OFFICE_URL, Office, WorkHandover
from services.volunteers.workspace.work_handovers.operations import sending
from services.volunteers.workspace.work_handovers.schemas import parts_field
from services.volunteers.workspace.work_handovers.store import find_latest, require_offices
from services.volunteers.workspace.work_handovers.views import build_link
from shared.contracts.volunteers import WORK_PARTS
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.schemas import Input, Text

_PERSONAL_POWERS = ("pairing", "adviser", "guardian")


class SuccessorMissing(Invalid):
    zh = "请填写接手人的姓名。她还没有账号的，请点“发邀请”。"
    en = "Enter the successor's name. If she has no account, choose “Invite her”."


class HandoverPage(Input):
    """The form. ``successor_id`` accepts a name, a phone or a volunteer number."""

    successor_id = Text(load_default="", max=60)
    parts = parts_field()


def pages(context: Context) -> Pages:
    routes = Pages("work_handovers", __name__, url_prefix=OFFICE_URL)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def hand_over_work() -> Response:
        """Show the pending hand-over of the caller or of ``?volunteer_id``, or else the form."""
        reader = context.store.people.get_actor(current().volunteer_id)
        predecessor = reader
        if (volunteer_id := request.args.get("volunteer_id")) and volunteer_id != reader["_id"]:
            predecessor = authorise_power_list(volunteer_id, actor=current(), context=context)
        form = Form({"parts": [*WORK_PARTS]})
        if form.sent and form.attempt(lambda: _send(form, predecessor, context)):
            return done(_url(predecessor["_id"]), "交接已发起。", "The hand-over has been sent.")
        latest = find_latest(predecessor["_id"], context.store)
        if latest and not (predecessor is reader or latest.is_managed_by(reader)):
            latest = None
        if latest and latest.status(context.clock()) in domain.PENDING:
            return _show_pending(latest, reader, form, context)
        offices = require_offices(reader, predecessor, context.store)
        return show(
            "work_handovers/form.html",
            status=form.status,
            form=form,
            latest=latest,
            latest_status=latest and latest.status(context.clock()),
            needs_approval=not domain.can_grant_all(reader, offices),
            **_describe_work(predecessor, None, offices, context),
        )

    @routes.post("/<string:hand_over_id>/withdraw")
    @allow("coordinator")
    def withdraw(hand_over_id: str) -> Response:
        sending.withdraw_handover(hand_over_id, actor=current(), context=context)
        return done("/office/grants", "交接已撤回，一切照旧。", "Withdrawn. Nothing has changed.")

    @routes.post("/<string:hand_over_id>/approve")
    @allow("administrator")
    def approve(hand_over_id: str) -> Response:
        sending.approve_handover(hand_over_id, actor=current(), context=context)
        return done("/office/grants", "交接已完成。", "The hand-over is complete.")

    return routes


def _url(predecessor_id: str) -> str:
    is_own = predecessor_id == current().volunteer_id
    return OFFICE_URL if is_own else f"{OFFICE_URL}?volunteer_id={predecessor_id}"


def _send(form: Form, predecessor: Volunteer, context: Context) -> WorkHandover:
    values = form.load(HandoverPage())
    successor_id = None
    if "invite" not in request.form:
        if not (text := values["successor_id"]):
            raise SuccessorMissing(field="successor_id")
        successor_id = require_volunteer_id(text, "successor_id", context)
    return sending.send_handover(
        values["parts"], successor_id, predecessor["_id"], actor=current(), context=context
    )


def _show_pending(
    handover: WorkHandover, reader: Volunteer, form: Form, context: Context
) -> Response:
    link = build_link(handover, current(), context)
    is_accepted = handover.status(context.clock()) == "accepted"
    return show(
        "work_handovers/pending.html",
        status=form.status,
        form=form,
        handover=handover,
        is_accepted=is_accepted,
        can_withdraw=handover.is_managed_by(reader),
        can_approve=is_accepted and domain.can_grant_all(reader, handover.offices),
        link=link,
        qr_code=link and segno.make(link, error="m").png_data_uri(scale=6, border=4),
        **_describe_work(handover.predecessor, handover, handover.offices, context),
    )


def _describe_work(
    predecessor: Volunteer, pending: WorkHandover | None, offices: list[Office], context: Context
) -> JsonDict:
    """Return the template values of the list of work. Other services add their lines to it."""
    organisations = {row.organisation["_id"]: row.organisation for row in offices}
    paths = tuple(organisation["path"] for organisation in organisations.values())
    query = [("organisation_id", key) for key in organisations]
    if pending:
        query.append(("sender_id", pending.sender["_id"]))
        query.append(("successor_id", pending.terms["successor_id"] or ""))
    powers = list_powers(predecessor, context.store)
    return {
        "title": t("工作交接", "Hand over work"),
        "predecessor_id": predecessor["_id"],
        "predecessor_name": visible_name(predecessor, current()),
        "is_own": predecessor["_id"] == current().volunteer_id,
        "organisation_names": [organisation["name"] for organisation in organisations.values()],
        "offices": offices,
        "role_labels": labels.ROLES,
        "part_query": urlencode(query),
        "team_names": [
            team["name"]
            for team in context.store.teams.led_by(predecessor["_id"])
            if team["status"] == "active" and team["organisation_path"].startswith(paths)
        ],
        "has_personal_powers": any(power["kind"] in _PERSONAL_POWERS for power in powers),
    }
