"""The sender's pages: the list of sent notices, a new notice, and one notice's returns."""

from dataclasses import dataclass

from flask import Response, request

from services.registers.context import Context
from services.registers.core.figures.views.indicators import usable_indicators
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.notices_and_returns import schemas
from services.registers.reporting.notices_and_returns.cases import notices, reading
from services.registers.reporting.notices_and_returns.domain.asks import (
    CHILDREN,
    find_reported_period,
)
from services.registers.reporting.notices_and_returns.domain.records import (
    MAX_COLUMNS,
    NOTICES_URL,
    RETURNS_URL,
    Notice,
)
from services.registers.reporting.notices_and_returns.pages import forms
from services.registers.reporting.notices_and_returns.views import labels, sheets
from services.registers.reporting.notices_and_returns.views.files import serve_attachment
from services.registers.reporting.notices_and_returns.views.organisations import (
    active_below,
    own_organisation_ids,
)
from services.registers.reporting.notices_and_returns.views.tally import (
    Line,
    Standing,
    Tally,
    tally_notice,
)
from services.registers.reporting.notices_and_returns.views.wechat import write_for_wechat
from shared.cases.repository import PAGE_SIZE
from shared.pages import Form, Pages, done, show, t
from shared.pages.words import on_day, when
from shared.web import allow, current


@dataclass(frozen=True, slots=True)
class RecipientRow:
    name: str
    href: str
    badges: list[labels.Badge]
    details: str
    cells: list[str]
    needs_call: bool


def recipient_rows(tally: Tally, grid: sheets.Grid, *, only_missing: bool) -> list[RecipientRow]:
    return [
        RecipientRow(
            standing.organisation["name"],
            f"{RETURNS_URL}/{standing.record['_id']}",
            labels.badges_of(standing),
            " · ".join(_details(line)),
            [sheets.format_cell(value, is_included=bool(standing.included_in)) for value in values],
            standing.is_missing and not line.has_coordinator,
        )
        for line, values in zip(tally.lines, grid.rows, strict=True)
        if (standing := line.standing).is_missing or not only_missing
    ]


def _details(line: Line) -> list[str]:
    record = line.standing.record
    details = []
    if line.successor:
        details.append(t("已并入{}", "Merged into {}").format(line.successor["name"]))
    if record["readers"]:
        moment = when(record["readers"][0]["at"])
        name = line.reader
        by = name and f" by {name}"
        details.append(t(f"{name} {moment} 已读".strip(), f"Read{by}, {moment}"))
    if line.standing.is_missing and not line.has_coordinator:
        details.append(
            t(
                "没有妇联干部账号，看不到通知，请电话告知",
                "No coordinator has an account: phone them",
            )
        )
    elif line.standing.is_missing and record["reminded_on"]:
        day = on_day(record["reminded_on"])
        details.append(t(f"{day} 已催办", f"Reminded {day}"))
    return [*details, *sheets.remarks_of(line)]


def pages(context: Context) -> Pages:
    routes = Pages("office_notices", __name__, url_prefix=NOTICES_URL)

    @routes.get("")
    @allow("coordinator")
    def list_notices() -> Response:
        return _list_page(context)

    @routes.route("/new", methods=["GET", "POST"])
    @allow("coordinator")
    def new_notice() -> Response:
        return _new_notice_page(context)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def show_notice(key: str) -> Response:
        form = Form()

        def extend() -> Notice:
            due = form.load(schemas.NoticeExtension())["due"].isoformat()
            return notices.extend(key, due, by=current(), context=context)

        if form.sent and form.attempt(extend):
            return done(
                f"{NOTICES_URL}/{key}", "截止日期已延后。", "The due day has been extended."
            )
        return _notice_page(reading.get_notice(key, by=current(), context=context), form, context)

    @routes.post("/<string:key>/remind")
    @allow("coordinator")
    def remind(key: str) -> Response:
        notice = notices.remind(key, by=current(), context=context)
        today = context.today.isoformat()
        standings = (line.standing for line in tally_notice(notice, context).lines)
        # This includes earlier reminders of today, so a second click shows the same number.
        count = sum(row.is_missing and row.record["reminded_on"] == today for row in standings)
        return done(
            f"{NOTICES_URL}/{key}", f"今天已催办{count}个单位。", f"Reminded today: {count}."
        )

    @routes.post("/<string:key>/withdraw")
    @allow("coordinator")
    def withdraw(key: str) -> Response:
        notices.withdraw(key, by=current(), context=context)
        return done(f"{NOTICES_URL}/{key}", "通知已撤回。", "The notice has been withdrawn.")

    @routes.get("/<string:key>/summary.xlsx", defaults={"name": "summary"})
    @routes.get("/<string:key>/rows.xlsx", defaults={"name": "rows"})
    @allow("coordinator")
    def get_sheet(key: str, name: sheets.SheetName) -> Response:
        notice = reading.get_notice(key, by=current(), context=context)
        return sheets.download_sheet(notice, name, context)

    @routes.get("/<string:key>/attachments/<string:attachment_id>")
    @allow("coordinator")
    def get_attachment(key: str, attachment_id: str) -> Response:
        return serve_attachment(
            reading.notice_file(key, attachment_id, by=current(), context=context)
        )

    return routes


