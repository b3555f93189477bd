"""The API and page blueprints of the volunteers service, and its section of the status page."""

from functools import partial

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.core.accounts import api as accounts_api
from services.volunteers.core.accounts.pages import (
    choose,
    consent,
    password_reset,
    phone,
    renewal,
    security,
    sign_in,
    tour,
    wechat,
)
from services.volunteers.core.directory import api as directory_api
from services.volunteers.core.directory.pages import people as directory_pages
from services.volunteers.core.organisations import api as organisations_api
from services.volunteers.core.organisations.pages import tree
from services.volunteers.core.registration import api as registration_api
from services.volunteers.core.registration.pages import forms as registration_pages
from services.volunteers.core.roles import api as roles_api
from services.volunteers.core.roles import pages as roles_pages
from services.volunteers.core.teams import api as teams_api
from services.volunteers.core.teams.pages import own_team_pages, team_list_pages, team_pages
from services.volunteers.imports.earlier_hours import api as earlier_hours_api
from services.volunteers.imports.earlier_hours import pages as earlier_hours_pages
from services.volunteers.imports.import_export import api as moving_api
from services.volunteers.imports.import_export import pages as moving_pages
from services.volunteers.membership.account_invitations import api as account_invitations_api
from services.volunteers.membership.account_invitations import pages as account_invitations_pages
from services.volunteers.membership.claims.api import claimant as claims_api
from services.volunteers.membership.claims.pages import claimant
from services.volunteers.membership.claims.pages import office as claims_pages
from services.volunteers.membership.claims.pages import pairs as pairs_pages
from services.volunteers.membership.duplicates import api as duplicates_api
from services.volunteers.membership.duplicates import pages as duplicates_pages
from services.volunteers.membership.identity_tickets import api as identity_tickets_api
from services.volunteers.membership.identity_tickets import pages as identity_tickets_pages
from services.volunteers.membership.listed_people import api as listed_people_api
from services.volunteers.membership.listed_people import pages as listed_people_pages
from services.volunteers.membership.office_notes import api as office_notes_api
from services.volunteers.membership.office_notes import pages as office_notes_pages
from services.volunteers.membership.privacy import api as privacy_api
from services.volunteers.membership.privacy import pages as privacy_pages
from services.volunteers.membership.profiles import api as profiles_api
from services.volunteers.membership.profiles.pages import corrections, office, own
from services.volunteers.membership.records_holds import api as holds_api
from services.volunteers.membership.records_holds import pages as holds_pages
from services.volunteers.staff.account_access import pages as account_access_pages
from services.volunteers.staff.api_keys import api as api_keys_api
from services.volunteers.staff.api_keys import pages as api_keys_pages
from services.volunteers.staff.powers import api as powers_api
from services.volunteers.staff.powers import pages as powers_pages
from services.volunteers.staff.staff_invitations import api as invitations_api
from services.volunteers.staff.staff_invitations import pages as invitations_pages
from services.volunteers.store import Store
from services.volunteers.workspace.branches import api as branches_api
from services.volunteers.workspace.branches import pages as branches_pages
from services.volunteers.workspace.search import pages as search_pages
from services.volunteers.workspace.search import views as search_views
from services.volunteers.workspace.secrets_file import api as secrets_file_api
from services.volunteers.workspace.secrets_file import pages as secrets_file_pages
from services.volunteers.workspace.site import pages as site_pages
from services.volunteers.workspace.today import api as checklist_api
from services.volunteers.workspace.today import pages as checklist_pages
from services.volunteers.workspace.today.views import list_tasks
from services.volunteers.workspace.work_handovers import api as work_handovers_api
from services.volunteers.workspace.work_handovers.pages import office as work_handover_pages
from services.volunteers.workspace.work_handovers.pages import successor as successor_pages
from shared.health.pages import pages as health_pages
from shared.office import search_routes, sole_decision_pages, sole_decision_routes
from shared.office.task_pages import task_pages
from shared.office.task_routes import task_api
from shared.pages import Bilingual, Pages

