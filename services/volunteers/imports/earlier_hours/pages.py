"""Pages for reviewing, approving and reversing imports of earlier hours.

A submitted import needs a second coordinator's approval, unless there is none and the submitter
approves it alone. A background job then credits the hours. Reversing takes back only the hours,
whereas the import's undo also removes the people whom it added. ``carried_minutes`` are a time
bank's balances that became time credits.
"""

from pathlib import PurePath

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.people.pages.badges import Badge
from services.volunteers.imports.earlier_hours.domain import HoursImport, can_reverse
from services.volunteers.imports.earlier_hours.operations import (
    approval_conditions,
    decisions,
    reversal_impact,
)
from services.volunteers.imports.earlier_hours.operations.columns import MAX_SOURCE_LENGTH
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.earlier_hours.operations.totals import (
    forecast_totals,
    read_credited_totals,
)
from services.volunteers.imports.earlier_hours.schemas import (
    HoursImportReason,
    HoursImportReversal,
    HoursImportTerms,
    HoursSource,
)
from services.volunteers.imports.earlier_hours.views import (
    list_imports,
    read_left_out,
    read_rows,
    rows_as_csv,
)
from shared.conditions import is_blocked
from shared.impacts.domain import Consent, Impact
from shared.impacts.pages import Confirmable, Summary, describe_impact, serve_confirmation
from shared.imports.jobs import list_edits
from shared.imports.page_config import Begin
from shared.imports.undo.state import can_undo
from shared.imports.web import file_response
from shared.pages import Bilingual, Form, Pages, done, fragment, show, t
from shared.pages.words import minutes
from shared.parsing.identity_numbers import redact
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language

UPLOAD_URL = "/office/people/import-hours"
UPLOAD_TITLE = Bilingual("导入历史时长", "Import earlier hours")
TEMPLATES = "earlier_hours"
_URL = f"{UPLOAD_URL}/records"
_TITLE = Bilingual("历史时长审核", "Review earlier hours")
_PAGE_SIZE = 50
_STATUSES = {
    "pending": (Bilingual("待审核", "Pending"), "warning"),
    "approving": (Bilingual("正在计入", "Crediting"), "info"),
    "approved": (Bilingual("已通过", "Approved"), "success"),
    "rejected": (Bilingual("已驳回", "Rejected"), "danger"),
    "reversing": (Bilingual("正在冲销", "Reversing"), "info"),
    "reversed": (Bilingual("已冲销", "Reversed"), "danger"),
}
_DECISIONS = {
    "approve": Bilingual("通过", "Approved"),
    "reject": Bilingual("驳回", "Rejected"),
    "reverse": Bilingual("冲销", "Reversed"),
}


class HoursUpload(Begin, HoursSource):
    """The upload form's fields other than the files."""


def name_source(job: Document) -> Document:
    """Name the source of the hours that came with a list of people: the file."""
    name = PurePath(job["file_name"]).stem
    return {"source": " ".join(redact(name).split())[:MAX_SOURCE_LENGTH] or job["file_name"]}


def pages(context: Context) -> Pages:
    """Build the list of submitted imports and the page of each."""
    routes = Pages("earlier_hours", __name__, url_prefix=_URL)

    @routes.get("")
    @allow("coordinator")
    def list_submitted() -> Response:
        records = list_imports(context.store, current().paths("coordinator"))
        records.sort(key=lambda record: record["status"] != "pending")
        return show(
            f"{TEMPLATES}/list.html",
            title=str(_TITLE),
            back=(UPLOAD_URL, str(UPLOAD_TITLE)),
            records=[(record, _status_badge(record)) for record in records],
            href=_URL,
        )

    @routes.route("/<string:import_id>", methods=["GET", "POST"])
    @allow("coordinator")
    def review(import_id: str) -> Response:
        by = current()
        form = Form()
        href = f"{_URL}/{import_id}"
        record = decisions.get_import(import_id, by, context=context)
        if form.sent and form.attempt(lambda: _decide(import_id, form, context)):
            return done(href, "已处理。", "Decision saved.")
        if request.args.get("format") == "csv":
            data = rows_as_csv(record, by, language(), context=context)
            return file_response(data, "earlier-hours", "csv", "历史时长")
        running = record["status"] in ("approving", "reversing")
        after = request.args.get("after", "")
        rows = (
            [] if running else list(read_rows(record, by, after, _PAGE_SIZE + 1, context=context))
        )
        # One extra row shows that there is a next page, which starts after the last row shown.
        last = rows[-2].group["volunteer_id"] if len(rows) > _PAGE_SIZE else ""
        staff = [*record["submitters"], *(decision["by"] for decision in record["decisions"])]
        return show(
            f"{TEMPLATES}/review.html",
            title=t("历史时长：", "Earlier hours: ") + record["source"],
            status=form.status,
            back=(_URL, str(_TITLE)),
            form=form,
            record=record,
            badge=_status_badge(record),
            progress=_count_progress(record) if running else None,
            decision_labels=_DECISIONS,
            organisation=context.store.organisations.get(record["organisation_id"])["name"],
            names=context.store.people.names(staff),
            **_describe_totals(record, context),
            can_reverse=can_reverse(record),
            undo_url=can_undo(context.store.database, import_id, context.clock())
            and f"{UPLOAD_URL}/{import_id}/undo",
            rows=rows[:_PAGE_SIZE],
            edits=list_edits(context.store.database, HoursImporter(context), import_id),
            left_out=[] if running else read_left_out(record, by, context=context),
            href=href,
            next_href=last and f"{href}?after={last}",
            first_href=after and href,
        )

    @routes.route("/<string:import_id>/reverse", methods=["GET", "POST"])
    @allow("coordinator")
    def reverse(import_id: str) -> Response:
        return _confirm_reversal(
            decisions.get_import(import_id, current(), context=context), context
        )

    return routes