def _list_page(context: Context) -> Response:
    by = current()
    cursor = request.args.get("cursor") or None
    sent, next_cursor = reading.list_sent(by=by, context=context, cursor=cursor, limit=PAGE_SIZE)
    return show(
        "notices_and_returns/sent.html",
        title=t("发出的通知", "Sent notices"),
        rows=[_list_row(notice, standings) for notice, standings in sent],
        next_cursor=next_cursor,
        can_send=bool(active_below(resolve_organisation(None, by, context=context), context)),
    )


@dataclass(frozen=True, slots=True)
class _ListRow:
    notice: Notice
    asks: str
    done: int
    recipients: int
    needs_answer: bool


def _list_row(notice: Notice, standings: list[Standing]) -> _ListRow:
    asks = labels.asks_label(notice["asks"], is_assignment=bool(notice["task_id"]))
    # "ended" recipients have closed or merged, and owe nothing. The state "read" occurs only where
    # no answer is needed.
    states = [standing.state for standing in standings if standing.state != "ended"]
    finished = states.count("answered") + states.count("read")
    needs_answer = any(standing.record["needs_answer"] for standing in standings)
    return _ListRow(notice, asks, finished, len(states), needs_answer)


def _new_notice_page(context: Context) -> Response:
    by = current()
    year = context.today.year
    sender = resolve_organisation(request.args.get("organisation_id") or None, by, context=context)
    form = Form({"audience": CHILDREN})

    def send() -> Notice:
        body = forms.load_notice(form)
        parts = (body["title"], schemas.asks_of(body), schemas.dispatch_of(body))
        return notices.send_notice(sender["_id"], *parts, by=by, context=context)

    wechat_text = ""
    if forms.asks_for_wechat(form):
        wechat_text = write_for_wechat(sender["name"], *map(form.value, ("title", "text", "due")))
    elif form.sent and form.attempt(send):
        return done(
            f"{NOTICES_URL}/{form.result['_id']}", "通知已发出。", "The notice has been sent."
        )
    offices = context.store.replicas.organisations(own_organisation_ids(by, context)).values()
    return show(
        "notices_and_returns/new_notice.html",
        title=t("发通知", "Send notice"),
        status=form.status,
        back=(NOTICES_URL, t("发出的通知", "Sent notices")),
        form=form,
        sender=sender,
        offices=[row for row in offices if row["status"] == "active"],
        recipients=forms.recipient_options(sender, context),
        wechat_text=wechat_text,
        indicators=[
            (key, labels.indicator_heading(indicator))
            for key, indicator in usable_indicators(sender, context).items()
        ],
        has_columns=any(form.value(f"columns.{index}.name") for index in range(MAX_COLUMNS)),
        column_count=MAX_COLUMNS,
        reports=forms.report_options(year),
        year=year,
    )


def _notice_page(notice: Notice, form: Form, context: Context) -> Response:
    tally = tally_notice(notice, context)
    asks = notice["asks"]
    today = context.today.isoformat()
    grid = sheets.summary_grid(asks, tally)
    only_missing = request.args.get("show") == "missing"
    listed = sheets.listed_rows(asks, tally)
    sender = context.store.replicas.known_organisation(notice["organisation_id"])
    return show(
        "notices_and_returns/notice.html",
        title=notice["title"],
        status=form.status,
        back=(NOTICES_URL, t("发出的通知", "Sent notices")),
        form=form,
        url=f"{NOTICES_URL}/{notice['_id']}",
        sent=notice,
        sender=sender,
        is_open=notice["status"] == "open",
        is_overdue=bool(tally.missing) and notice["due"] < today,
        needs_answer=any(line.standing.record["needs_answer"] for line in tally.lines),
        can_remind=any(
            line.standing.is_missing
            and line.has_coordinator
            and line.standing.record["reminded_on"] != today
            for line in tally.lines
        ),
        asks=labels.asks_label(asks, is_assignment=bool(notice["task_id"])),
        period=labels.period_in_words(asks),
        reported_period=find_reported_period(asks, notice["at"].astimezone(context.zone).date()),
        wechat_text=write_for_wechat(
            sender["name"], notice["title"], notice["text"], notice["due"]
        ),
        has_unreachable=any(not line.has_coordinator for line in tally.lines),
        tally=tally,
        grid=grid,
        only_missing=only_missing,
        rows=recipient_rows(tally, grid, only_missing=only_missing),
        listed=sheets.rows_grid(asks["columns"], listed),
        listed_names=sheets.organisation_names(listed, context),
        format_cell=sheets.format_cell,
    )
