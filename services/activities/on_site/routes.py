"""The API and page blueprints of the ``on_site`` group."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.on_site.add_people import api as add_people_api
from services.activities.on_site.day import api as day_api
from services.activities.on_site.day.pages import day, paste
from services.activities.on_site.day.pages import pairs as pairs_pages
from services.activities.on_site.kiosks import api as kiosks_api
from services.activities.on_site.kiosks.domain import CodeState
from services.activities.on_site.kiosks.pages import codes as kiosk_codes
from services.activities.on_site.kiosks.pages import office as kiosk_office
from services.activities.on_site.kiosks.pages import tablet
from services.activities.on_site.offline_roll_call import pages as offline_roll_call_pages
from services.activities.on_site.sign_in_sheets import api as sign_in_sheets_api
from services.activities.on_site.sign_in_sheets import pages as sign_in_sheets_pages
from services.activities.on_site.start_now import api as start_now_api
from services.activities.on_site.start_now import pages as start_now_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        start_now_api.blueprint(context),
        kiosks_api.blueprint(context),
        add_people_api.blueprint(context),
        day_api.blueprint(context),
        sign_in_sheets_api.blueprint(context),
        day_api.pairs_blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""

    def load_kiosk_code(volunteer_id: str, generation: int) -> CodeState:
        keys = context.settings.code_keys
        return context.store.kiosk_codes.get_state(volunteer_id, generation, keys)

    return [
        start_now_pages.pages(context),
        pairs_pages.pages(context),
        day.pages(context),
        paste.pages(context),
        sign_in_sheets_pages.pages(context),
        offline_roll_call_pages.offline_roll_call_pages(context),
        offline_roll_call_pages.personal_code_pages(context, load_kiosk_code),
        tablet.pages(context),
        kiosk_office.pages(context),
        kiosk_codes.pages(context),
    ]