def _describe_approval(record: HoursImport, context: Context) -> Document:
    """Return the template's values on approving now, with a ``forecast`` unless it is blocked."""
    offer = decisions.offer_approval(record, current(), context)
    conditions = approval_conditions.import_conditions(record, context)
    forecast = None
    if record["status"] == "pending" and not is_blocked(conditions):
        forecast = forecast_totals(record, current(), context, is_alone=offer.needs_reason)
    return {"offer": offer, "unmet_conditions": conditions, "forecast": forecast}


def _describe_totals(record: HoursImport, context: Context) -> Document:
    """Return the values on approving now and, once the import is approved, what it ``credited``."""
    is_approved = record["status"] == "approved"
    credited = read_credited_totals(record, context) if is_approved else None
    overlap = sum(context.store.earlier_hours.find_overlaps(record["_id"]).values())
    return {**_describe_approval(record, context), "credited": credited, "overlap_minutes": overlap}


def _confirm_reversal(record: HoursImport, context: Context) -> Response:
    href = f"{_URL}/{record['_id']}"
    if record["status"] in ("reversing", "reversed"):
        return done(href, "这次导入已经冲销。", "This import has already been reversed.")

    def run(reason: str, consent: Consent) -> Response:
        decisions.reverse_import(record["_id"], reason, current(), consent, context=context)
        return done(href, "已开始冲销。", "The reversal has started.")

    def summarise(impact: Impact) -> Summary:
        reversal_impact.log_names_read(impact, current(), context)
        summary = describe_impact(impact, context.today)
        return summary._replace(sentences=[*summary.sentences, *_describe_carried(record)])

    explanation = t(
        (
            "这次导入的时长将全部撤销，列有这些时长的服务证明随之失效。"
            "后来导入的表格也有的行，改记在那次导入名下；其他记录也涵盖的时段照常计入。"
            "之后可重新上传正确的表格。"
        ),
        "This import's hours will be reversed, and certificates that list them become invalid. "
        "Rows that a later import also has pass to it, and times that other records cover go on "
        "counting. You can then upload the correct file.",
    )
    action = Confirmable(
        title=t("撤销导入", "Undo import"),
        back=(href, record["source"]),
        explanation=explanation,
        run=run,
        subject=record["file_name"],
        reason_label=t("原因（志愿者可见）", "Reason (shown to the volunteers)"),
        schema=HoursImportReversal,
    )
    return serve_confirmation(action, summarise)


def _describe_carried(record: HoursImport) -> list[str]:
    """Say what a reversal does to the wallets that the import opened."""
    if not (carried := record.get("carried_minutes")):
        return []
    length = minutes(carried)
    zh = (
        f"随表导入的时间币{length}将收回，表中的支出记录一并撤销。已花掉这些时间币的人，"
        "余额变为负数，补足后才能再兑换。"
    )
    en = (
        f"Time credits to be taken back: {length}. The file's spending is reversed too. Anybody "
        "who has spent them since will have a negative balance until it is covered."
    )
    return [t(zh, en)]


def result_pages(context: Context) -> Pages:
    """Build the fragment that ends an import's result page: its state and its current totals."""
    routes = Pages("earlier_hours_result", __name__, url_prefix="/volunteers/parts/earlier-hours")

    @routes.get("/<string:import_id>")
    @allow("coordinator")
    def offer_approving_alone(import_id: str) -> Response:
        record = decisions.get_import(import_id, current(), context=context)
        return fragment(
            f"{TEMPLATES}/result.html",
            record=record,
            form=Form(),
            href=f"{_URL}/{import_id}",
            **_describe_totals(record, context),
        )

    return routes


def _status_badge(record: HoursImport) -> Badge:
    # An import returns to "pending" if the approver's own rows still await a colleague.
    if record["status"] == "pending" and record["credited_people"]:
        return Badge(t("部分待审核", "Partly approved"), "warning")
    label, tone = _STATUSES[record["status"]]
    return Badge(str(label), tone)


def _count_progress(record: HoursImport) -> tuple[int, int]:
    """Return the volunteers processed and those in all, while crediting or reversing."""
    credited = record["credited_people"]
    total = record["summary"]["people"]
    return credited if record["status"] == "approving" else total - credited, total


def _decide(import_id: str, form: Form, context: Context) -> object:
    action = request.form.get("decision", "")
    if action == "approve":
        return decisions.approve_import(
            import_id, current(), context=context, **form.load(HoursImportTerms())
        )
    if action != "reject":
        raise Invalid
    reason = form.load(HoursImportReason())["reason"]
    return decisions.reject_import(import_id, reason, current(), context=context)
