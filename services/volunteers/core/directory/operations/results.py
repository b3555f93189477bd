"""List and export the results of a directory search.

Each search is recorded in the access log of the people listed. Exports mask phone numbers,
unless the whole ones are asked for, and never say where a woman whose name is left off works.

Labels are (Chinese, English) pairs.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.core.people.domain.attributes import (
    Qualification,
    list_qualifications,
    stated_expiry,
)
from services.volunteers.core.people.domain.search import MAX_EXPORT_ROWS, Search, TooManyResults
from services.volunteers.core.people.domain.volunteers import (
    STATUS_LABELS,
    lacks_needed_details,
)
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.star_ratings.operations.ratings import rate_people
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, get_background, word_background
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.language.numerals import star_name
from shared.parsing.phones import mask_phone
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx
from shared.storage.paging import CountedPage
from shared.time.births import age_range


class DirectoryRow(TypedDict):
    volunteer_id: str
    number: str
    name: str
    sex: str
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    phone: str | None
    age: int | None
    age_label: str  # "56", "55–56" or ""
    incomplete: bool  # entered by name only
    lacks_needed_details: bool
    organisation: str
    teams: list[str]
    skills: list[str]
    all_qualifications: list[Qualification]
    availability: list[str]
    background: dict[str, str]  # the known values
    minutes: int
    period_minutes: int | None  # None unless the search has a period
    last_service: str | None
    star: int  # 0 if she has none


class DirectoryPage(CountedPage[DirectoryRow]):
    undecided: int  # the further people whose age or background leaves the question open


def serialise_rows(people: Sequence[Volunteer], context: Context) -> list[DirectoryRow]:
    """Serialise search results, with masked phone numbers."""
    store = context.store
    today = context.today
    organisations = store.organisations.find_many({row["organisation_id"] for row in people})
    nodes = {row["_id"]: row for row in organisations}
    teams = store.teams.names({team_id for row in people for team_id in row["team_ids"]})
    stars = rate_people(people, context)
    rows: list[DirectoryRow] = []
    for person in people:
        service = person.get("service")
        age = age_range(person["birth_date"], today)
        rows.append(
            {
                "volunteer_id": person["_id"],
                "number": person["number"],
                "name": person["name"],
                "sex": person["sex"],
                "status": person["status"],
                "organisation_id": person["organisation_id"],
                "organisation_path": person["organisation_path"],
                "team_ids": person["team_ids"],
                "phone": mask_phone(person["phone"]),
                "age": age.exact,
                "age_label": age.label,
                "incomplete": bool(person.get("by_name_only")),
                "lacks_needed_details": lacks_needed_details(person),
                "organisation": nodes[person["organisation_id"]]["name"],
                "teams": [teams[key] for key in person["team_ids"] if key in teams],
                "skills": person.get("skills", []),
                "all_qualifications": list_qualifications(person),
                "availability": person.get("availability", []),
                "background": get_background(person),
                "minutes": service["minutes"] if service else 0,
                "period_minutes": person.get("period_minutes"),
                "last_service": service["last"] if service else None,
                "star": stars[person["_id"]],
            }
        )
    return rows


def search_directory(filters: Search, *, actor: Identity, context: Context) -> DirectoryPage:
    """Return a page of results and their exact number. Raises CursorInvalid."""
    people, next_cursor, total = context.store.people.search_and_count(filters)
    log_list_access([person["_id"] for person in people], actor=actor, context=context)
    return {
        "items": serialise_rows(people, context),
        "next_cursor": next_cursor,
        "total": total,
        "undecided": _count_undecided(filters, context),
    }


def _count_undecided(filters: Search, context: Context) -> int:
    if filters.undecided or not filters.may_be_undecided:
        return 0
    return context.store.people.count(replace(filters, undecided=True))


def list_all_results(
    filters: Search, limit: int, action: str, *, actor: Identity, context: Context
) -> list[DirectoryRow]:
    """Return the whole result and log it as ``action``. Raises TooManyResults."""
    if context.store.people.count(filters, limit + 1) > limit:
        raise TooManyResults(most=limit)
    people, _ = context.store.people.search(replace(filters, cursor=None, limit=limit))
    ids = [person["_id"] for person in people]
    context.store.accesses.record(actor.volunteer_id, ids, action, context.clock())
    return serialise_rows(people, context)


# In the order of the cells that ``_cells`` returns.
_COLUMNS = (
    ("编号", "Volunteer number"),
    ("姓名", "Name"),
    ("状态", "Status"),
    ("年龄", "Age"),
    ("电话", "Phone"),
    ("组织", "Organisation"),
    ("服务队", "Teams"),
    ("特长", "Skills"),
    ("资格（有效期至）", "Qualifications (valid until)"),
    ("空闲时间", "Availability"),
    ("最近服务", "Last service"),
    ("累计小时", "Total hours"),
    ("累计分钟", "Total minutes"),
)


def export_directory(
    filters: Search,
    kind: str,
    language: str,
    *,
    whole_phones: bool = False,
    actor: Identity,
    context: Context,
) -> bytes:
    """Return a "csv" or "xlsx" file, and log the export. Raises TooManyResults."""
    people = list_all_results(filters, MAX_EXPORT_ROWS, "list_export", actor=actor, context=context)
    hidden = _load_left_off_people(context)
    hidden_ids = {person["_id"] for person in hidden}
    for row in people:
        if row["volunteer_id"] in hidden_ids:
            row["background"].pop("workplace", None)
    if whole_phones:
        phones = _release_phones([row["volunteer_id"] for row in people], hidden, actor, context)
        people = [{**row, "phone": phones.get(row["volunteer_id"])} for row in people]
    index = 0 if language == "zh" else 1
    columns = [labels[index] for labels in _COLUMNS]
    if period := filters.period:
        units = (("小时", "Hours"), ("分钟", "Minutes"))
        columns += [f"{unit[index]} {period.first} – {period.last}" for unit in units]
    columns.append(("星级", "Star rating")[index])
    columns += [field.words[index] for field in BACKGROUND_FIELDS.values()]
    rows = (_cells(person, index) for person in people)
    if kind == "csv":
        return write_csv(columns, rows)
    return write_xlsx(columns, rows, ("志愿者", "Volunteers")[index])


def _load_left_off_people(context: Context) -> list[Volunteer]:
    """Return the people whose names are left off, and the profiles that they were merged into."""
    people = context.store.people
    left_off = people.find_many(context.store.left_off_names.ids(), "phone", "merged_into")
    kept_ids = filter(None, (row.get("merged_into") for row in left_off))
    return [*left_off, *people.find_many(kept_ids, "phone")]


def _release_phones(
    ids: Sequence[str], hidden: Sequence[Volunteer], actor: Identity, context: Context
) -> dict[str, str]:
    """Return these people's whole numbers by id, and log that for each.

    A number of a woman whose name is left off is withheld, also in the row of a child who shares
    it. Her cell stays empty, because a masked one among whole numbers would single her out.
    """
    store = context.store
    people = store.people.find_many(ids, "phone")
    withheld = {person["phone"] for person in hidden}
    phones = {
        person["_id"]: phone.removeprefix("+86")
        for person in people
        if (phone := person["phone"]) and phone not in withheld
    }
    store.accesses.record(actor.volunteer_id, list(phones), "phone_export", context.clock())
    return phones


def _cells(row: DirectoryRow, language_index: int) -> list[object]:
    join = ("、", ", ")[language_index].join
    qualifications = (
        f"{entry['name']} ({stated_expiry(entry)})" if entry["until"] else entry["name"]
        for entry in row["all_qualifications"]
    )
    cells: list[object] = [
        row["number"],
        row["name"],
        STATUS_LABELS[row["status"]][language_index],
        row["age_label"] if row["age"] is None else row["age"],
        row["phone"],
        row["organisation"],
        join(row["teams"]),
        join(row["skills"]),
        join(qualifications),
        join(WEEKLY_SLOTS[slot][language_index] for slot in row["availability"]),
        row["last_service"],
    ]
    for minutes in (row["minutes"], row["period_minutes"]):
        if minutes is not None:
            cells += [round(minutes / 60, 2), minutes]
    language = ("zh", "en")[language_index]
    cells.append(star_name(row["star"], language) if row["star"] else "")
    background = word_background(row["background"], language)
    return [*cells, *map(background.get, BACKGROUND_FIELDS)]
