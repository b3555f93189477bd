"""The recipient's pages: the list of received notices, answering one, and passing it on.

The form asks for the recipient's own part, to which the answers collected from below are added.
Beside each input it shows what the system's records give, for comparison.
"""

from http import HTTPStatus

from flask import Response, request

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.pages.rows import format_targets
from services.registers.planning.plans.views.progress import progress_of
from services.registers.reporting.notices_and_returns import schemas
from services.registers.reporting.notices_and_returns.cases import answers, notices, reading
from services.registers.reporting.notices_and_returns.cases.reading import OpenReturn
from services.registers.reporting.notices_and_returns.domain import status
from services.registers.reporting.notices_and_returns.domain.asks import (
    CHILDREN,
    find_reported_period,
)
from services.registers.reporting.notices_and_returns.domain.records import (
    MAX_ROWS,
    NOTICES_URL,
    RETURNS_URL,
    Notice,
)
from services.registers.reporting.notices_and_returns.pages import forms
from services.registers.reporting.notices_and_returns.pages.answer_fields import answer_field
from services.registers.reporting.notices_and_returns.pages.sent import recipient_rows
from services.registers.reporting.notices_and_returns.pages.versions import shown_version
from services.registers.reporting.notices_and_returns.views import labels, sheets
from services.registers.reporting.notices_and_returns.views.files import serve_attachment
from services.registers.reporting.notices_and_returns.views.organisations import (
    active_below,
    names_of,
)
from services.registers.reporting.notices_and_returns.views.wechat import write_for_wechat
from services.registers.reporting.work_reports.pages.report import report_url
from shared.cases import SYSTEM, CaseRepository
from shared.cases.repository import PAGE_SIZE
from shared.office.hours_table_links import attach_table_url
from shared.pages import Form, Pages, done, show, t
from shared.pages.carried_files import read_carried_file
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("returns", __name__, url_prefix=RETURNS_URL)

    @routes.get("")
    @allow("coordinator")
    def list_returns() -> Response:
        cursor = request.args.get("cursor") or None
        standings, next_cursor = reading.list_received(
            by=current(), context=context, cursor=cursor, limit=PAGE_SIZE
        )
        return show(
            "notices_and_returns/received.html",
            title=t("收到的通知", "Received notices"),
            rows=[(standing, labels.badges_of(standing)) for standing in standings],
            senders=context.store.replicas.organisations(
                {row.record["sender_id"] for row in standings}
            ),
            next_cursor=next_cursor,
        )

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def show_return(key: str) -> Response:
        return _handle_return(key, context)

    @routes.route("/<string:key>/pass-on", methods=["GET", "POST"])
    @allow("coordinator")
    def pass_on(key: str) -> Response:
        return _pass_on_page(key, context)

    @routes.get("/<string:key>/attachments/<string:attachment_id>")
    @allow("coordinator")
    def get_attachment(key: str, attachment_id: str) -> Response:
        return serve_attachment(
            reading.return_file(key, attachment_id, by=current(), context=context)
        )

    return routes


def _handle_return(key: str, context: Context) -> Response:
    """Show a return, or process its forms. A GET by the recipient also records a read receipt."""
    by = current()
    url = f"{RETURNS_URL}/{key}"
    if request.method == "GET":
        answers.record_read_receipt(key, by=by, context=context)
    opened = reading.open_return(key, by=by, context=context)
    form = forms.answer_form(opened)
    rejection = Form(name="send_back")

    def answer() -> None:
        answers.answer_return(key, forms.load_entry(form, opened), by=by, context=context)

    def send_back() -> None:
        reason = rejection.load(schemas.ReturnRejection())["reason"]
        answers.send_back(key, reason, by=by, context=context)

    # The button for more rows submits the form too, but only to show it again.
    if form.sent and "add_rows" not in form.submitted and form.attempt(answer):
        return done(url, "已报送。", "The answer has been sent.")
    if rejection.sent and rejection.attempt(send_back):
        return done(
            url,
            "已退回，等待对方修改后重新报送。",
            "The answer has been sent back to be corrected.",
        )
    if HTTPStatus.CONFLICT in (form.status, rejection.status):
        opened = reading.open_return(key, by=by, context=context)  # it may have just changed
    return _return_page(opened, form, rejection, context)


