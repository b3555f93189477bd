"""Certificate pages for volunteers, the public and the office.

Volunteers create and download their own under /my/certificates. The public verification page uses
no sign-in, scripts or external resources. The office sets signatories and revokes certificates.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any
from zoneinfo import ZoneInfo

from flask import Response, make_response, render_template, request

from services.hours.certificates.domain.certificate import Certificate, CertificateRequest
from services.hours.certificates.domain.labels import (
    LABELS,
    PAGE_LABELS,
    format_date,
    format_duration,
    format_gender,
    format_period,
    format_spans,
)
from services.hours.certificates.domain.period import MAX_YEARS, DateRange
from services.hours.certificates.domain.previews import fingerprint_drafts
from services.hours.certificates.domain.refusals import CertificatePeriodInvalid, TooManyChecks
from services.hours.certificates.operations.issuers import set_signatories
from services.hours.certificates.operations.issuing import issue_certificates, preview_certificates
from services.hours.certificates.operations.revocation import revoke_certificate
from services.hours.certificates.operations.verification import check_certificate
from services.hours.certificates.schemas import CertificateBody, IssuerBody, RevokeBody
from services.hours.certificates.views.issued import list_issued
from services.hours.certificates.views.listing import (
    activities_to_certify,
    default_start,
    list_own_certificates,
    start_of_imports,
)
from services.hours.certificates.views.previews import PreviewSheet, PrintedText, build_sheets
from services.hours.certificates.web import certificate_pdf
from services.hours.context import Context
from services.hours.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.page_components.pages.office import OfficeContext
from shared.language.english import agree
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.navigation import Link
from shared.replicas.branches import branch_id_of
from shared.replicas.site import load_site
from shared.security.identity_tickets import RELEASE_URL, TICKET_FIELD
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.problems import language
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Id, Text

VOLUNTEER_HREF = "/my/certificates"
# With more activities than this, the form has no tick boxes and certifies all of them.
_MAX_CHOICES = 200
# Form fields that the preview does not copy into its own form.
_NOT_KEPT = ("csrf", "command", "step", "fingerprint")

_STATUS = {"unknown": 404, "too_many": 429}
_HEADERS = {
    # The URL contains the verification code, so hide it from referrers and search engines.
    "Referrer-Policy": "no-referrer",
    "X-Robots-Tag": "noindex, nofollow",
    "X-Frame-Options": "DENY",
    "Content-Security-Policy": (
        "default-src 'none'; style-src 'self'; form-action 'self'; base-uri 'none'; "
        "frame-ancestors 'none'"
    ),
    "Cache-Control": "no-store",
}

OFFICE_HREF = "/office/hours/certificates"
# The issuer's printed name, its two signatories (the person responsible and the person handling)
# and its contact details.
_FIELDS = ("name", "responsible", "handler", "contact")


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
        first, last = _requested_period(context)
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
            return done(
                VOLUNTEER_HREF,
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
            periods=_period_choices((first, last), context),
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


def _requested_period(context: Context) -> tuple[str, str]:
    """Return the unparsed start and end dates, by default from ``default_start`` to today."""
    first = request.values.get("from") or default_start(current().volunteer_id, context=context)
    return str(first), request.values.get("to") or context.today.isoformat()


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


def _period_choices(chosen: tuple[str, str], context: Context) -> list[Link]:
    """Offer this year, last year, and all that one certificate can cover."""
    today = context.today
    earliest = date(today.year - MAX_YEARS + 1, 1, 1)
    longest = t("近十年", "Last ten years")
    if imports_from := start_of_imports(current().volunteer_id, context=context):
        earliest = min(earliest, imports_from)
        longest = t("全部，含导入的历史时长", "All, with imported hours")
    periods = {
        t("今年", "This year"): (date(today.year, 1, 1), today),
        t("去年", "Last year"): (date(today.year - 1, 1, 1), date(today.year - 1, 12, 31)),
        longest: (earliest, today),
    }
    since_last_year = (date(today.year - 1, 1, 1), today)
    # The default period of a volunteer who has no hours this year needs a link too.
    if tuple(map(str, since_last_year)) == chosen:
        periods = {t("去年至今", "Since last year"): since_last_year, **periods}
    return [
        Link(
            f"{VOLUNTEER_HREF}/new?from={first}&to={last}", label, (str(first), str(last)) == chosen
        )
        for label, (first, last) in periods.items()
    ]


def verification_pages(context: Context) -> Pages:
    """Build the form at /certificates/ and the QR code target /certificates/<number>?c=<code>."""
    routes = Pages("check_certificate", __name__, url_prefix="/certificates")

    @routes.get("/")
    @allow("public")
    def verification_form() -> Response:
        """Show the verification form, or its result if a number was submitted."""
        number = request.args.get("number", "")
        return verify(number) if number else _render({"state": None}, context.zone)

    @routes.get("/<string:number>")
    @allow("public")
    def show_certificate(number: str) -> Response:
        """Show a certificate's status and printed details."""
        return verify(number)

    def verify(number: str) -> Response:
        address = client_network()
        try:
            result = check_certificate(
                number, request.args.get("c", ""), address=address, context=context
            )
        except TooManyChecks as error:
            return _render({"state": "too_many", "seconds": error.seconds}, context.zone)
        return _render(result, context.zone)

    return routes


