"""Pages under /my/certificates, where volunteers create and download their own certificates."""

from datetime import date
from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.domain.certificates.certificate import CertificateRequest
from services.hours.domain.certificates.formatting import format_date
from services.hours.domain.certificates.period import DateRange
from services.hours.domain.certificates.refusals import CertificatePeriodInvalid
from services.hours.http.certificate_schemas import CertificateBody
from services.hours.operations.certificates.issue_certificates import issue_certificates
from services.hours.operations.certificates.prepare_download import prepare_download
from services.hours.pages.common import PAGE_SIZE, cursor, next_page_url
from services.hours.views.certificates.choices import activities_to_certify, start_of_imports
from services.hours.views.certificates.listing import list_own_certificates
from services.hours.views.certificates.rendering import render_certificate
from shared.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.pages.words import minutes
from shared.stored_texts import localise
from shared.web import allow, current
from shared.web.problems import language

HREF = "/my/certificates"
_MAX_CHOICES = 200


def pages(context: Context) -> Pages:
    """Build the certificate list, the creation form and the PDF download."""
    routes = Pages("certificates_mine", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("volunteer")
    def list_my_certificates() -> Response:
        """List the caller's certificates and their status, newest first."""
        volunteer_id = current().volunteer_id
        page = list_own_certificates(volunteer_id, cursor(), PAGE_SIZE, context=context)
        return show(
            "hours/certificates.html",
            title=t("我的证明", "My certificates"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            next_href=next_page_url(HREF, page["next_cursor"]),
            printed_day=lambda iso: format_date(iso, language()),
        )

    @routes.get("/<string:number>.pdf")
    @allow("volunteer")
    def download_pdf(number: str) -> Response:
        """Download a valid certificate as a PDF."""
        certificate, signer = prepare_download(number, by=current(), context=context)
        response = Response(
            render_certificate(certificate, signer, context=context),
            mimetype="application/pdf",
        )
        response.headers["Content-Disposition"] = f'attachment; filename="certificate-{number}.pdf"'
        response.headers["Cache-Control"] = "no-store"
        return response

    @routes.route("/new", methods=["GET", "POST"])
    @allow("volunteer")
    def create_certificates() -> Response:
        """Create certificates for a chosen period and selection of activities."""
        today = context.today
        first, last = _requested_period(today)
        form = Form({"from": first, "to": last, "language": language(), "show_sex": True})
        activities = _certifiable_activities(form, context)

        def act() -> Any:
            certificate_request = _build_request(form, len(activities))
            return issue_certificates(certificate_request, by=current(), context=context)

        if form.sent and not form.errors and form.attempt(act):
            count = len(form.result)
            return done(
                HREF,
                f"已开具 {count} 份证明，请下载。",
                agree(f"{count} certificate[s] [is|are] ready to download.", count),
            )
        form.first["activity_ids"] = [activity["activity_id"] for activity in activities]
        return show(
            "hours/make_certificate.html",
            title=t("开具证明", "Create a certificate"),
            status=form.status,
            back=(HREF, t("我的证明", "My certificates")),
            form=form,
            activities=activities,
            imports_from=start_of_imports(current().volunteer_id, context=context),
            to_choose=[
                (activity["activity_id"], _activity_label(activity))
                for activity in activities[:_MAX_CHOICES]
            ],
            all_of_them=len(activities) > _MAX_CHOICES,
        )

    return routes


def _requested_period(today: date) -> tuple[str, str]:
    """Return the unparsed start and end dates, defaulting to the year to date."""
    first = request.values.get("from") or date(today.year, 1, 1).isoformat()
    return first, request.values.get("to") or today.isoformat()


def _certifiable_activities(form: Form, context: Context) -> list[dict[str, Any]]:
    """Return the activities that can be certified, or add a form error if the period is invalid."""
    days: list[date] = []
    for name, text in zip(("from", "to"), _requested_period(context.today), strict=True):
        try:
            days.append(date.fromisoformat(text))
        except ValueError:
            form.wrong(name, t("请选择日期。", "Choose a date."))
    if len(days) < 2:
        return []
    volunteer_id, today = current().volunteer_id, context.today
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


def _activity_label(line: dict[str, Any]) -> str:
    if line["day"] is None:
        label = t("导入的历史时长", "Imported hours")
        return f"{label} · {line['title']} · {minutes(line['minutes'])}"
    text = f"{localise(line['title'], language())} · {line['day']} · {minutes(line['minutes'])}"
    return text + (t("（补录）", " (back-entry)") if line["back_entry"] else "")
