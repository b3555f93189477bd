"""Count service under each volunteer's own village, instead of under the activity's host.

A town holds most activities itself, so counted by host its villages have no hours. These counts
follow the table of hours by person. A town splits the service that it and its villages organised,
and so keeps its total. A village counts its volunteers' service anywhere.
"""

from collections import defaultdict
from collections.abc import Mapping
from datetime import datetime, tzinfo

from services.registers.context import Context
from services.registers.figures.domain.histories import History, add_change
from shared.office.overview.series import Series, Tally, Target, YearSeries, series_id
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document

_VILLAGE_LEVELS = ("village", "grid")


def is_village(organisation: OrganisationReplica) -> bool:
    return organisation.get("level") in _VILLAGE_LEVELS


def can_count_by_home(organisation: OrganisationReplica, context: Context) -> bool:
    """Return whether the organisation is a village, or has villages and nothing else below it."""
    if is_village(organisation):
        return True
    below = context.store.copies.within([organisation["path"]])
    others = [row for row in below if row["_id"] != organisation["_id"]]
    return bool(others) and all(map(is_village, others))


def count_by_home(organisation: OrganisationReplica, year: int, context: Context) -> YearSeries:
    """Build the year's series. Volunteers from elsewhere count under the town's own unit."""
    store = context.store
    root_id = organisation["_id"]
    tree = store.copies.within_year([organisation["path"]], year)
    locations = {row["_id"]: f"{year}{row['year_path']}" for row in tree}
    if is_village(organisation):
        people = store.copies.present_and_former_members([*locations])
        histories = store.histories.of_people(people)
    else:
        histories = store.histories.at_locations([*locations.values()])
        people = store.copies.homes(histories)
    tally = Tally()
    for volunteer_id, history in histories.items():
        home = locations.get(_find_home_id(people.get(volunteer_id), year, context.zone))
        if not is_village(organisation):
            counted = history.keys() & locations.values()
            add_change(tally, {}, _move(history, counted, home or locations[root_id]), str(year))
        elif home:
            counted = {location for location in history if location.startswith(str(year))}
            add_change(tally, {}, _move(history, counted, home), str(year))
    return _build_series(tally, year, root_id, locations)


def _find_home_id(person: Document | None, year: int, zone: tzinfo) -> str:
    """Return the id of her organisation at the end of the year: the first that she left later."""
    if person is None:
        return ""
    # The former organisations include those where she only held a role.
    office_ids = {loss["organisation_id"] for loss in person.get("role_losses") or ()}
    left_later = [
        (tie["until"], tie["id"])
        for tie in person.get("former_organisations") or ()
        if datetime.fromisoformat(tie["until"]).astimezone(zone).year > year
        and tie["id"] not in office_ids
    ]
    home_id: str = min(left_later)[1] if left_later else person["organisation_id"]
    return home_id


def _move(history: History, locations: set[str], home: str) -> History:
    """Return the history as if the service at these locations had been given at ``home``."""
    moved = {location: days for location, days in history.items() if location not in locations}
    for location in locations:
        days = moved.setdefault(home, {})
        for day, amounts in history[location].items():
            before = days.get(day, [0] * len(amounts))
            days[day] = [sum(pair) for pair in zip(before, amounts, strict=True)]
    return moved


def _build_series(
    tally: Tally, year: int, root_id: str, locations: Mapping[str, str]
) -> YearSeries:
    counts: defaultdict[Target, dict[str, dict[str, int]]] = defaultdict(dict)
    for (target, name, slot), amount in tally.items():
        counts[target].setdefault(name, {})[slot] = amount
    units = {key: Series(counts[series_id(year, key), "subtree"]) for key in locations}
    own = Series(counts[series_id(year, root_id), "own"])
    total = Series(counts[series_id(year, root_id), "subtree"])
    return YearSeries(year, total, defaultdict(lambda: Series({}), units | {root_id: own}))
