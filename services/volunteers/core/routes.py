"""The API and page blueprints of the ``core`` group."""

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
from services.volunteers.core.registration.pages.forms import ClaimPage
from services.volunteers.core.roles import api as roles_api
from services.volunteers.core.roles import pages as roles_pages
from services.volunteers.core.teams import api as teams_api
from services.volunteers.core.teams.pages import own_team_pages, team_list_pages, team_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        registration_api.blueprint(context),
        directory_api.blueprint(context),
        accounts_api.recovery_blueprint(context),
        accounts_api.phone_proof_blueprint(context),
        accounts_api.sessions_blueprint(context),
        accounts_api.second_factors_blueprint(context),
        accounts_api.wechat_blueprint(context),
        organisations_api.blueprint(context),
        teams_api.blueprint(context),
        roles_api.blueprint(context),
    ]


def page_blueprints(context: Context, claim_by_document: ClaimPage) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        sign_in.sign_in_pages(context),
        password_reset.password_reset_pages(context),
        renewal.renewal_pages(context),
        choose.pages(context),
        wechat.sign_in_pages(context),
        wechat.link_pages(context),
        tour.pages(context),
        registration_pages.pages(context, claim_by_document),
        consent.pages(context),
        phone.pages(context),
        security.my_account_pages(context),
        security.second_factor_pages(context),
        directory_pages.directory_pages(context),
        directory_pages.action_pages(context),
        team_list_pages(context),
        team_pages(context),
        own_team_pages(context),
        tree.pages(context),
        roles_pages.pages(context),
        roles_pages.sole_decision_pages(),
    ]
