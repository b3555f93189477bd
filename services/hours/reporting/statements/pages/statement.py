"""Pages that show a volunteer's balance, monthly chart and statement.

"My hours" (/hours) also shows each entry's history. Coordinators see the statement at
/hours/people/<volunteer>.

Imported hours are listed apart, and paged by ``?imported=``. ``holds`` are notices about hours that
are not credited yet, such as those that wait for an ID number; ``can_release`` adds a link to
resolve each.
"""

from dataclasses import dataclass
from typing import Any

from flask import Response, request

from services.hours.benefits.certificates.pages.office import OFFICE_HREF
from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.held_hours.pages import list_hold_notices
from services.hours.core.ledger.views import Month, get_balance, monthly_hours, restate_durations
from services.hours.core.page_components.pages.display import (
    PAGE_SIZE,
    cursor,
    method_label,
    next_page_url,
)
from services.hours.core.page_components.pages.month_chart import MonthChart, build_month_chart
from services.hours.core.time_credits.views import read_wallet
from services.hours.reporting.statements.pages.record import (
    compare_years,
    entry_rows,
    list_managed_organisations,
)
from services.hours.reporting.statements.views import (
    get_attendance_history,
    imported_page,
    read_statement,
)
from shared.pages import Pages, show, t
from shared.pages.words import minutes
from shared.replicas.usage import load_usage
from shared.web import allow, current
from shared.web.problems import language

_CHART_MONTHS = 12
_LATEST_LINES = 3


@dataclass(frozen=True, slots=True)
class Summary:
    """The figures around the first page of a volunteer's own statement.

    ``totals`` describe the parts of the balance, and ``earlier`` and ``later`` page the chart.

    ``credits`` is her balance of time credits, the currency for rewards, in minutes.
    ``frozen_reason`` is set while she may not spend them.
    """

    organisation: str
    balance: dict[str, Any]
    totals: list[str]
    credits: int
    has_rewards: bool
    uses_credits: bool
    has_long_days: bool
    frozen_reason: str | None
    honours: int
    chart: MonthChart
    earlier: str
    later: str


def volunteer_pages(context: Context) -> Pages:
    """Build /hours, /hours/<journal> and the balance fragment embedded in other pages."""
    routes = Pages("pass_book", __name__, url_prefix="/hours")

    @routes.get("")
    @allow("volunteer")
    def show_statement() -> Response:
        """Show the caller's statement, with a summary on the first page only."""
        volunteer_id = current().volunteer_id
        lines = read_statement(
            volunteer_id, cursor(), PAGE_SIZE, context=context, language=language(), is_own=True
        )
        summary = None if cursor() else _summarise(volunteer_id, context)
        # Hide reversals of 0 minutes. A credit of 0 stays, because it explains why nothing counted.
        shown = [line for line in lines["items"] if line["minutes"] or line["kind"] != "reversal"]
        unfolded = _LATEST_LINES if summary else PAGE_SIZE
        return show(
            "statements/statement.html",
            title=t("我的时长", "My hours"),
            lines=shown[:unfolded],
            older_lines=shown[unfolded:],
            imported=imported_page(
                lines.get("imported", ()), request.args.get("imported", 1, int), language()
            ),
            next_href=next_page_url("/hours", lines["next_cursor"]),
            first_href="/hours" if cursor() else "",
            summary=summary,
            holds=list_hold_notices(volunteer_id, context, is_own=True),
            can_release=False,
        )

    @routes.get("/<string:journal_id>")
    @allow("volunteer")
    def show_entry(journal_id: str) -> Response:
        """Show an entry's credits, reversals and evidence."""
        chain = get_attendance_history(journal_id, current(), context=context, language=language())
        is_own = chain["volunteer_id"] == current().volunteer_id
        statement_url = f"/hours/people/{chain['volunteer_id']}"
        return show(
            "statements/entry.html",
            title=chain["steps"][-1]["activity_title"],
            back=("/hours" if is_own else statement_url, t("时长明细", "Statement")),
            mine=is_own,
            can_correct=not is_own and bool(list_managed_organisations(chain["steps"], context)),
            way=method_label,
            **chain,
        )

    routes.add_app_template_global(context.store.replicas.path_of, "current_path")
    routes.add_app_template_global(restate_durations)  # the office's pages use it too
    return routes


