"""The API and page blueprints of the activities service, and its part of the status page."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.agreements import api as agreements_api
from services.activities.core.agreements import pages as agreements_pages
from services.activities.core.applicants import pages as applicants_pages
from services.activities.core.attendance.api import arrivals as arrivals_api
from services.activities.core.attendance.api import check_ins
from services.activities.core.attendance.api import joining as joining_api
from services.activities.core.attendance.pages import (
    arrivals,
    check_in,
    correction,
    dashboard,
    joining,
)
from services.activities.core.browsing.pages import activity, home, month, my_shifts, search
from services.activities.core.closing.api import archive as closing_api
from services.activities.core.closing.api import ending as ending_api
from services.activities.core.closing.pages import archive, ending, summary
from services.activities.core.courses import api as courses_api
from services.activities.core.courses import pages as courses_pages
from services.activities.core.messages import api as messages_api
from services.activities.core.news import pages as news_pages
from services.activities.core.publishing import api as publishing_api
from services.activities.core.publishing.pages import (
    actions,
    activity_lists,
    editing,
    publish,
    related_work,
    series,
)
from services.activities.core.rosters.api import rosters as rosters_api
from services.activities.core.rosters.api import series_rota as series_rota_api
from services.activities.core.rosters.pages import rosters as rosters_pages
from services.activities.core.rosters.pages import series_rota as series_rota_pages
from services.activities.core.sign_ups.api import sign_ups
from services.activities.core.sign_ups.pages import companions, form, move, questions
from services.activities.core.stand_ins import api as stand_ins_api
from services.activities.core.stand_ins import pages as stand_ins_pages
from services.activities.core.voiding import api as voiding_api
from services.activities.core.voiding import pages as voiding_pages
from services.activities.on_site.add_people import api as add_people_api
from services.activities.on_site.day import api as day_api
from services.activities.on_site.day.pages import day, paste
from services.activities.on_site.day.pages import pairs as pairs_pages
from services.activities.on_site.kiosks import api as kiosks_api
from services.activities.on_site.kiosks.pages import codes as kiosk_codes
from services.activities.on_site.kiosks.pages import office as kiosk_office
from services.activities.on_site.kiosks.pages import tablet
from services.activities.on_site.offline_roll_call import pages as offline_roll_call_pages
from services.activities.on_site.sign_in_sheets import api as sign_in_sheets_api
from services.activities.on_site.sign_in_sheets import pages as sign_in_sheets_pages
from services.activities.on_site.start_now import api as start_now_api
from services.activities.on_site.start_now import pages as start_now_pages
from services.activities.past.back_entries import api as back_entries_api
from services.activities.past.outstanding.views import build_reader
from services.activities.past.past_activities import api as past_activities_api
from services.activities.past.past_activities.pages import record as past_activities_pages
from services.activities.past.past_corrections import api as past_corrections_api
from services.activities.past.past_corrections.pages import embedding
from services.activities.publicity.bulletins import api as bulletins_api
from services.activities.publicity.bulletins.pages import bulletin as bulletin_pages
from services.activities.publicity.bulletins.pages import listing as bulletin_lists
from services.activities.publicity.posters import api as posters_api
from services.activities.publicity.posters import pages as posters_pages
from services.activities.staffing.calendar_feed import api as calendar_api
from services.activities.staffing.calendar_feed.pages import feed, own_links
from services.activities.staffing.duties.api import changes as duty_changes_api
from services.activities.staffing.duties.api import duties as duties_api
from services.activities.staffing.duties.api import months as duty_months_api
from services.activities.staffing.duties.api import rotas as duty_rotas_api
from services.activities.staffing.duties.api import sheets as duty_sheets_api
from services.activities.staffing.duties.pages import attendance as month_attendance
from services.activities.staffing.duties.pages import changes as duty_changes
from services.activities.staffing.duties.pages import duties as duties_pages
from services.activities.staffing.duties.pages import month as duty_month
from services.activities.staffing.duties.pages import people as duty_people
from services.activities.staffing.duties.pages import rotas as duty_rotas
from services.activities.staffing.duties.pages import sheet as month_sheet
from services.activities.staffing.invitations import api as invitations_api
from services.activities.staffing.invitations import pages as invitations_pages
from services.activities.staffing.schedule import api as schedule_api
from services.activities.staffing.schedule.pages import assigning, board, duty_sheet
from services.activities.store import Store
from services.activities.workspace.annual_archives import pages as annual_archives_pages
from services.activities.workspace.import_export import api as import_export_api
from services.activities.workspace.import_export import pages as import_export_pages
from services.activities.workspace.import_export.operations.exporter import build_exporter
from services.activities.workspace.office_fragments import api as office_api
from services.activities.workspace.office_fragments import pages as office_pages
from services.activities.workspace.plan_links import api as plan_links_api
from services.activities.workspace.plan_links import pages as plan_links_pages
from services.activities.workspace.search import views as search_views
from services.activities.workspace.today.pages import cards as today_cards
from services.activities.workspace.today.pages.tasks import list_tasks, list_work
from services.activities.workspace.tour.pages import code as tour_code
from services.activities.workspace.tour.pages import events as tour_events
from services.activities.workspace.tour.pages import jobs as tour_jobs
from services.activities.workspace.tour.pages import stage as tour_stage
from services.activities.workspace.tour.pages import steps as tour_steps
from services.activities.workspace.turnout import api as turnout_api
from services.activities.workspace.turnout import pages as turnout_pages
from services.activities.workspace.work_handovers.pages import in_charge
from services.activities.workspace.work_handovers.pages import summary as work_handover_pages
from shared.annual_archives import routes as archives
from shared.annual_archives.service import Archives
from shared.exports import routes as exports
from shared.exports.pages import pages as export_pages
from shared.health.pages import pages as health_pages
from shared.office import search_routes
from shared.office.outstanding import api as outstanding_api
from shared.office.outstanding import pages as outstanding_pages
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Bilingual, Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        search_routes.blueprint("activities", partial(search_views.find, context=context)),
        outstanding_api.blueprint("activities", build_reader(context)),
        task_api("activities", partial(list_tasks, context=context)),
        import_export_api.blueprint(context),
        exports.blueprint(build_exporter(context)),
        archives.blueprint(Archives("activities", context), "/api/v1/archives/activities"),
        past_activities_api.blueprint(context),
        back_entries_api.blueprint(context),
        past_corrections_api.blueprint(context),
        start_now_api.blueprint(context),
        publishing_api.activity_blueprint(context),
        voiding_api.blueprint(context),
        office_api.blueprint(context),
        publishing_api.transition_blueprint(context),
        sign_ups.sign_up_blueprint(context),
        invitations_api.blueprint(context),
        courses_api.blueprint(context),
        check_ins.blueprint(context),
        joining_api.blueprint(context),
        arrivals_api.blueprint(context),
        kiosks_api.blueprint(context),
        calendar_api.blueprint(context),
        rosters_api.blueprint(context),
        schedule_api.blueprint(context),
        duties_api.duty_blueprint(context),
        duties_api.people_blueprint(context),
        duties_api.leave_blueprint(context),
        duty_months_api.blueprint(context),
        duty_months_api.exchange_blueprint(context),
        duty_changes_api.closure_blueprint(context),
        duty_changes_api.preview_blueprint(context),
        duty_sheets_api.blueprint(context),
        duty_rotas_api.import_blueprint(context),
        duty_rotas_api.review_blueprint(context),
        turnout_api.blueprint(context),
        messages_api.blueprint(context),
        add_people_api.blueprint(context),
        day_api.blueprint(context),
        sign_in_sheets_api.blueprint(context),
        closing_api.blueprint(context),
        ending_api.blueprint(context),
        publishing_api.series_blueprint(context),
        publishing_api.preview_blueprint(context),
        publishing_api.picture_blueprint(context),
        plan_links_api.blueprint(context),
        posters_api.blueprint(context),
        bulletins_api.blueprint(context),
        series_rota_api.blueprint(context),
        sign_ups.form_blueprint(context),
        sign_ups.companion_blueprint(context),
        agreements_api.blueprint(context),
        stand_ins_api.blueprint(context),
        day_api.pairs_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the service's page blueprints."""
    propose_activity = partial(tour_steps.propose_activity, context)
    adopt_activity = partial(tour_steps.adopt_activity, context)
    load_invitations = partial(invitations_pages.load_own_invitations, context=context)
    correct_activity = partial(embedding.correct_activity, context=context)
    return [
        outstanding_pages.pages("activities", build_reader(context), ("outstanding", "units")),
        search_routes.pages("activities", partial(search_views.find, context=context)),
        task_pages(
            "activities",
            partial(list_tasks, by_activity=True, context=context),
            today_cards.cards(context),
            list_work=partial(list_work, context=context),
        ),
        today_cards.pages(context),
        home.pages(context),
        news_pages.public_pages(context),
        news_pages.office_pages(context),
        search.pages(context),
        month.pages(context),
        activity.pages(context),
        posters_pages.pages(context),
        my_shifts.pages(context, load_invitations),
        courses_pages.pages(context),
        feed.pages(context),
        own_links.pages(context),
        check_in.pages(context),
        joining.pages(context),
        arrivals.pages(context),
        office_pages.person_pages(context),
        office_pages.team_pages(context),
        rosters_pages.pages(context),
        board.pages(context),
        assigning.pages(context),
        duty_sheet.pages(context),
        duties_pages.pages(context),
        duty_changes.closure_pages(context),
        duty_changes.ending_pages(context),
        duty_changes.calendar_pages(context),
        duty_month.pages(context),
        duty_month.rota_pages(context),
        duty_people.adding_pages(context),
        duty_people.person_pages(context),
        duty_rotas.pages(context),
        month_sheet.pages(context),
        month_attendance.pages(context),
        past_activities_pages.pages(context),
        start_now_pages.pages(context),
        activity_lists.pages(context),
        in_charge.pages(context),
        work_handover_pages.pages(context),
        actions.pages(context, correct_activity),
        publish.pages(context, propose_activity, adopt_activity),
        series.pages(context),
        series_rota_pages.pages(context),
        questions.pages(context),
        form.pages(context),
        agreements_pages.pages(context),
        stand_ins_pages.pages(context),
        pairs_pages.pages(context),
        plan_links_pages.pages(context),
        related_work.pages(context),
        editing.pages(context),
        applicants_pages.pages(context, correct_activity),
        invitations_pages.pages(context),
        ending.pages(context),
        summary.pages(context),
        correction.pages(context),
        archive.pages(context),
        bulletin_lists.pages(context),
        bulletin_pages.pages(context),
        annual_archives_pages.pages(context),
        voiding_pages.pages(context),
        import_export_pages.pages(context),
        export_pages(build_exporter(context)),
        office_pages.overview_pages(context),
        _status_pages(context.store),
        turnout_pages.pages(context),
        tour_stage.pages(context),
        tour_steps.pages(context),
        tour_jobs.pages(context),
        tour_code.pages(context),
        tour_events.pages(context),
        dashboard.dashboard_pages(context),
        dashboard.screen_pages(context),
        day.pages(context),
        paste.pages(context),
        sign_in_sheets_pages.pages(context),
        move.pages(context),
        companions.pages(context),
        offline_roll_call_pages.offline_roll_call_pages(context),
        offline_roll_call_pages.personal_code_pages(context),
        tablet.pages(context),
        kiosk_office.pages(context),
        kiosk_codes.pages(context),
    ]


