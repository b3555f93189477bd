"""The desk's pages for help requests."""

from services.registers.cases.help_requests import HELP_REQUESTS, URL
from services.registers.context import Context
from shared.cases.pages import CasePages


class HelpRequestPages(CasePages):
    def __init__(self, context: Context) -> None:
        super().__init__(HELP_REQUESTS, context, URL)