def _pass_on_page(key: str, context: Context) -> Response:
    opened = reading.open_return(key, by=current(), context=context)
    form = Form({"audience": CHILDREN})

    def send() -> Notice:
        dispatch = schemas.dispatch_of(forms.load_dispatch(form, schemas.NoticeDispatch()))
        return notices.pass_on(key, dispatch, by=current(), context=context)

    wechat_text = ""
    if forms.asks_for_wechat(form):
        text = "\n".join(filter(None, (form.value("text"), opened.notice["text"])))
        sender = opened.standing.organisation["name"]
        wechat_text = write_for_wechat(sender, opened.notice["title"], text, form.value("due"))
    elif form.sent and form.attempt(send):
        url = f"{NOTICES_URL}/{form.result['_id']}"
        return done(url, "通知已转发给下级。", "The notice has been passed on.")
    return show(
        "notices_and_returns/pass_on.html",
        title=t("转发下级", "Pass on"),
        status=form.status,
        back=(f"{RETURNS_URL}/{key}", opened.notice["title"]),
        form=form,
        original=opened.notice,
        due=opened.record["due"],
        has_confidential=any(indicator.confidential for indicator in opened.indicators),
        recipients=forms.recipient_options(opened.standing.organisation, context),
        wechat_text=wechat_text,
    )


def _targets(task_id: str | None, context: Context) -> str:
    """Format the recipient's share of an assigned item's targets."""
    if not task_id:
        return ""
    item = CaseRepository(TASKS, context).get(task_id, by=SYSTEM)
    return format_targets(progress_of(dict(item), by=current(), context=context), "wanted")


def _return_page(opened: OpenReturn, form: Form, rejection: Form, context: Context) -> Response:
    standing = opened.standing
    record = opened.record
    asks = opened.notice["asks"]
    people = [receipt["by"] for receipt in record["readers"]]
    names = names_of([*people, *(row.answer["author_id"] for row in opened.versions)], context)
    versions = [shown_version(version, opened, names, context) for version in opened.versions]
    # A work report is submitted from its own page, and not through this form.
    can_answer = bool(opened.answerer) and record["needs_answer"] and not record["report"]
    is_due = standing.is_missing or status.is_outdated(record)
    is_own = opened.answerer == "own"
    report = record["report"]
    grid = sheets.summary_grid(asks, opened.collected)
    has_below = bool(active_below(standing.organisation, context))
    row_count = forms.count_rows(form, opened)
    # The hours service's page can post a table here, to be attached to the answer.
    carried = read_carried_file() if asks["needs_file"] else None
    form.error_labels = forms.cell_labels(asks, row_count)
    # Once the return is answered, the form appears only while the caller corrects the answer.
    is_editing = bool(form.sent or carried or "correct" in request.args)
    # A notice is passed on only once, and a plan item is assigned from its own page instead.
    can_pass_on = is_own and has_below and not (record["passed_on_id"] or record["task_id"])
    if opened.is_sender and not is_own:
        back = (f"{NOTICES_URL}/{record['notice_id']}", t("报送情况", "All recipients"))
    else:
        back = (RETURNS_URL, t("收到的通知", "Received notices"))
    return show(
        "notices_and_returns/return.html",
        title=record["title"],
        status=max(form.status, rejection.status),
        back=back,
        url=f"{RETURNS_URL}/{record['_id']}",
        opened=opened,
        record=record,
        asks=asks,
        badges=labels.badges_of(standing),
        asks_label=labels.asks_label(asks, is_assignment=bool(record["task_id"])),
        targets=_targets(record["task_id"], context),
        period=labels.period_in_words(asks),
        reported_period=find_reported_period(asks, record["at"].astimezone(context.zone).date()),
        readers=[(names.get(row["by"], ""), row["at"]) for row in record["readers"]],
        is_outdated=status.is_outdated(record),
        is_late=standing.is_missing and record["due"] < context.today.isoformat(),
        current=versions[0] if standing.answer else None,
        earlier=versions[1:] if standing.answer else versions,
        form=form,
        # The revision that the form posts back, so that a stale answer is refused.
        basis=forms.basis_of(form, opened),
        has_rate_check="is_rate_checked" in form.errors or form.ticked("is_rate_checked"),
        rejection=rejection,
        can_answer=can_answer,
        has_form=can_answer and (is_due or is_editing),
        carried=carried,
        attach_url=attach_table_url(
            record["_id"], record["organisation_id"], asks["first"], asks["last"]
        ),
        can_pass_on=can_pass_on,
        has_below=has_below,
        units=opened.own_part.units,
        fields=[answer_field(question, opened, form) for question in opened.questions],
        row_count=row_count,
        can_add_rows=asks["has_many_rows"] and row_count < MAX_ROWS,
        report_url=report and report_url(record["organisation_id"], report["year"], report["half"]),
        grid=grid,
        collected=recipient_rows(opened.collected, grid, only_missing=False),
        format_cell=sheets.format_cell,
    )
