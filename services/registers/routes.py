"""The API and page blueprints of the registers service, and its section of the status page."""

from functools import partial

from flask_smorest import Blueprint

import services.registers.reporting.notices_and_returns.cases.listeners  # noqa: F401 (registers the listeners)
from services.registers.casework.families import api as families_api
from services.registers.casework.families.pages import blueprints as families_pages
from services.registers.casework.rights_desk import api as rights_desk_api
from services.registers.casework.rights_desk.pages import (
    desks,
    help_requests,
    incidents,
    public_help,
)
from services.registers.context import Context
from services.registers.core.case_forms import api as forms_api
from services.registers.core.case_forms import pages as forms_pages
from services.registers.core.figures import api as figures_api
from services.registers.core.figures.cases.indicators import INDICATOR
from services.registers.core.figures.pages import case_statistics, rows
from services.registers.core.figures.pages.indicators import IndicatorPages
from services.registers.core.figures.pages.reported import ReportedPages
from services.registers.planning.monitoring import api as monitoring_api
from services.registers.planning.monitoring import pages as monitoring_pages
from services.registers.planning.plans.api import document as plan_text_api
from services.registers.planning.plans.api import items as plans_api
from services.registers.planning.plans.pages import document as plan_pages
from services.registers.planning.plans.pages import items as plan_item_pages
from services.registers.planning.plans.pages import review as plan_review_pages
from services.registers.planning.plans.pages import tables as plan_table_pages
from services.registers.records.awards import api as awards_api
from services.registers.records.awards.pages import office
from services.registers.records.committee import api as committee_api
from services.registers.records.committee.pages import roster
from services.registers.records.custom_registers.api import registers as custom_api
from services.registers.records.custom_registers.pages import definitions as custom_definitions
from services.registers.records.custom_registers.pages import rows as custom_rows
from services.registers.records.projects.pages import closing_report
from services.registers.records.projects.pages.records import (
    CallPages,
    ExpensePages,
    ProjectPages,
    ProposalPages,
)
from services.registers.records.venues import pages as venues_pages
from services.registers.records.venues.cases.types import TYPES_URL, VENUE_TYPES
from services.registers.reporting.logbooks import api as logbooks_api
from services.registers.reporting.logbooks.pages import registers as tables_pages
from services.registers.reporting.notices_and_returns import api as returns_api
from services.registers.reporting.notices_and_returns.pages import papers, received, sent
from services.registers.reporting.notices_and_returns.pages.plan_items import PlanItemPages
from services.registers.reporting.overview import api as overview_api
from services.registers.reporting.overview import pages as overview_pages
from services.registers.reporting.work_reports import api as reports_api
from services.registers.reporting.work_reports.pages import routes as reports_pages
from services.registers.store import Store
from services.registers.workspace.annual_archives import pages as archives_pages
from services.registers.workspace.case_catalogue.cases import KINDS
from services.registers.workspace.case_catalogue.pages import retention_pages
from services.registers.workspace.import_export import api as import_export_api
from services.registers.workspace.import_export import pages as import_export_pages
from services.registers.workspace.search import cases as search_cases
from services.registers.workspace.today import pages as today_pages
from services.registers.workspace.today.pages import list_tasks
from services.registers.workspace.work_handovers import pages as work_handover_pages
from shared.annual_archives import routes as archives
from shared.annual_archives.service import Archives
from shared.cases.pages import CasePages
from shared.cases.routes import routes
from shared.health.pages import pages as health_pages
from shared.office import search_routes, sole_decision_pages, sole_decision_routes
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Bilingual, Pages

_PAGE_CLASSES: dict[str, type[CasePages]] = {
    "projects": ProjectPages,
    "expenses": ExpensePages,
    "calls": CallPages,
    "applications": ProposalPages,
    "places": venues_pages.VenuePages,
}
_RELATED = {
    "projects": {"/desk/expenses": ("项目支出", "Project expenses")},
    "places": {TYPES_URL: VENUE_TYPES.title},
}
"""The unlisted pages under a list's More menu."""


