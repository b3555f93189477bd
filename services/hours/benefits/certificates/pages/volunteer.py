"""The pages on which a volunteer previews, creates and downloads her certificates."""

from collections.abc import Sequence
from datetime import date
from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.hours.benefits.certificates.domain.certificate import Certificate, CertificateRequest
from services.hours.benefits.certificates.domain.labels import (
    format_date,
    format_period,
)
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.certificates.domain.previews import fingerprint_drafts
from services.hours.benefits.certificates.domain.refusals import CertificatePeriodInvalid
from services.hours.benefits.certificates.operations.issuing import (
    issue_certificates,
    preview_certificates,
)
from services.hours.benefits.certificates.schemas import CertificateBody
from services.hours.benefits.certificates.views.listing import (
    activities_to_certify,
    earliest_start,
    list_own_certificates,
)
from services.hours.benefits.certificates.views.previews import (
    PreviewSheet,
    PrintedText,
    build_sheets,
)
from services.hours.benefits.certificates.web import certificate_pdf
from services.hours.context import Context
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from shared.language.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.pages.navigation import Link
from shared.security.identity_tickets import RELEASE_URL, TICKET_FIELD
from shared.web import allow, current
from shared.web.problems import language

VOLUNTEER_HREF = "/my/certificates"
# With more activities than this, the form has no tick boxes and certifies all of them.
_MAX_CHOICES = 200
# Form fields that the preview does not copy into its own form.
_NOT_KEPT = ("csrf", "command", "step", "fingerprint")


def volunteer_pages(context: Context) -> Pages:
    """Build the certificate list, the creation form and the PDF download."""
    routes = Pages("certificates_mine", __name__, url_prefix=VOLUNTEER_HREF)

    @routes.get("")
    @allow("volunteer")
    def list_my_certificates() -> Response:
        """List the caller's certificates and their status, newest first."""
        volunteer_id = current().volunteer_id
        page = list_own_certificates(volunteer_id, cursor(), PAGE_SIZE, context=context)
        return show(
            "certificates/list.html",
            title=t("我的证明", "My certificates"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            issued_numbers=request.args.getlist("issued"),
            release_url=RELEASE_URL,
            next_href=next_page_url(VOLUNTEER_HREF, page["next_cursor"]),
            printed_day=lambda iso: format_date(iso, language()),
            printed_period=lambda period: format_period(period, language()),
        )

    @routes.route("/<string:number>.pdf", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def download_pdf(number: str) -> Response:
        """Download a valid certificate as a PDF. A posted ticket adds the ID number."""
        return certificate_pdf(number, posted_ticket(), context)

    @routes.route("/new", methods=["GET", "POST"])
    @allow("volunteer")
    def create_certificates() -> Response:
        """Preview or create certificates for a chosen period and selection of activities."""
        earliest = earliest_start(current().volunteer_id, context=context)
        all_hours = (earliest.isoformat(), context.today.isoformat())
        first = request.values.get("from") or all_hours[0]
        last = request.values.get("to") or all_hours[1]
        form = Form({"from": first, "to": last, "language": language(), "show_sex": True})
        activities = _certifiable_activities(form, (first, last), context)

        # "preview", "issue", or "edit", which returns from the preview to the form.
        step = request.form.get("step", "issue") if form.sent and not form.errors else None

        def act() -> list[Certificate]:
            run = preview_certificates if step == "preview" else issue_certificates
            return run(_build_request(form, len(activities)), by=current(), context=context)

        if step == "preview" and form.attempt(act):
            return show_preview(
                form.result,
                [
                    sheet
                    for draft in form.result
                    for sheet in build_sheets([draft], context=context)
                ],
                issue_label=t("开具证明", "Create certificate"),
                back=(VOLUNTEER_HREF, t("我的证明", "My certificates")),
            )
        if step == "issue" and form.attempt(act):
            count = len(form.result)
            issued = urlencode([("issued", certificate["_id"]) for certificate in form.result])
            return done(
                f"{VOLUNTEER_HREF}?{issued}",
                f"已开具 {count} 份证明，请下载。",
                agree(f"{count} certificate[s] [is|are] ready to download.", count),
            )
        # ``first`` holds the form's initial values: every activity starts ticked.
        form.first["activity_ids"] = [activity["activity_id"] for activity in activities]
        return show(
            "certificates/new.html",
            title=t("开具证明", "Create a certificate"),
            status=form.status,
            back=(VOLUNTEER_HREF, t("我的证明", "My certificates")),
            form=form,
            activities=activities,
            days=[date.fromisoformat(first), date.fromisoformat(last)] if activities else [],
            periods=_period_choices((first, last), earliest, context.today),
            covers_all_hours=(first, last) == all_hours,
            all_of_them=len(activities) > _MAX_CHOICES,
        )

    return routes


def posted_ticket() -> str | None:
    """Return the posted ticket, which authorises printing ID numbers, or None for a GET.

    None means a PDF without ID numbers. A POST without a ticket gives "", which is refused.
    """
    return request.form.get(TICKET_FIELD, "") if request.method == "POST" else None


def show_preview(
    drafts: Sequence[Certificate],
    sheets: Sequence[PreviewSheet],
    *,
    issue_label: str,
    back: tuple[str, str],
    warnings: Sequence[str] = (),
) -> Response:
    """Render unsigned certificates, with a button that posts the submitted form again.

    The page adds the drafts' fingerprint, so that issuing is refused if their content changes.
    """
    fields = [field for field in request.form.items(multi=True) if field[0] not in _NOT_KEPT]
    return show(
        "certificates/preview.html",
        title=t("预览证明", "Preview"),
        back=back,
        sheets=sheets,
        printed=PrintedText,
        fields=[*fields, ("fingerprint", fingerprint_drafts(drafts))],
        issue_label=issue_label,
        warnings=warnings,
    )


def _certifiable_activities(
    form: Form, period: tuple[str, str], context: Context
) -> list[dict[str, Any]]:
    """Return the activities that can be certified, or add a form error if the period is invalid."""
    days: list[date] = []
    for name, text in zip(("from", "to"), period, strict=True):
        try:
            days.append(date.fromisoformat(text))
        except ValueError:
            form.wrong(name, t("请选择日期。", "Choose a date."))
    if len(days) < 2:
        return []
    volunteer_id = current().volunteer_id
    today = context.today
    try:
        return activities_to_certify(volunteer_id, DateRange(*days), today, context=context)
    except CertificatePeriodInvalid as error:
        form.wrong("to", error.text(language()))
        return []


def _build_request(form: Form, activity_count: int) -> CertificateRequest:
    """Build the request, with no activity filter if all are ticked. Raises ValidationError."""
    body = form.load(CertificateBody())
    chosen = body["activity_ids"]
    is_subset = chosen is not None and len(set(chosen)) < activity_count
    return CertificateRequest(**{**body, "activity_ids": frozenset(chosen) if is_subset else None})


def _period_choices(chosen: tuple[str, str], earliest: date, today: date) -> list[Link]:
    """Offer all her hours, this year and last year."""
    periods = {
        t("全部时长", "All my hours"): (earliest, today),
        t("今年", "This year"): (date(today.year, 1, 1), today),
        t("去年", "Last year"): (date(today.year - 1, 1, 1), date(today.year - 1, 12, 31)),
    }
    return [
        Link(
            f"{VOLUNTEER_HREF}/new?from={first}&to={last}", label, (str(first), str(last)) == chosen
        )
        for label, (first, last) in periods.items()
    ]
