"""The API and page blueprints of the ``planning`` group."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.planning.monitoring import api as monitoring_api
from services.registers.planning.monitoring import pages as monitoring_pages
from services.registers.planning.plans.api import document as plan_text_api
from services.registers.planning.plans.api import items as plans_api
from services.registers.planning.plans.pages import document as plan_pages
from services.registers.planning.plans.pages import items as plan_item_pages
from services.registers.planning.plans.pages import review as plan_review_pages
from services.registers.planning.plans.pages import tables as plan_table_pages
from shared.pages import Pages


def api_blueprints(context: Context) -> list[Blueprint]:
    """Return the group's API blueprints."""
    return [
        plans_api.blueprint(context),
        plans_api.annual_plan_blueprint(context),
        plan_text_api.drafts_blueprint(context),
        plan_text_api.text_blueprint(context),
        plan_text_api.blocks_blueprint(context),
        *monitoring_api.blueprints(context),
    ]


def page_blueprints(context: Context) -> list[Pages]:
    """Return the group's page blueprints."""
    return [
        plan_pages.pages(context),
        plan_item_pages.pages(context),
        plan_review_pages.pages(context),
        plan_table_pages.pages(context),
        *monitoring_pages.blueprints(context),
    ]
