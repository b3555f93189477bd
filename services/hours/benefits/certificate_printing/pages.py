"""The office pages that print certificates for one volunteer or a selection.

The form posts a ``step``: "preview" shows the drafts, "edit" returns from there to the form, and
"issue", the default, issues them. A ``period`` is [from, to] as entered, where "" leaves that end
open. An organisation without signatories of its own uses those of the nearest one above.
"""

from datetime import date
from typing import Literal, NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.hours.benefits.certificate_printing.domain import (
    Print,
    PrintDrafts,
    PrintRequest,
    TooManyPeople,
)
from services.hours.benefits.certificate_printing.operations import (
    draft_print,
    get_print,
    list_latest_prints,
    load_people,
    print_certificates,
    summarise_print,
)
from services.hours.benefits.certificate_printing.schemas import PrintBody
from services.hours.benefits.certificate_printing.web import pdf_response
from services.hours.benefits.certificates.domain.certificate import CertificateRequest
from services.hours.benefits.certificates.domain.period import MAX_YEARS, DateRange
from services.hours.benefits.certificates.operations.gathering import gather_services
from services.hours.benefits.certificates.pages.office import OFFICE_HREF
from services.hours.benefits.certificates.pages.volunteer import posted_ticket, show_preview
from services.hours.benefits.certificates.store.signatories import find_signatories
from services.hours.benefits.certificates.views.previews import build_sheets
from services.hours.context import Context
from services.hours.core.access.views import log_read
from services.hours.core.ledger.domain.journals import volunteer_account
from shared.contracts.hours_people import MAX_PRINTED_PEOPLE
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.navigation import Link
from shared.pages.words import minutes
from shared.refusal import Refusal
from shared.security.identity_tickets import RELEASE_URL
from shared.storage.mongo import Document
from shared.web import allow, current

_REASONS = {
    "no_hours": Bilingual("没有可证明的时长", "No hours to certify"),
    "not_active": Bilingual("已停用或退出", "Suspended or left"),
    "no_signatories": Bilingual("记录时长的单位缺少签发人", "The issuer lacks a signatory"),
    "too_many_entries": Bilingual("记录过多，请缩短期间", "Too many entries for one period"),
}


class Row(NamedTuple):
    """A selected volunteer, with the reason why no period would give them a certificate."""

    volunteer_id: str
    name: str
    number: str
    minutes: int
    obstacle: Bilingual | None
    certified: int | None
    """The minutes that the chosen period would certify, if one is chosen and valid."""

    @property
    def left_out(self) -> int:
        return 0 if self.certified is None else max(0, self.minutes - self.certified)


class SignatoryQuestion(NamedTuple):
    """A link that sets the signatories and comes back, and the reason to follow it."""

    reason: Literal["missing", "departed", "unchecked"]
    href: str


