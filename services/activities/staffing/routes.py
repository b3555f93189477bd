"""The API and page blueprints of the ``staffing`` group."""

from flask_smorest import Blueprint

from services.activities.context import Context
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
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        invitations_api.blueprint(context),
        calendar_api.blueprint(context),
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
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        feed.pages(context),
        own_links.pages(context),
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
        invitations_pages.pages(context),
    ]
