"""API routes for a coordinator's statements about people without an ID document."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.membership.listed_people import operations
from services.volunteers.membership.listed_people.schemas import ChosenPeople
from shared.json_types import JsonDict
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("listed_people", __name__, url_prefix="/api/v1/volunteers")

    @routes.post("/entry-confirmations")
    @allow("coordinator")
    @routes.arguments(ChosenPeople())
    @routes.response(204)
    def confirm_entries(body: JsonDict) -> None:
        """Confirm people whom an organiser entered on site, so that their hours are credited."""
        operations.confirm_entries(**body, actor=current(), context=context)

    @routes.post("/adult-statements")
    @allow("coordinator")
    @routes.arguments(ChosenPeople())
    @routes.response(204)
    def state_adults(body: JsonDict) -> None:
        """State that people without a birth date are adults. Your name is recorded."""
        operations.state_adults(**body, actor=current(), context=context)

    @routes.post("/adult-statements/withdraw")
    @allow("coordinator")
    @routes.arguments(ChosenPeople())
    @routes.response(204)
    def withdraw_adults(body: JsonDict) -> None:
        """Withdraw the statement that people are adults."""
        operations.withdraw_adults(**body, actor=current(), context=context)

    return routes
