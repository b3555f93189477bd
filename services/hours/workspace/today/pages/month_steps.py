"""The hours service's steps in Today's card for the month that is ending: the forms to send."""

from services.hours.context import Context
from services.hours.reporting.handovers.pages.urls import (
    TEMPLATES_URL,
    month_file_url,
    template_url,
)
from services.hours.reporting.handovers.store import Template
from services.hours.workspace.today.store import MonthPapers, read_papers
from shared.office.hours_table_links import PAPER_URL
from shared.office.month_end import ClosingMonth, MonthStep, find_closing_month
from shared.pages import t, zone
from shared.pages.words import short_date
from shared.security.auth import Identity


def list_month_steps(by: Identity, *, context: Context) -> list[MonthStep]:
    """List a step for each template. A town without one is offered the table of hours."""
    if not by.has("coordinator"):
        return []
    month = find_closing_month(by, context.today, context.store.replicas)
    if month is None or not by.reaches("coordinator", month.office["path"]):
        return []
    papers = read_papers(context.store.database, month, context.zone)
    if papers.templates or month.is_supervising:
        return [_describe_template(template, month, papers) for template in papers.templates]
    # Nothing records that this table was sent, so its step is never open or done.
    detail = [t("时长统计表", "Table of hours"), t("可打印或下载", "to print or download")]
    href = f"{PAPER_URL}?organisation_id={month.office['_id']}&period={month.first:%Y-%m}"
    label = t("打开时长表", "Open the table")
    links = [(t("上传上级的报表模板", "Upload the county's form"), TEMPLATES_URL)]
    return [MonthStep("papers", "optional", detail, label, href, links=links)]


def _describe_template(template: Template, month: ClosingMonth, papers: MonthPapers) -> MonthStep:
    name = template["name"]
    key = f"{month.first:%Y-%m}"
    is_monthly = template.get("period") == "month"
    href = template_url(template["_id"], key if is_monthly else "")
    detail = [name, t("已按模板填好", "filled in from its template")]
    label = t("下载报表", "Download the form")
    if downloaded_at := papers.downloaded_at.get(template["_id"]):
        day = downloaded_at.astimezone(zone()).date()
        text = t(f"已于{short_date(day, day)}下载", f"downloaded on {short_date(day, day)}")
        detail = [name, text]
        if papers.has_waiting_batches:
            advice = t(
                "还有时长待审核，通过后请重新下载",
                "hours await approval; download it again after that",
            )
            return MonthStep("papers", "waiting", [*detail, advice], t("查看", "View"), href)
        if papers.changed_at is None or papers.changed_at <= downloaded_at:
            return MonthStep("papers", "done", detail, t("查看", "View"), href)
        detail.append(t("此后时长有变动", "the hours have changed since"))
        label = t("重新下载", "Download again")
    # The page must be seen if it may warn. A county's card does not cover its towns' attendance.
    is_direct = is_monthly and not (papers.has_waiting_batches or month.is_supervising)
    shortcut = month_file_url(template["_id"], key) if is_direct else ""
    return MonthStep("papers", "open", detail, label, href, shortcut)
