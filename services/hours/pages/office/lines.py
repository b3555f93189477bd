"""One credit, as a coordinator reads it: its explanation, and putting it right.

The right time goes to activities, which corrects the attendance; the hours follow. A back-entry is
taken back here.
"""

from typing import Any

from flask import Response

from services.hours.http.schemas import ReverseBody
from services.hours.operations.reverse_journal import must_be_hers_to_reverse, reverse_journal
from services.hours.pages.office.desk import Desk, refusal_of
from services.hours.views.office.one import one_credit
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language

HREF = "/office/hours/lines"


def pages(desk: Desk) -> Pages:
    """A page for each line of somebody's pass book."""
    routes = Pages("office_lines", __name__, url_prefix=HREF)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def one(key: str) -> Response:
        by = current()
        line, journal = one_credit(key, by=by, context=desk, language=language())
        times = {name: journal[name] for name in ("check_in_at", "check_out_at")}
        form = Form()
        if form.sent and form.attempt(lambda: _reverse(form, key, desk)):
            said = ("已收回，本人会收到说明。", "It is taken back; she is told why.")
            return done(f"{HREF}/{key}", *said)
        return show(
            "hours/office/line.html", title=t("更正时长", "Correct the hours"), line=line,
            form=form, status=form.status, back=_whose(line),
            times=EditForm(times, sent=False),  # submitted to the activities service
            why_not=refusal_of(lambda: must_be_hers_to_reverse(journal, by, desk.store)),
        )  # fmt: skip

    return routes


def _whose(line: dict[str, Any]) -> tuple[str, str]:
    """The way back: to her record."""
    name = (line["people"].get(line["volunteer_id"]) or {}).get("name")
    return f"/office/people/{line['volunteer_id']}", name or t("本人档案", "Her whole record")


def _reverse(form: Form, key: str, desk: Desk) -> Any:
    reason = form.load(ReverseBody())["reason"]
    return reverse_journal(
        key, reason, by=current(), context=desk)  # fmt: skip
