"""An organisation's own types of venue, and each venue's use by all organising bodies."""

from collections.abc import Iterable, MutableMapping, Sequence
from datetime import timedelta
from typing import Any

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.venue_types import VenueType
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.shared_texts import build_public_cleaner
from services.registers.core.figures.views.timelines import activity_events
from services.registers.planning.plans.domain import TARGETS
from services.registers.records.venues.store import types_defined_by
from shared.cases import Cell, Record, TimelineEvent
from shared.contracts.envelope import format_instant
from shared.office.overview.measures import year_before
from shared.people.text_cleaner import list_office_ids
from shared.security.auth import Identity

_TYPED_FIELDS = ("title", "address", "hours")

USAGE_FIGURES = {name: TARGETS[name] for name in ("sessions", "people")}


def own_types(path: str, context: Context, session: ClientSession | None = None) -> list[VenueType]:
    """List the types of an organisation, those above it and those merged into them."""
    return types_defined_by(context.store.database, context.store.replicas.lineage([path]), session)


def venue_usage(
    keys: Sequence[str], period: Period, *, context: Context
) -> dict[str, dict[str, int]]:
    """Return each venue's sessions and people reached in the period, up to today."""
    totals = context.store.lines.session_totals(keys, *period, format_instant(context.clock()))
    return {key: totals.get(key, dict.fromkeys(USAGE_FIGURES, 0)) for key in keys}


def session_cells(venues: Sequence[Record], _by: Identity, context: Context) -> dict[str, Cell]:
    """Count each venue's sessions in the year up to today."""
    keys = [venue["_id"] for venue in venues]
    first = year_before(context.today) + timedelta(days=1)
    usage = venue_usage(keys, Period(str(first), str(context.today)), context=context)
    return {key: Cell(f"{row['sessions']:,}", order=row["sessions"]) for key, row in usage.items()}


def venue_events(venue: Record, by: Identity, context: Context) -> list[TimelineEvent]:
    """List this and last year's activities at a venue, held within the caller's area."""
    replicas = context.store.replicas
    year = context.today.year
    home = replicas.path_of(venue)
    paths = [path for path in by.paths("coordinator") if home.startswith(path)]
    if not paths:
        return []
    depth = max(min(path.count("/") for path in paths) - 1, 1)
    area = replicas.known_organisation(home.split("/")[depth])
    period = Period(period_of(year - 1).first, period_of(year).last)
    return activity_events(venue["_id"], FigureScope(area, period, by, context))


def hide_names_in(records: Iterable[MutableMapping[str, Any]], context: Context) -> None:
    """Clean the typed texts of venues, or of the activities at one, in place."""
    typed = [(record, name) for record in records for name in _TYPED_FIELDS if record.get(name)]
    cleaner = build_public_cleaner(list_office_ids([dict(row) for row, _ in typed]), context)
    texts = cleaner.clean([record[name] for record, name in typed])
    for (record, name), text in zip(typed, texts, strict=True):
        record[name] = text