def pages(context: Context) -> Pages:
    """Build the form, which takes ``?volunteer_ids=``, the result page and its PDF."""
    routes = Pages("certificate_prints", __name__, url_prefix=OFFICE_HREF)

    @routes.route("/print", methods=["GET", "POST"])
    @allow("coordinator")
    def create_print() -> Response:
        people = load_people(selected_ids(), by=current(), context=context)
        dates = {name: request.args.get(name, "") for name in ("from", "to")}
        form = Form({**dates, "language": "zh", "show_sex": True})

        def submit() -> Print:
            body = PrintRequest(**form.load(PrintBody()))
            return print_certificates(body, by=current(), context=context, reuses_same=True)

        def preview() -> PrintDrafts:
            body = PrintRequest(**form.load(PrintBody()))
            selected = load_people(body.volunteer_ids, by=current(), context=context)
            log_read(body.volunteer_ids, current(), context=context)
            return draft_print(body, selected, by=current(), context=context)

        step = request.form.get("step", "issue") if form.sent else None
        period = [form.value(name) for name in dates]
        rows = _build_rows(people, period, context)
        issue_label = t("开具证明", "Issue certificates" if people[1:] else "Issue certificate")
        if step == "preview" and form.attempt(preview):
            return show_preview(
                form.result.drafts,
                build_sheets(form.result.drafts, context=context),
                issue_label=issue_label,
                back=_back_link(people),
                warnings=_list_warnings(form.result, rows),
            )
        # If the period leaves out some hours, show the form again with that warning before issuing.
        # The coordinator has already seen it if she comes from the preview (which sends
        # ``fingerprint``) or from a form that was rendered for this period.
        is_reviewed = "fingerprint" in request.form or (
            request.form.get("shown_period") == "/".join(period)
        )
        must_review = step == "issue" and not is_reviewed and any(row.left_out for row in rows)
        if step == "issue" and not must_review and form.attempt(submit):
            count = len(form.result["numbers"])
            return done(
                f"{OFFICE_HREF}/prints/{form.result['_id']}",
                f"已开具 {count} 份证明。",
                agree(f"{count} certificate[s] issued.", count),
            )
        log_read((person["_id"] for person in people), current(), context=context)
        return show(
            "certificate_printing/new.html",
            title=t("打印服务证明", "Print certificates" if people[1:] else "Print a certificate"),
            status=form.status,
            back=_back_link(people),
            form=form,
            rows=rows,
            shown_period="/".join(period),
            must_review=must_review,
            issue_label=issue_label,
            periods=_list_periods(people, context.today),
            signatories=_ask_for_signatories(people, rows, context),
            latest_prints=list_latest_prints(by=current(), context=context),
            max_people=MAX_PRINTED_PEOPLE,
        )

    @routes.get("/prints/<string:print_id>")
    @allow("coordinator")
    def show_print(print_id: str) -> Response:
        record = get_print(print_id, current().volunteer_id, context=context)
        return show(
            "certificate_printing/print.html",
            title=t("已开具的证明", "Certificates issued"),
            back=(OFFICE_HREF, t("服务证明", "Certificates")),
            summary=summarise_print(record, by=current(), context=context),
            reasons=_REASONS,
            # The URL that issues a ticket for printing ID numbers, which this service does not
            # store. The page posts that ticket to the PDF's route.
            release_url=RELEASE_URL if current().has("administrator") else "",
        )

    @routes.route("/prints/<string:print_id>.pdf", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def download_print(print_id: str) -> Response:
        return pdf_response(print_id, posted_ticket(), context)

    return routes


def selected_ids() -> list[str]:
    """Return the ids in the query string, repeated or joined by commas. Raises TooManyPeople."""
    ids = [key for text in request.args.getlist("volunteer_ids") for key in text.split(",") if key]
    if len(set(ids)) > MAX_PRINTED_PEOPLE:
        raise TooManyPeople(most=MAX_PRINTED_PEOPLE)
    return ids


def _form_url(people: list[Document], **period: object) -> str:
    query = {"volunteer_ids": ",".join(person["_id"] for person in people), **period}
    return f"{OFFICE_HREF}/print?{urlencode(query, safe=',')}"


def _back_link(people: list[Document]) -> tuple[str, str]:
    if len(people) == 1:
        return f"/office/people/{people[0]['_id']}", people[0]["name"]
    return OFFICE_HREF, t("服务证明", "Certificates")


def _minutes_within(people: list[Document], period: list[str], context: Context) -> dict[str, int]:
    """Return by id the minutes that would be certified for [from, to], each a date or "".

    Leave out those whose request is invalid. Issuing reports the reason.
    """
    try:
        last = date.fromisoformat(period[1]) if period[1] else context.today
        first = date.fromisoformat(period[0]) if period[0] else None
        # As in issuing, the office always gets the longer period that imported hours allow.
        DateRange(first or last, last).must_be_certifiable(context.today, has_imports=True)
    except (ValueError, Refusal):
        return {}
    # The language and the gender do not affect the minutes.
    wanted = CertificateRequest(first or date.min, last, "zh", show_sex=False)
    gathered = gather_services(wanted, [person["_id"] for person in people], context=context)
    return {
        key: sum(part.minutes for part in by_issuer.values())
        for key, by_issuer in gathered.items()
        if not isinstance(by_issuer, Refusal)
    }


def _build_rows(people: list[Document], period: list[str], context: Context) -> list[Row]:
    keys = [volunteer_account(person["_id"]) for person in people]
    accounts = context.store.accounts.get_many(keys, None)
    within = _minutes_within(people, period, context) if any(period) else {}
    rows = []
    for person, key in zip(people, keys, strict=True):
        total = accounts.get(key, {}).get("minutes", 0)
        reason = ""
        if person["status"] != "active":
            reason = "not_active"
        elif not total:
            reason = "no_hours"
        certified = None if reason else within.get(person["_id"])
        names = person["_id"], person["name"], person["number"]
        rows.append(Row(*names, total, _REASONS.get(reason), certified))
    return rows


def _list_warnings(preview: PrintDrafts, rows: list[Row]) -> list[str]:
    """Name the people who would get no certificate, and the hours that the period leaves out."""
    reasons = {row["volunteer_id"]: _REASONS[row["reason"]] for row in preview.skipped}
    warnings = []
    for row in rows:
        if reason := reasons.get(row.volunteer_id):
            warnings.append(
                t(f"{row.name}：{reason.zh}，不予开具。", f"{row.name} is left out: {reason.en}.")
            )
        elif row.left_out:
            time = minutes(row.left_out)
            warnings.append(
                t(
                    f"{row.name}另有{time}不在所选期间内，未列入证明。",
                    f"{row.name}: this period leaves out {time}.",
                )
            )
    return warnings


def _list_periods(people: list[Document], today: date) -> list[Link]:
    year = today.year - MAX_YEARS
    starts = {
        t("全部时长", "All hours"): "",
        t(f"近十年（{year}年起）", f"Last ten years (from {year})"): str(date(year, 1, 1)),
        t("今年", "This year"): str(date(today.year, 1, 1)),
    }
    chosen = request.values.get("from", "")
    return [
        Link(_form_url(people, **{"from": first} if first else {}), label, first == chosen)
        for label, first in starts.items()
    ]


def _ask_for_signatories(
    people: list[Document], rows: list[Row], context: Context
) -> SignatoryQuestion | None:
    """Return the question to ask if somebody's signatories are missing or have left."""
    holder_ids = {row.volunteer_id for row in rows if not row.obstacle}
    paths = {person["organisation_path"] for person in people if person["_id"] in holder_ids}
    advice = None
    for path in sorted(paths):
        signatories = find_signatories(path, context.store)
        query = {"then": _form_url(people)}
        if signatories is None:
            return SignatoryQuestion("missing", f"{OFFICE_HREF}?{urlencode(query)}#signatories")
        # A town that inherits its county's signatories cannot change them, and enters its own.
        owner = context.store.replicas.known_organisation(signatories.profile["_id"])
        if can_change := current().reaches("coordinator", owner["path"]):
            query["organisation_id"] = owner["_id"]
        href = f"{OFFICE_HREF}?{urlencode(query)}#signatories"
        if signatories.outdated_fields:
            return SignatoryQuestion("departed", href)
        if can_change and signatories.is_from_departed:
            advice = SignatoryQuestion("unchecked", href)
    return advice