def _summarise(volunteer_id: str, context: Context) -> Summary:
    today = context.today
    this_month = Month.from_datetime(context.clock().astimezone(context.zone))
    last = min(Month.read(request.args.get("until", "")) or this_month, this_month)
    months = monthly_hours(volunteer_id, last, _CHART_MONTHS, context=context)
    balance = get_balance(volunteer_id, today, store=context.store)
    wallet = read_wallet(volunteer_id, today, store=context.store)
    replicas = context.store.replicas
    person = replicas.person(volunteer_id)
    organisation = replicas.organisation(person["organisation_id"]) if person else None
    usage = load_usage(context.store.database, [person["organisation_path"]] if person else [])
    # Whether her own organisation, or one above it, has rewards.
    has_rewards = usage.has("rewards", "above")
    long_days, _ = context.store.approvals.list_for_volunteer(volunteer_id, None, 1)
    return Summary(
        organisation=organisation["name"] if organisation else "",
        balance=balance,
        totals=_describe_totals(balance),
        credits=wallet["minutes"],
        has_rewards=has_rewards,
        uses_credits=has_rewards or any(map(wallet.get, ("spent", "received", "frozen"))),
        has_long_days=bool(long_days),
        frozen_reason=wallet.get("frozen"),
        honours=context.store.honours.count_valid(volunteer_id),
        chart=build_month_chart(months),
        earlier=f"/hours?until={last.plus(-_CHART_MONTHS)}#months",
        later=f"/hours?until={last.plus(_CHART_MONTHS)}#months" if last < this_month else "",
    )


def _describe_totals(balance: dict[str, Any]) -> list[str]:
    count = balance["attendances"]
    back_minutes = balance["back_minutes"]
    totals = [t(f"共 {count} 次服务", f"Attendances: {count}")]
    if back_minutes:
        recorded = balance["minutes"] - balance.get("imported_minutes", 0)
        checked_in = minutes(recorded - back_minutes)
        back_entered = minutes(back_minutes)
        totals.append(
            t(
                f"签到记录 {checked_in}，补录 {back_entered}",
                f"{checked_in} from check-ins, {back_entered} from back-entries",
            )
        )
    return totals


def coordinator_pages(context: Context) -> Pages:
    """Build the office's view of a volunteer's statement."""
    routes = Pages("account", __name__, url_prefix="/hours")

    @routes.get("/people/<string:volunteer_id>")
    @allow("coordinator")
    def show_statement(volunteer_id: str) -> Response:
        """Show the volunteer's paginated statement."""
        authorise_read(volunteer_id, current(), context=context)
        person = context.store.replicas.person(volunteer_id) or {}
        name = person.get("name", "")
        is_active = person.get("status") == "active"
        path = f"/hours/people/{volunteer_id}"
        statement = read_statement(
            volunteer_id, cursor(), PAGE_SIZE, context=context, language=language()
        )
        return show(
            "statements/account.html",
            title=t(f"时长明细：{name}", f"Statement: {name}"),
            back=(f"/office/people/{volunteer_id}", name or t("志愿者资料", "Volunteer profile")),
            name=name,
            balance=get_balance(volunteer_id, context.today, store=context.store),
            year=compare_years(volunteer_id, context),
            holds=list_hold_notices(volunteer_id, context),
            can_release=True,
            print_href=f"{OFFICE_HREF}/print?volunteer_ids={volunteer_id}" if is_active else "",
            rows=entry_rows(statement["items"], volunteer_id, context),
            imported=imported_page(
                statement.get("imported", ()), request.args.get("imported", 1, int), language()
            ),
            next_href=next_page_url(path, statement["next_cursor"]),
            first_href=path if cursor() else "",
        )

    return routes
