"""Count service under each volunteer's own village.

A town holds most activities itself, so counted by host its villages have no hours. The counts by
home follow the table of hours by person. A town splits the service that it and its villages
organised, and so keeps its total. A village counts its volunteers' service anywhere.

These counts are not stored, so each request reads the volunteers' histories.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, tzinfo
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.histories import History, count_at
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.domain.service_rows import list_credits
from shared.office.overview.series import Series, YearSeries
from shared.people.profiles import HeldCredit, choose_home_profile, find_first_home
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document

_VILLAGE_LEVELS = ("village", "grid")

Counts = defaultdict[str, Counter[str]]
"""Amounts by the name of the count and by slot."""


class HomeShare(NamedTuple):
    """The ``locations`` of a volunteer's history that count under her home in one year."""

    year: int
    volunteer_id: str
    home_location: str
    history: History
    locations: set[str]


def is_village(organisation: OrganisationReplica) -> bool:
    return organisation.get("level") in _VILLAGE_LEVELS


def can_count_by_home(organisation: OrganisationReplica, context: Context) -> bool:
    """Return whether the organisation is a village, or has villages and no town below it."""
    if is_village(organisation):
        return True
    below = context.store.replicas.within([organisation["path"]])
    # A town may also have workplace federations, whose level is "unit".
    others = [row for row in below if row["_id"] != organisation["_id"] and row["level"] != "unit"]
    return bool(others) and all(map(is_village, others))


def count_by_home(
    organisation: OrganisationReplica, years: Sequence[int], context: Context
) -> list[YearSeries]:
    """Build each year's series."""
    counts: dict[int, defaultdict[str, Counts]] = {year: defaultdict(_new_counts) for year in years}
    for share in list_service_by_home(organisation, years, context):
        home = counts[share.year][organisation_id_of(share.home_location)]
        for name, slot, amount in count_at(share.history, share.locations):
            home[name][slot] += amount
    return [
        _sum_subtrees(
            counts[year], year, organisation["_id"], _locate_tree(organisation, year, context)
        )
        for year in years
    ]


def list_service_by_home(
    organisation: OrganisationReplica, years: Sequence[int], context: Context
) -> Iterator[HomeShare]:
    """Yield each volunteer's share of each year. Those from elsewhere count under the town."""
    store = context.store
    trees = {year: _locate_tree(organisation, year, context) for year in years}
    if is_village(organisation):
        tree_ids = {key for tree in trees.values() for key in tree}
        people = store.replicas.present_and_former_members(sorted(tree_ids))
        # A duplicate's hours are in the history of the profile that it is merged into.
        kept_ids = {row["merge_chain"][-1] for row in people.values() if row.get("merge_chain")}
        if missing_ids := kept_ids - people.keys():
            people |= store.replicas.homes(missing_ids)
        histories = store.histories.of_people(people)
    else:
        locations = [location for tree in trees.values() for location in tree.values()]
        histories = store.histories.read_for_counting(locations)
        people = store.replicas.homes(histories)
    merged_ids = [key for key in histories if people.get(key, {}).get("merged_ids")]
    earlier_ids = _find_earlier_profiles(merged_ids, context)
    if missing_ids := {*earlier_ids.values()} - people.keys():
        people |= store.replicas.homes(missing_ids)

    for year, tree in trees.items():
        hosts = set(tree.values())
        for volunteer_id, history in histories.items():
            profile_id = earlier_ids.get((volunteer_id, year), volunteer_id)
            home_id = _find_home_id(people.get(profile_id), year, tree, context.zone)
            if profile_id != volunteer_id:
                own_id = _find_home_id(people.get(volunteer_id), year, tree, context.zone)
                # A duplicate who was only filed above her village had no village of her own.
                home_id = own_id if home_id in tree.get(own_id, "").split("/") else home_id
            if not is_village(organisation):
                counted = history.keys() & hosts
            elif home_id in tree:
                counted = {location for location in history if location.startswith(str(year))}
            else:
                continue
            if counted:
                home_location = tree.get(home_id, tree[organisation["_id"]])
                yield HomeShare(year, volunteer_id, home_location, history, counted)


def _find_earlier_profiles(kept_ids: Sequence[str], context: Context) -> dict[tuple[str, int], str]:
    """Return the profile whose village counts, by the kept profile's id and a year of service."""
    if not kept_ids:
        return {}
    held: defaultdict[tuple[str, int], list[HeldCredit]] = defaultdict(list)
    for row in context.store.lines.list_for_people(kept_ids).values():
        if row.get("what") == "presence":
            held[row["who"], int(row["day"][:4])].extend(list_credits(row))
    return {
        (kept_id, year): choose_home_profile(kept_id, own, year, context.zone)
        for (kept_id, year), own in held.items()
    }


def _locate_tree(organisation: OrganisationReplica, year: int, context: Context) -> dict[str, str]:
    """Return the year's location of the organisation and of each one below it, by id."""
    tree = context.store.replicas.within_year([organisation["path"]], year)
    return {row["_id"]: f"{year}{row['year_path']}" for row in tree}


def _find_home_id(person: Document | None, year: int, tree: Mapping[str, str], zone: tzinfo) -> str:
    """Return the id of her organisation at the end of the year: the first that she left later.

    If that was only the town under which she was first filed, it is the village that followed.
    """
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
    home_ids: list[str] = [*(key for _, key in sorted(left_later)), person["organisation_id"]]
    if home_ids[1:] and home_ids[0] == find_first_home(person):
        is_below = home_ids[0] in tree.get(home_ids[1], "").split("/")
        return home_ids[1] if is_below else home_ids[0]
    return home_ids[0]


def _new_counts() -> Counts:
    return defaultdict(Counter)


def _sum_subtrees(
    counts_by_home: Mapping[str, Counts], year: int, root_id: str, tree: Mapping[str, str]
) -> YearSeries:
    """Add each home's counts to those above it. A volunteer has one home, so she counts once."""
    subtrees: defaultdict[str, Counts] = defaultdict(_new_counts)
    for home_id, counts in counts_by_home.items():
        for key in tree.keys() & tree[home_id].split("/"):
            for name, amounts in counts.items():
                subtrees[key][name].update(amounts)
    units = {key: Series(counts) for key, counts in subtrees.items()}
    units[root_id] = Series(counts_by_home.get(root_id, {}))
    return YearSeries(year, Series(subtrees[root_id]), defaultdict(lambda: Series({}), units))
