"""``kindhours records``: export volunteer records and annual statistics."""

import json
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import click

from deploy.local.discovery import database_of
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.reports.operations import log_export
from services.hours.reporting.reports.views import Export, as_csv, as_xlsx
from services.hours.reporting.statistics.views import annual_statistics
from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.refusal import Refusal
from shared.security.auth import Grant, Identity
from shared.time.clock import system_clock

_OPERATOR = Identity("operator", "", (Grant("administrator", "/"),))
_ZONE = "Asia/Shanghai"
_DAY = click.DateTime(formats=["%Y-%m-%d"])
organisation_option = click.option(
    "--organisation", help="Organisation ID.  [default: the top-level organisation]"
)
zone_option = click.option("--timezone", envvar="TIMEZONE", default=_ZONE, show_default=True)


@click.group("records")
def command() -> None:
    """Export volunteer records and annual statistics."""


@command.command("export")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--from", "first", type=_DAY, required=True, help="First day, such as 2026-01-01.")
@click.option("--to", "last", type=_DAY, required=True, help="Last day, inclusive.")
@click.option("--language", type=click.Choice(["zh", "en"]), default="zh", show_default=True)
@organisation_option
@zone_option
def export(
    file: Path,
    first: datetime,
    last: datetime,
    language: str,
    organisation: str | None,
    timezone: str,
) -> None:
    """Export the five record types of Order 67, article 4.

    FILE is an .xlsx with five sheets or a .zip with five CSV files. The period is at most a year.
    The export is logged.
    """
    kinds = {".xlsx": ("xlsx", as_xlsx), ".zip": ("csv", as_csv)}
    if file.suffix not in kinds:
        raise click.ClickException("FILE must end in .xlsx or .zip")
    kind, write = kinds[file.suffix]
    store = Store(database_of("hours"))
    days = DateRange(first.date(), last.date())
    try:
        scope = log_export(
            _resolve_organisation(organisation, store),
            days.first,
            days.last,
            kind,
            by=_OPERATOR,
            context=_context(store, timezone),
        )
        data = write(Export(scope["path"], days, store, ZoneInfo(timezone), language))
    except Refusal as error:
        raise click.ClickException(str(error)) from None
    file.write_bytes(data)
    click.echo(f"{file}: {scope['name']}, {days.first} – {days.last}, {len(data):,} bytes")


@command.command("year")
@click.argument("year", type=click.IntRange(2000, 2200))
@organisation_option
@zone_option
def figures(year: int, organisation: str | None, timezone: str) -> None:
    """Print the statistics for YEAR as JSON.

    These are the figures required by order 67, article 18.
    """
    store = Store(database_of("hours"))
    try:
        statistics = annual_statistics(
            _resolve_organisation(organisation, store),
            year,
            _OPERATOR,
            context=_context(store, timezone),
        )
    except Refusal as error:
        raise click.ClickException(str(error)) from None
    click.echo(json.dumps(statistics, ensure_ascii=False, indent=2))


def _context(store: Store, timezone: str) -> Context:
    return Context(store, system_clock, HoursSettings(), ZoneInfo(timezone), "")


def _resolve_organisation(organisation: str | None, store: Store) -> str:
    if organisation:
        return organisation
    root = store.replicas.root()
    if root is None:
        raise click.ClickException("there is no organisation yet")
    return str(root["_id"])
