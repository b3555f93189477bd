"""Helpers that the tests of this folder share."""

from services.hours.reporting.handovers.domain.proposals import propose_columns
from shared.spreadsheets.templates.blanking import Blank
from shared.spreadsheets.templates.guidance import read_guidance


def proposed(blank: Blank) -> list[str]:
    guidance = read_guidance(blank.extension, blank.content, blank.layout)
    return [column["holds"] for column in propose_columns(blank.layout, guidance)]
