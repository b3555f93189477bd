"""The public pages at /awards: rounds, notices with their objection form, and results."""

from flask import Response

from services.registers.context import Context
from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.notices import (
    OBJECTIONS,
    get_notice,
    list_notices,
    list_winners,
    submit_objection,
)
from services.registers.records.awards.cases.rounds import ROUNDS, list_started_rounds
from services.registers.records.awards.domain import NOMINEE_TYPES, accepts_nominations
from shared.cases import ANONYMOUS, SYSTEM, CaseRepository, schemas
from shared.cases.detail_rows import FieldRow, move_unit
from shared.cases.display import format_value
from shared.cases.forms import CaseForms
from shared.cases.names import Names
from shared.cases.refusals import NoSuchCase
from shared.pages import Form, Pages, done, show, t
from shared.web import allow

_IN_SUMMARY = ("title", "awarded_by", "nominee_type", "places", "starts", "nominate_by", "criteria")
"""The fields that a round's page states above its other rules."""


def pages(context: Context) -> Pages:
    routes = Pages("public_awards", __name__, url_prefix="/awards")
    rounds = CaseRepository(ROUNDS, context)  # every field of a round is public

    @routes.get("")
    @allow("public")
    def list_awards() -> Response:
        return show(
            "awards/public_list.html",
            title=_back()[1],
            notices=list_notices(context),
            today=context.today.isoformat(),
            accepts_nominations=accepts_nominations,
            rounds=list_started_rounds(context),
        )

    @routes.get("/<string:award_id>")
    @allow("public")
    def show_round(award_id: str) -> Response:
        award = rounds.get(award_id, by=SYSTEM)
        names = Names(ROUNDS, [award], context)
        return show(
            "awards/public_round.html",
            title=award["title"],
            back=_back(),
            award=award,
            details=[
                move_unit(FieldRow(t(*field.words), text))
                for field in ROUNDS.fields
                if field.name not in _IN_SUMMARY and award[field.name] is not False
                if (text := format_value(field, award[field.name], names))
                if text != award["awarded_by"]
            ],
            open_to=t(*NOMINEE_TYPES[award["nominee_type"]]),
            is_accepting=accepts_nominations(award, context.today.isoformat()),
            winners=list_winners(award_id, context),
        )

    @routes.route("/notices/<string:nomination_id>", methods=("GET", "POST"))
    @allow("public", secret=True)
    def show_notice(nomination_id: str) -> Response:
        return _notice_page(nomination_id, context)

    @routes.get("/certificates/<string:nomination_id>")
    @allow("public")
    def verify_certificate(nomination_id: str) -> Response:
        nomination = CaseRepository(NOMINATIONS, context).get(nomination_id, by=SYSTEM)
        if not nomination["awarded_on"]:
            raise NoSuchCase
        is_valid = nomination["status"] == "awarded"
        return show(
            "awards/verification.html",
            title=t("查验荣誉证书", "Verify a certificate of honour"),
            back=_back(),
            award=rounds.get(nomination["award_id"], by=SYSTEM),
            number=nomination["number"],
            awarded_on=nomination["awarded_on"],
            is_valid=is_valid,
            winner=nomination["name"] if is_valid and nomination["has_consent"] else "",
        )

    @routes.after_request
    def forbid_indexing(response: Response) -> Response:
        """Keep a notice from outliving its period in a search engine."""
        response.headers["X-Robots-Tag"] = "noindex, noarchive"
        return response

    return routes


def _notice_page(nomination_id: str, context: Context) -> Response:
    notice = get_notice(nomination_id, context)
    form = Form()
    schema = schemas.input_schema("award_objection", OBJECTIONS.input_fields, for_form=True)
    if form.sent and form.attempt(
        lambda: submit_objection(nomination_id, form.load(schema), context)
    ):
        number = form.result["number"]
        return done(
            "/awards",
            f"异议已提交，编号{number}。核查结束前，不会向其授予荣誉。",
            f"Objection {number} received. No award will be made until it has been decided.",
        )
    return show(
        "awards/notice.html",
        title=notice["honour"] + t("公示", ": public notice"),
        status=form.status,
        back=_back(),
        nominee=notice,
        form=form,
        controls=CaseForms(OBJECTIONS, context, ANONYMOUS).controls(OBJECTIONS.input_fields),
    )


def _back() -> tuple[str, str]:
    return "/awards", t("评选公示", "Award notices")
