"""HTML pages of the registers service, one module per topic."""

from services.registers.cases import KINDS
from services.registers.context import Context
from services.registers.pages import (
    archives,
    awards,
    care,
    case_statistics,
    closing,
    desk_home,
    desks,
    figures,
    form_fields,
    health,
    help_requests,
    incidents,
    moving,
    office_part,
    places,
    plan,
    public_help,
    registers,
    report,
    retention,
    team_part,
)
from shared.cases.pages import pages
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    kinds = [
        pages(
            kind,
            context,
            path,
            under="desk",
            beside={f"{path}/asked": (form_fields.TITLE.zh, form_fields.TITLE.en)},
        )
        for path, kind in KINDS.items()
    ]
    return [
        health.pages(context.store),
        report.pages(context),
        figures.pages(context),
        case_statistics.pages(context),
        retention.pages(context),
        *archives.blueprints(context),
        plan.pages(context),
        closing.pages(context),
        registers.pages(context),
        places.public_pages(context),
        places.sign_pages(context),
        *care.blueprints(context),
        desk_home.pages(context),
        *awards.blueprints(context),
        *moving.blueprints(context),
        *desks.blueprints(context),
        help_requests.HelpRequestPages(context).blueprint(),
        incidents.pages(context),
        public_help.pages(context),
        public_help.link_fragment(context),
        team_part.pages(context),
        office_part.pages(context),
        *kinds,
        *(form_fields.pages(path, kind, context) for path, kind in KINDS.items()),
    ]