def api_blueprints(context: Context) -> list[Blueprint]:
    """Build the service's API blueprints."""
    answers = {"reported": figures_api.reported_schema()}
    case_routes = (
        routes(kind, context, path, answer=answers.get(path)) for path, kind in KINDS.items()
    )
    return [
        search_routes.blueprint("registers", partial(search_cases.find, context=context)),
        sole_decision_routes.blueprint("registers", context.store.database),
        task_api("registers", partial(list_tasks, context=context)),
        forms_api.blueprint(context, KINDS),
        figures_api.figures_blueprint(context),
        routes(INDICATOR, context, "indicators"),
        overview_api.blueprint(context),
        plans_api.blueprint(context),
        logbooks_api.registers_blueprint(context),
        logbooks_api.layouts_blueprint(context),
        figures_api.case_statistics_blueprint(context),
        plans_api.annual_plan_blueprint(context),
        plan_text_api.drafts_blueprint(context),
        plan_text_api.text_blueprint(context),
        plan_text_api.blocks_blueprint(context),
        *families_api.blueprints(context),
        *awards_api.blueprints(context),
        *custom_api.blueprints(context),
        *committee_api.blueprints(context),
        *monitoring_api.blueprints(context),
        routes(VENUE_TYPES, context, "venue-types"),
        *import_export_api.blueprints(context),
        *rights_desk_api.help_request_blueprints(context),
        rights_desk_api.incidents_blueprint(context),
        archives.blueprint(Archives("office", context), "/api/v1/archives"),
        reports_api.blueprint(context),
        *returns_api.blueprints(context),
        *case_routes,
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    kinds = [
        _PAGE_CLASSES.get(path, CasePages)(
            kind,
            context,
            f"/desk/{path}",
            related={
                **_RELATED.get(path, {}),
                f"/desk/{path}/asked": (forms_pages.TITLE.zh, forms_pages.TITLE.en),
            },
        ).blueprint()
        for path, kind in KINDS.items()
        if path not in ("reported", "tasks")
    ]
    return [
        search_routes.pages("registers", partial(search_cases.find, context=context)),
        sole_decision_pages.pages("registers", context.store.database),
        task_pages(
            "registers", partial(list_tasks, context=context), overview_pages.cards(context)
        ),
        today_pages.pages(context),
        work_handover_pages.pages(context),
        _status_pages(context.store),
        reports_pages.pages(context),
        sent.pages(context),
        received.pages(context),
        papers.pages(context),
        overview_pages.pages(context),
        rows.pages(context),
        IndicatorPages(context).blueprint(),
        ReportedPages(context).blueprint(),
        case_statistics.pages(context),
        retention_pages(context),
        *archives_pages.blueprints(context),
        plan_pages.pages(context),
        plan_item_pages.pages(context),
        plan_review_pages.pages(context),
        plan_table_pages.pages(context),
        closing_report.pages(context),
        tables_pages.pages(context),
        custom_definitions.pages(context),
        custom_rows.pages(context),
        custom_rows.import_pages(context),
        venues_pages.public_pages(context),
        venues_pages.sign_pages(context),
        CasePages(VENUE_TYPES, context, TYPES_URL).blueprint(),
        *monitoring_pages.blueprints(context),
        *families_pages.blueprints(context),
        *office.blueprints(context),
        *roster.blueprints(context),
        *import_export_pages.import_blueprints(context),
        *desks.blueprints(context),
        help_requests.HelpRequestPages(context).blueprint(),
        incidents.pages(context),
        public_help.pages(context),
        public_help.link_fragment(context),
        overview_pages.team_fragment(context),
        PlanItemPages(context).blueprint(),
        *kinds,
        *(forms_pages.pages(path, kind, context) for path, kind in KINDS.items()),
    ]


_HANDLER_LABELS = {
    "registers.count_activity": Bilingual("统计活动场次", "Counting activities"),
    "registers.count_attendance": Bilingual("统计到场人次", "Counting attendances"),
    "registers.update_nominations": Bilingual("更新评选推荐", "Updating nominations"),
    "registers.count_honour": Bilingual("统计荣誉", "Counting honours"),
    "registers.count_hours": Bilingual("统计服务时长", "Counting hours"),
    "registers.count_star": Bilingual("统计星级", "Counting star ratings"),
    "registers.count_volunteer": Bilingual("统计新增志愿者", "Counting new volunteers"),
    "registers.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "registers.end_access": Bilingual("撤销已失效的登录", "Revoking access"),
    "registers.keep_organisation": Bilingual("更新组织资料", "Updating organisations"),
    "registers.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "registers.keep_left_off_names": Bilingual("更新不列姓名的人员", "Updating who is not named"),
    "registers.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "registers.keep_team": Bilingual("更新服务队资料", "Updating teams"),
    "registers.keep_volunteer": Bilingual("更新志愿者资料", "Updating volunteers"),
    "registers.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "registers.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
    "registers.watch_desk_accounts": Bilingual(
        "向权益岗通报账号变动", "Notifying desks of account changes"
    ),
    "registers.take_over_work": Bilingual("办理工作交接", "Passing work to a successor"),
    "registers.record_alert_delivery": Bilingual(
        "登记紧急提醒的发送结果", "Recording alert results"
    ),
    "registers.keep_calendar": Bilingual("更新工作日历", "Updating working days"),
}


def _status_pages(store: Store) -> Pages:
    """Build the system status routes."""
    title = Bilingual("台账和总结", "Registers and reports")
    return health_pages("registers", title, _HANDLER_LABELS, store.database)
