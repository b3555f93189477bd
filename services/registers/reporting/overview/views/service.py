"""Count the volunteers and minutes of each unit, for any two dates."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.histories import date_of
from services.registers.core.figures.domain.series import count_for, slots_of
from services.registers.core.figures.store.histories import SUBTREE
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

    def add(self, keys: Sequence[str], days: Iterable[tuple[str, int]]) -> bool:
        """Add the minutes of days, months or years. Return whether any lies within the period."""
        first, last = self.period
        within = []
        undated = 0
        for day, minutes in days:
            start, end = span_of(day)
            if first <= start and end <= last:
                within.append(minutes)
            elif first <= end and start <= last:
                undated += minutes
        for key in keys:
            self.minutes[key] += sum(within)
            self.undated_minutes[key] += undated
        return bool(within)


def read_by_host(
    organisation: OrganisationReplica, periods: Sequence[Period], context: Context
) -> list[Service]:
    """Count each period's service under its host, as the work report does."""
    store = context.store
    root_id = organisation["_id"]
    services = [Service(period) for period in periods]
    uncounted = []
    for service in services:
        # The series have distinct volunteers only within a month, or from January or July.
        count_name = count_for(VOLUNTEERS, service.period)
        names = ("minutes", count_name) if count_name else ("minutes",)
        for year, _ in split_by_year(service.period):
            unit_ids = store.replicas.units_in_year(organisation["path"], year)
            stored = store.series.of_units(year, root_id, unit_ids, names=names)
            for key, series in {**stored.units, TOTAL: stored.total}.items():
                slots = series.counts.get("minutes", {}).items()
                service.add([key], ((day_of_slot(year, slot), amount) for slot, amount in slots))
                if count_name:
                    service.volunteers[key] = series.total(count_name, slots_of(service.period))
        if not count_name:
            uncounted.append(service)
    if uncounted:
        periods = [service.period for service in uncounted]
        counts = store.histories.count_by_children(organisation["path"], periods)
        keys = {SUBTREE: TOTAL, "": root_id}
        for service, count in zip(uncounted, counts, strict=True):
            service.volunteers.update({keys.get(key, key): people for key, people in count.items()})
    return services


def read_by_home(
    organisation: OrganisationReplica, periods: Sequence[Period], context: Context
) -> list[Service]:
    """Count each period's service under the volunteers' own villages."""
    services = [Service(period) for period in periods]
    served: defaultdict[tuple[int, str], set[str]] = defaultdict(set)
    years = sorted({year for period in periods for year, _ in split_by_year(period)})
    for share in list_service_by_home(organisation, years, context):
        keys = (TOTAL, unit_of(share.home_location, organisation["_id"]))
        days = [
            (date_of(day), minutes)
            for location in share.locations
            for day, (_, _, minutes) in share.history[location].items()
        ]
        for index, service in enumerate(services):
            if service.add(keys, days):
                for key in keys:
                    served[index, key].add(share.volunteer_id)
    for (index, key), volunteer_ids in served.items():
        services[index].volunteers[key] = len(volunteer_ids)
    return services
