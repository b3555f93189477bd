"""The indicators that an organisation may use, and their values under the privacy rules.

    indicators = usable_indicators(organisation, context)
    readings = read_indicators(indicators.values(), villages, period, by, context)
    readings[village["_id"]]["screened"].value

Write values with ``context.store.indicators.put_values``.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.entries import Entry
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import (
    INDICATORS,
    Indicator,
    sum_of,
)
from services.registers.core.figures.domain.privacy import could_identify_people
from services.registers.core.figures.domain.readings import (
    Reading,
    add_readings,
    reading_from_parts,
)
from services.registers.core.figures.domain.registers import (
    cuts_of,
)
from services.registers.core.figures.domain.rows import Line
from services.registers.core.figures.domain.small_numbers import CHANNELS
from services.registers.core.figures.views.indicator_year import IndicatorYear
from services.registers.core.figures.views.withheld_readings import find_withheld
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


def usable_indicators(
    organisation: OrganisationReplica,
    context: Context,
    *,
    with_retired: bool = False,
    session: ClientSession | None = None,
) -> dict[str, Indicator]:
    """Return by key the presets, and the definitions of the organisation and those above it.

    After a merger, the successor also has those of the merged organisation.
    """
    store = context.store
    defined = store.indicators.defined_by(store.replicas.lineage([organisation["path"]]), session)
    return INDICATORS | {
        indicator.key: indicator
        for indicator in defined
        if with_retired or not indicator.is_retired
    }


def read_indicators(
    indicators: Iterable[Indicator],
    organisations: Sequence[OrganisationReplica],
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, dict[str, Reading]]:
    """Return readings by organisation id and indicator key. The period may span several years.

    The number of queries does not grow with the organisations. The caller checks that ``by`` may
    see them; values that could identify people, also by subtraction, are suppressed here.
    """
    wanted = list(indicators)
    if not organisations or period.last < period.first:
        keys = [indicator.key for indicator in wanted]
        return {row["_id"]: dict.fromkeys(keys, Reading()) for row in organisations}
    known = {indicator.key: indicator for indicator in wanted}
    # A ratio's parts are its numerator and denominator. Any other indicator is its own only part.
    needed = {key for indicator in wanted for key in indicator.parts}
    known |= context.store.indicators.get_many(needed - known.keys())
    parts = [known[key] for key in needed]
    years = [
        IndicatorYear(parts, organisations, period, year, by, context)
        for year in range(int(period.first[:4]), int(period.last[:4]) + 1)
    ]
    own_paths = by.paths("coordinator")
    threshold = context.settings.privacy_threshold
    withheld = {place for year in years for place in find_withheld(year)}
    readings: dict[str, dict[str, Reading]] = {}
    for organisation in organisations:
        values = {part.key: _over_years(part, organisation, years) for part in parts}
        # Suppress the parts before dividing them, so that a ratio cannot reveal a hidden value.
        for key, reading in values.items():
            # ``withheld`` goes by the entries. With cases added, a value may still be small.
            is_guarded = known[key].confidential and organisation["path"] not in own_paths
            is_small = is_guarded and could_identify_people(
                float(reading.value or 0), organisation["level"], threshold
            )
            if is_small or (organisation["_id"], key) in withheld:
                values[key] = Reading(is_suppressed=True)
            elif (reading.from_cases or key in CHANNELS) and any(
                year.withholds_cases(known[key], organisation) for year in years
            ):
                in_all_requests = (reading.in_all_requests or reading) if key in CHANNELS else None
                values[key] = Reading(is_suppressed=True, in_all_requests=in_all_requests)
            if known[key].confidential and not is_guarded:
                counted = years[-1:] if known[key].kind == "stock" else years
                own_value = sum_of(year.own_value(known[key], organisation) for year in counted)
                values[key] = values[key]._replace(own_value=own_value)
        readings[organisation["_id"]] = {
            indicator.key: reading_from_parts(indicator, values) for indicator in wanted
        }
    return readings


def replaced_rows(
    rows: Sequence[Line],
    indicator: Indicator,
    organisation: OrganisationReplica,
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, str | None]:
    """Map each of an indicator's rows that adds nothing to the organisation that includes it.

    That is None for a stock that has lapsed.
    """
    last_year = int(period.last[:4])
    replaced = dict[str, str | None]()
    by_year: dict[int, list[Line]] = defaultdict(list)
    for row in rows:
        by_year[last_year if indicator.kind == "stock" else int(row["day"][:4])].append(row)
    for year, own in by_year.items():
        view = IndicatorYear([indicator], [organisation], period, year, by, context)
        replaced |= view.replaced(own, indicator, organisation)
    return replaced


def fit_entries(
    indicator: Indicator, entries: Sequence[Entry], year: int, by: Identity, context: Context
) -> list[Entry]:
    """Return entries, given at their current paths, as they count in a year after its mergers."""
    cuts = frozenset(cuts_of(Period(entry.first, entry.day) for entry in entries))
    view = IndicatorYear([indicator], [], period_of(year), year, by, context, outer_cuts=cuts)
    at_paths_then = [entry._replace(path=view.tree.path_then(entry.path)) for entry in entries]
    return view.fit(indicator, at_paths_then)


def _over_years(
    indicator: Indicator, organisation: OrganisationReplica, years: list[IndicatorYear]
) -> Reading:
    """Add up the years' readings. A stock is a level, so it is read from the last year alone."""
    if indicator.kind == "stock" or len(years) == 1:
        return years[-1].read(indicator, organisation)
    return add_readings([year.read(indicator, organisation) for year in years])