def _render(result: Mapping[str, Any], zone: ZoneInfo) -> Response:
    """Render the verification page.

    ``result["state"]`` is None for the empty form, "stands" (valid), "superseded", "revoked",
    "unknown" or "too_many". ``since`` is when the certificate became invalid, and ``seconds`` is
    the wait after too many attempts.
    """
    lang = language()
    labels = PAGE_LABELS[lang]
    state = result["state"]
    since = result.get("since")
    params = {
        "since": f"{since.astimezone(zone):%Y-%m-%d %H:%M}" if since else "",
        "seconds": result.get("seconds", 0),
    }
    body = render_template(
        "certificates/verification.html",
        words={**LABELS[lang], **labels},
        state=state,
        more=labels[f"{state}_more"].format_map(params) if state else "",
        certificate=result.get("certificate"),
        printed_period=lambda period: format_period(period, lang),
        printed_day=lambda iso: format_date(iso, lang),
        length=lambda minutes: format_duration(minutes, lang),
        sex=lambda value: format_gender(value, lang),
        clocks=lambda spans: format_spans(spans, zone, lang),
    )
    response = make_response(body, _STATUS.get(state or "", 200))
    response.headers.update(_HEADERS)
    response.headers["Content-Language"] = "zh-CN" if lang == "zh" else "en"
    if params["seconds"]:
        response.headers["Retry-After"] = str(params["seconds"])
    return response


class SignatoryForm(IssuerBody):
    """The signatories and contact printed on an organisation's certificates."""

    organisation_id = Id(required=True)


class RevocationForm(RevokeBody):
    """The certificate to revoke and the reason."""

    number = Text(required=True, max=40)


def office_pages(context: OfficeContext) -> Pages:
    """Build the page that finds and revokes certificates and sets the signatories."""
    routes = Pages("office_papers", __name__, url_prefix=OFFICE_HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def manage_certificates() -> Response:
        """List the issued certificates. A refused revocation lists only its own."""
        requested_id = request.args.get("organisation_id")
        units, organisation_id = context.select_organisation(current(), "coordinator", requested_id)
        lock_for_edit(organisation_id)
        issuer, inherited_from = _load_signatories(organisation_id, context)
        # If none are set here or above, suggest the caller and the site's contact in the form.
        if needs_signatories := not issuer["responsible"]:
            caller = context.store.copies.person(current().volunteer_id) or {}
            path = (context.store.copies.organisation(organisation_id) or {}).get("path", "")
            contact = load_site(context.store.database, branch_id_of(path)).contact
            issuer |= {"handler": caller.get("name") or current().name, "contact": contact}
        forms = {
            "issuer": EditForm({**issuer, "organisation_id": organisation_id}, name="issuer"),
            "revoke": Form(name="revoke"),
        }
        term = request.values.get("number", "").strip()[:40]
        if _submit_forms(forms, context):
            if forms["revoke"].sent:
                revoked = f"{OFFICE_HREF}?number={forms['revoke'].result['_id']}"
                return done(revoked, "证明已撤销。", "Certificate revoked.")
            return done(
                f"{OFFICE_HREF}?organisation_id={organisation_id}", "签发人已保存。", "Saved."
            )
        return show(
            "certificates/office.html",
            title=t("服务证明", "Certificates"),
            forms=forms,
            filters=Form({"number": term, "organisation_id": organisation_id}, name="filters"),
            units=units,
            organisation=dict(units).get(organisation_id, "").strip(),
            **list_issued(organisation_id, term, cursor(), by=current(), context=context),
            inherited=inherited_from,
            needs_signatories=needs_signatories,
            where=organisation_id,
            status=max(form.status for form in forms.values()),
        )

    return routes


def _load_signatories(
    organisation_id: str, context: OfficeContext
) -> tuple[dict[str, Any], str | None]:
    """Return the signatories and the name of the ancestor they are inherited from, if any.

    Raises OutOfScope.
    """
    organisation = context.store.copies.organisation(organisation_id)
    if organisation is None:
        return dict.fromkeys(_FIELDS, ""), None
    current().must_reach("coordinator", organisation["path"])
    ids = [part for part in reversed(organisation["path"].split("/")) if part]
    row = context.store.certificates.issuers.nearest(ids) or {}
    values = {name: row.get(name) or "" for name in _FIELDS}
    if not row or row["_id"] == organisation_id:
        return values, None
    ancestor = context.store.copies.organisation(row["_id"]) or {}
    return values, str(ancestor.get("name", ""))


def _submit_forms(forms: dict[str, Form], context: OfficeContext) -> bool:
    issuer = forms["issuer"]
    revoke = forms["revoke"]
    kwargs: dict[str, Any] = {"by": current(), "context": context}

    def save_signatories() -> Any:
        body = issuer.load(SignatoryForm())
        return set_signatories(body.pop("organisation_id"), body, **kwargs)

    def apply_revocation() -> Any:
        body = revoke.load(RevocationForm())
        return revoke_certificate(body["number"], body["reason"], **kwargs)

    if issuer.sent:
        return issuer.attempt(save_signatories)
    return revoke.sent and revoke.attempt(apply_revocation)
