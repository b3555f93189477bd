"""Count the volunteers and minutes of each unit, for any two dates."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.histories import date_of
from services.registers.core.figures.domain.series import count_for, slots_of
from services.registers.core.figures.views.by_home import list_service_by_home
from services.registers.reporting.overview.domain import (
    TOTAL,
    VOLUNTEERS,
    span_of,
    split_by_year,
    unit_of,
)
from shared.office.overview.series import day_of_slot
from shared.replicas.records import OrganisationReplica


@dataclass
class Service:
    """A period's volunteers and minutes, by unit id and TOTAL."""

    period: Period
    volunteers: Counter[str] = field(default_factory=Counter)
    minutes: Counter[str] = field(default_factory=Counter)
    undated_minutes: Counter[str] = field(default_factory=Counter)
    """Imported with only a month or year, which lies partly within the period."""

    def add_minutes(self, keys: Sequence[str], day: str, minutes: int) -> bool:
        """Add the minutes of a day, month or year, and return whether it lies within the period."""
        first, last = span_of(day)
        if last < self.period.first or self.period.last < first:
            return False
        is_within = self.period.first <= first and last <= self.period.last
        amounts = self.minutes if is_within else self.undated_minutes
        for key in keys:
            amounts[key] += minutes
        return is_within


def read_by_host(organisation: OrganisationReplica, period: Period, context: Context) -> Service:
    """Count service under the organisation that held the activity, as the work report does."""
    store = context.store
    root_id = organisation["_id"]
    service = Service(period)
    # The series have distinct volunteers only within a month, or from January or July.
    count_name = count_for(VOLUNTEERS, period)
    names = ("minutes", count_name) if count_name else ("minutes",)
    for year, _ in split_by_year(period):
        unit_ids = store.replicas.units_in_year(organisation["path"], year)
        stored = store.series.of_units(year, root_id, unit_ids, names=names)
        for key, series in {**stored.units, TOTAL: stored.total}.items():
            for slot, minutes in series.counts.get("minutes", {}).items():
                service.add_minutes([key], day_of_slot(year, slot), minutes)
            if count_name:
                service.volunteers[key] = series.total(count_name, slots_of(period))
    if not count_name:
        for child_ids, people in store.histories.count_by_children(organisation["path"], period):
            for key in (TOTAL, *child_ids):
                service.volunteers[key or root_id] += people
    return service


def read_by_home(
    organisation: OrganisationReplica, periods: Sequence[Period], context: Context
) -> list[Service]:
    """Count each period's service under the volunteers' own villages."""
    services = [Service(period) for period in periods]
    served: defaultdict[tuple[int, str], set[str]] = defaultdict(set)
    years = sorted({year for period in periods for year, _ in split_by_year(period)})
    for share in list_service_by_home(organisation, years, context):
        keys = (TOTAL, unit_of(share.home_location, organisation["_id"]))
        days = [item for location in share.locations for item in share.history[location].items()]
        for index, service in enumerate(services):
            for day, (_, _, minutes) in days:
                if service.add_minutes(keys, date_of(day), minutes):
                    for key in keys:
                        served[index, key].add(share.volunteer_id)
    for (index, key), volunteer_ids in served.items():
        services[index].volunteers[key] = len(volunteer_ids)
    return services
