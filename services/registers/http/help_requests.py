"""The API of help requests."""

from flask_smorest import Blueprint

from services.registers.cases.help_requests import HELP_REQUESTS
from services.registers.context import Context
from shared.cases.routes import routes


def blueprint(context: Context) -> Blueprint:
    return routes(HELP_REQUESTS, context, "help-requests")
