"""The API and page blueprints of the ``membership`` group."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.membership.account_invitations import api as account_invitations_api
from services.volunteers.membership.account_invitations import pages as account_invitations_pages
from services.volunteers.membership.background import api as background_api
from services.volunteers.membership.background import pages as background_pages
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
from services.volunteers.membership.name_choices import api as name_choices_api
from services.volunteers.membership.name_choices import pages as name_choices_pages
from services.volunteers.membership.office_notes import api as office_notes_api
from services.volunteers.membership.office_notes import pages as office_notes_pages
from services.volunteers.membership.privacy import api as privacy_api
from services.volunteers.membership.privacy import pages as privacy_pages
from services.volunteers.membership.profiles import api as profiles_api
from services.volunteers.membership.profiles.pages import corrections, office, own
from services.volunteers.membership.records_holds import api as holds_api
from services.volunteers.membership.records_holds import pages as holds_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        profiles_api.me_blueprint(context),
        duplicates_api.blueprint(context),
        claims_api.blueprint(context),
        profiles_api.guardians_blueprint(context),
        listed_people_api.blueprint(context),
        background_api.blueprint(context),
        name_choices_api.blueprint(context),
        office_notes_api.blueprint(context),
        identity_tickets_api.blueprint(context),
        account_invitations_api.blueprint(context),
        profiles_api.people_blueprint(context),
        privacy_api.blueprint(context),
        holds_api.blueprint(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        claimant.pages(context),
        claims_pages.pages(context),
        pairs_pages.pages(context),
        own.me_pages(context),
        own.confirmation_part(context),
        privacy_pages.pages(context),
        own.availability_pages(context),
        corrections.qualifications_pages(context),
        office.person_pages(context),
        corrections.person_change_pages(context),
        duplicates_pages.pages(context),
        corrections.guardians_pages(context),
        listed_people_pages.pages(context),
        background_pages.pages(context),
        name_choices_pages.pages(context),
        office_notes_pages.pages(context),
        identity_tickets_pages.pages(context),
        account_invitations_pages.office_pages(context),
        account_invitations_pages.invitee_pages(context),
        holds_pages.pages(context),
    ]