_HANDLER_LABELS = {
    "volunteers.register_entered": Bilingual(
        "登记现场录入人员", "Registering people entered by name"
    ),
    "volunteers.open_pair_check": Bilingual("准备现场核对", "Preparing checks in person"),
    "volunteers.confirm_clock": Bilingual("接收服务器时间确认", "Receiving clock confirmations"),
    "volunteers.log_hours_read": Bilingual("记录时长查阅日志", "Logging who viewed hours"),
    "volunteers.log_look_up": Bilingual("记录人员查找日志", "Logging who looked people up"),
    "volunteers.log_key_use": Bilingual("记录 API 密钥的使用", "Logging the use of API keys"),
    "volunteers.check_uses": Bilingual(
        "撤销导入前核对记录是否已使用", "Checking what the undo of an import must keep"
    ),
    "volunteers.keep_usage": Bilingual("更新菜单中的功能", "Updating the menu"),
    "volunteers.keep_stars": Bilingual("同步星级", "Updating star ratings"),
    "volunteers.keep_busy_days": Bilingual("更新各人哪天有空", "Updating who is free on which day"),
    "volunteers.keep_powers": Bilingual("更新各人持有的权限", "Updating who holds which powers"),
    "volunteers.confirm_live": Bilingual("恢复发送验证码", "Resuming codes after a restore"),
    "volunteers.keep_sending": Bilingual("更新邮件与短信设置", "Updating email and SMS settings"),
    "volunteers.keep_left_off_names": Bilingual("更新不列姓名的人员", "Updating who is not named"),
    "volunteers.collect_data_replies": Bilingual(
        "办结个人信息请求", "Completing personal data requests"
    ),
    "volunteers.merge_organisation": Bilingual("合并组织", "Merging organisations"),
    "volunteers.replicate_service": Bilingual(
        "更新名录中的时长", "Updating the directory's totals"
    ),
}


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        search_routes.blueprint("volunteers", partial(search_views.find, context=context)),
        sole_decision_routes.blueprint("volunteers", context.store.database),
        task_api("volunteers", partial(list_tasks, context=context)),
        registration_api.blueprint(context),
        profiles_api.me_blueprint(context),
        directory_api.blueprint(context),
        duplicates_api.blueprint(context),
        claims_api.blueprint(context),
        profiles_api.guardians_blueprint(context),
        listed_people_api.blueprint(context),
        office_notes_api.blueprint(context),
        identity_tickets_api.blueprint(context),
        account_invitations_api.blueprint(context),
        powers_api.blueprint(context),
        profiles_api.people_blueprint(context),
        privacy_api.blueprint(context),
        accounts_api.recovery_blueprint(context),
        accounts_api.phone_proof_blueprint(context),
        accounts_api.sessions_blueprint(context),
        accounts_api.second_factors_blueprint(context),
        accounts_api.wechat_blueprint(context),
        organisations_api.blueprint(context),
        holds_api.blueprint(context),
        teams_api.blueprint(context),
        roles_api.blueprint(context),
        invitations_api.blueprint(context),
        work_handovers_api.blueprint(context),
        api_keys_api.blueprint(context),
        branches_api.blueprint(context),
        checklist_api.blueprint(context),
        secrets_file_api.blueprint(context),
        earlier_hours_api.blueprint(context),
        *moving_api.blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the service's page blueprints."""
    return [
        search_routes.pages("volunteers", partial(search_views.find, context=context)),
        search_pages.pages(context),
        sole_decision_pages.pages("volunteers", context.store.database),
        task_pages("volunteers", partial(list_tasks, context=context)),
        checklist_pages.pages(context),
        secrets_file_pages.pages(context),
        site_pages.setup_pages(context),
        sign_in.sign_in_pages(context),
        password_reset.password_reset_pages(context),
        renewal.renewal_pages(context),
        choose.pages(context),
        wechat.sign_in_pages(context),
        wechat.link_pages(context),
        tour.pages(context),
        registration_pages.pages(context, partial(claimant.claim_by_document, context=context)),
        claimant.pages(context),
        claims_pages.pages(context),
        pairs_pages.pages(context),
        own.me_pages(context),
        own.confirmation_part(context),
        consent.pages(context),
        privacy_pages.pages(context),
        phone.pages(context),
        security.my_account_pages(context),
        account_access_pages.pages(context),
        security.second_factor_pages(context),
        directory_pages.directory_pages(context),
        directory_pages.action_pages(context),
        own.availability_pages(context),
        corrections.qualifications_pages(context),
        office.person_pages(context),
        corrections.person_change_pages(context),
        duplicates_pages.pages(context),
        corrections.guardians_pages(context),
        listed_people_pages.pages(context),
        office_notes_pages.pages(context),
        identity_tickets_pages.pages(context),
        account_invitations_pages.office_pages(context),
        account_invitations_pages.invitee_pages(context),
        powers_pages.pages(context),
        team_list_pages(context),
        team_pages(context),
        own_team_pages(context),
        tree.pages(context),
        holds_pages.pages(context),
        roles_pages.pages(context),
        roles_pages.sole_decision_pages(),
        invitations_pages.office_pages(context),
        invitations_pages.invitee_pages(context),
        work_handover_pages.pages(context),
        successor_pages.pages(context),
        api_keys_pages.pages(context),
        earlier_hours_pages.pages(context),
        earlier_hours_pages.result_pages(context),
        *moving_pages.pages(context),
        branches_pages.pages(context),
        site_pages.settings_pages(context),
        _status_pages(context.store),
    ]


def _status_pages(store: Store) -> Pages:
    """Build the status blueprint. See shared.health.pages."""
    return health_pages(
        "volunteers", Bilingual("志愿者", "Volunteers"), _HANDLER_LABELS, store.database
    )
