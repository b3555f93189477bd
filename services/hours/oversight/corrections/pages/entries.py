"""Office page where a coordinator views and corrects one hour entry.

Corrected times are posted to the activities service, whose attendance event updates the hours. A
back-entry is corrected on its activity's page, or reversed here.
"""

from typing import Any

from flask import Response

from services.hours.core.ledger.operations.reversal import authorise_reversal, reverse_journal
from services.hours.core.page_components.pages.office import OfficeContext, get_denial_message
from services.hours.oversight.corrections.schemas import ReverseBody
from services.hours.oversight.corrections.views.submissions import read_credit
from shared.office.back_entry_links import CORRECTION_URL
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language

HREF = "/office/hours/lines"


def pages(context: OfficeContext) -> Pages:
    """Build the detail page of a statement entry."""
    routes = Pages("office_lines", __name__, url_prefix=HREF)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_entry(key: str) -> Response:
        """Show an hour entry, and reverse it on request."""
        by = current()
        line, journal = read_credit(key, by=by, context=context, language=language())
        times = {name: journal[name] for name in ("check_in_at", "check_out_at")}
        form = Form()
        if form.sent and form.attempt(lambda: _reverse(form, key, context)):
            message = (
                "这条时长已冲销，系统会将原因通知志愿者。",
                "Entry reversed. The volunteer will be notified of the reason.",
            )
            return done(f"{HREF}/{key}", *message)
        return show(
            "corrections/entry.html",
            title=t("更正时长", "Correct hours"),
            line=line,
            form=form,
            status=form.status,
            correction_url=CORRECTION_URL.format(activity_id=journal["activity_id"]),
            back=_profile_link(line),
            times=EditForm(times, sent=False),  # submitted to the activities service
            denial_reason=get_denial_message(lambda: authorise_reversal(journal, by, context)),
        )

    return routes


def _profile_link(line: dict[str, Any]) -> tuple[str, str] | None:
    """Return the back link to the volunteer's profile, unless she belongs to another office."""
    person = line["people"].get(line["volunteer_id"])
    if person is None or not current().reaches("coordinator", person["organisation_path"]):
        return None
    name = person["name"] or t("志愿者资料", "Volunteer profile")
    return f"/office/people/{line['volunteer_id']}", name


def _reverse(form: Form, key: str, context: OfficeContext) -> Any:
    reason = form.load(ReverseBody())["reason"]
    return reverse_journal(key, reason, by=current(), context=context)
