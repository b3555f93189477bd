"""The hours service's steps in Today's card for the month that is ending: the forms to send."""

from datetime import datetime

from services.hours.context import Context
from services.hours.handovers.pages.urls import template_url
from services.hours.handovers.store import Template
from services.hours.today.store import read_papers
from shared.office.hours_table_links import PAPER_URL
from shared.office.month_end import ClosingMonth, MonthStep, find_closing_month
from shared.pages import t
from shared.pages.words import day
from shared.security.auth import Identity


def list_month_steps(by: Identity, *, context: Context) -> list[MonthStep]:
    """List a step for each template. A town without one is offered the table of hours."""
    if not by.has("coordinator"):
        return []
    month = find_closing_month(by, context.today, context.store.copies)
    if month is None or not by.reaches("coordinator", month.office["path"]):
        return []
    papers = read_papers(context.store.database, month, context.zone)
    if papers.templates or month.is_supervising:
        return [
            _describe_template(template, month, papers.downloaded_at.get(template["name"]))
            for template in papers.templates
        ]
    # Nothing records that this table was sent, so its step is never open or done.
    detail = [t("时长统计表", "Table of hours"), t("可打印或下载", "to print or download")]
    href = f"{PAPER_URL}?organisation_id={month.office['_id']}&period={month.first:%Y-%m}"
    return [MonthStep("papers", "optional", detail, t("打开时长表", "Open the table"), href)]


def _describe_template(
    template: Template, month: ClosingMonth, downloaded_at: datetime | None
) -> MonthStep:
    is_monthly = template.get("period") == "month"
    href = template_url(template["_id"], f"{month.first:%Y-%m}" if is_monthly else "")
    if downloaded_at:
        text = t(f"{day(downloaded_at)}已下载", f"downloaded {day(downloaded_at)}")
        return MonthStep("papers", "done", [template["name"], text], t("查看", "View"), href)
    detail = [template["name"], t("已按模板填好，待下载", "filled in, and ready to download")]
    return MonthStep("papers", "open", detail, t("核对并下载", "Check and download"), href)
