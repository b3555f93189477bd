"""The API and page blueprints of the ``benefits`` group."""

from flask_smorest import Blueprint

from services.hours.benefits.certificate_printing import api as printing_api
from services.hours.benefits.certificate_printing import pages as printing_pages
from services.hours.benefits.certificates.api import certificates as certificates_api
from services.hours.benefits.certificates.pages import office as certificates_office
from services.hours.benefits.certificates.pages import verification as certificates_verification
from services.hours.benefits.certificates.pages import volunteer as certificates_volunteer
from services.hours.benefits.commendations import api as commendations_api
from services.hours.benefits.commendations import pages as commendations_pages
from services.hours.benefits.recognition import api as recognition_api
from services.hours.benefits.recognition import pages as recognition_pages
from services.hours.benefits.recognition.cases.stars import STARS
from services.hours.benefits.rewards import api as rewards_api
from services.hours.benefits.rewards.pages import counter, offers, shop
from services.hours.context import Context
from services.hours.core.page_components.pages.office import OfficeContext
from shared.cases.pages import pages
from shared.cases.routes import routes
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        certificates_api.blueprint(context),
        printing_api.blueprint(context),
        rewards_api.offers_blueprint(context),
        rewards_api.reservations_blueprint(context),
        *recognition_api.blueprints(context),
        commendations_api.blueprint(context),
        commendations_api.star_blueprint(context),
        routes(STARS, context, "stars/applications"),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    office = OfficeContext.extend(context)
    return [
        certificates_verification.verification_pages(context),
        shop.pages(context),
        certificates_volunteer.volunteer_pages(context),
        recognition_pages.star_pages(context),
        recognition_pages.honour_pages(context),
        pages(STARS, office, "hours/stars"),
        *recognition_pages.office_pages(office),
        commendations_pages.pages(office),
        counter.pages(office),
        offers.pages(office),
        certificates_office.office_pages(office),
        printing_pages.pages(office),
    ]