_HANDLER_LABELS = {
    "activities.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "activities.keep_api_key": Bilingual("更新 API 密钥", "Updating API keys"),
    "activities.end_access": Bilingual("结束已失效的登录", "Revoking access"),
    "activities.take_over_work": Bilingual("办理工作交接", "Passing work to a successor"),
    "activities.end_links": Bilingual("停用旧的日历链接和签到号", "Ending old links and codes"),
    "activities.keep_volunteer": Bilingual("更新志愿者资料", "Updating volunteers"),
    "activities.keep_organisation": Bilingual("更新组织资料", "Updating organisations"),
    "activities.keep_calendar": Bilingual("按工作日历调整值班", "Applying working days to duties"),
    "activities.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "activities.keep_site": Bilingual("更新网站名称和标志", "Updating the site name and logo"),
    "activities.keep_team": Bilingual("更新服务队资料", "Updating teams"),
    "activities.keep_case": Bilingual(
        "更新计划、项目和阵地", "Updating plans, projects and venues"
    ),
    "activities.reschedule_sign_ups": Bilingual("活动变更后更新报名", "Rescheduling sign-ups"),
    "activities.cancel_sign_ups": Bilingual("活动取消后取消报名", "Cancelling sign-ups"),
    "activities.count_turnout": Bilingual("统计满员率和缺席率", "Counting turnout"),
    "activities.request_acceptances": Bilingual("提醒确认服务协议", "Requesting agreements"),
    "activities.settle_course": Bilingual("结算培训课程", "Calculating course results"),
    "activities.keep_revocation": Bilingual("同步培训撤销", "Applying training revocations"),
    "activities.keep_counting_rules": Bilingual("同步计时规则", "Updating hour rules"),
    "activities.keep_identity_rule": Bilingual("更新证件计时规则", "Updating the ID rule"),
    "activities.keep_credit": Bilingual("同步已计入的时长", "Recording credited hours"),
    "activities.follow_batch": Bilingual(
        "同步补录的审核结果", "Applying decisions on back-entries"
    ),
    "activities.accept_correction": Bilingual(
        "按审核结果更正考勤", "Applying approved corrections"
    ),
    "activities.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "activities.handle_data_request": Bilingual(
        "导出或删除个人信息", "Exporting or erasing personal data"
    ),
}


def _status_pages(store: Store) -> Pages:
    """Build the status pages; see shared.health.pages."""
    return health_pages(
        "activities", Bilingual("活动", "Activities"), _HANDLER_LABELS, store.database
    )
