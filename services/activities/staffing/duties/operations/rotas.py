"""Import a rota into a month, review the import, and undo it.

Coming shifts go into the draft, and past ones wait on the attendance page. So an import notifies
nobody and credits nothing. The entries that it adds carry its ``rota_id``.

Only the turns and the answers about them (rota_answers.py) are stored. Each request works out again
what can be placed now and what is still open, in one transaction under the duty's lock.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, date
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.staffing.duties.domain import rotas
from services.activities.staffing.duties.domain.errors import NotFreeThen
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.domain.rota_people import with_marks_as_hints
from services.activities.staffing.duties.domain.rota_placing import Placement, Placing, RotaChanges
from services.activities.staffing.duties.domain.rota_repeats import (
    find_people_answers,
    list_repeated_keys,
)
from services.activities.staffing.duties.domain.rota_results import Result, Review, sort_entries
from services.activities.staffing.duties.domain.rota_texts import list_remembered_keys
from services.activities.staffing.duties.domain.rotas import Rota
from services.activities.staffing.duties.domain.stored_rotas import load_reading, store_reading
from services.activities.staffing.duties.operations.members import build_change, build_entry, enrol
from services.activities.staffing.duties.operations.months import (
    change_month,
    load_editable,
    log_availability,
)
from services.activities.staffing.duties.operations.rota_names import NameSearch
from shared.ids import command_id, id_from
from shared.imports.rows import mask_long_numbers
from shared.rotas.reading import read_pasted_rota, read_rota
from shared.security.auth import Identity
from shared.spreadsheets import read_sheets

_MAX_FILE_NAME = 100


class Upload(NamedTuple):
    name: str
    content: bytes


@dataclass(frozen=True, slots=True)
class RotaRequest:
    """One import of the month that begins on ``first``."""

    duty_id: str
    first: date
    rota_id: str
    by: Identity


def import_rota(
    duty_id: str,
    first: date,
    source: str | Upload,
    by: Identity,
    *,
    context: Context,
) -> str:
    """Read a pasted text or a file, place what is certain, and return the import's id.

    Unused text holds back the turns that it governs.
    Raises NotATable, TableTooLarge, RotaTooLarge, RotaWithoutNames, TooManyRotas, TooManyMembers.
    """
    seen = load_editable(duty_id, first, by, context)
    search = NameSearch(seen, by, context)
    names = search.directory.list_names()
    villages = search.list_short_village_names()
    own_names = _list_own_names(seen, context)
    file_name = ""
    if isinstance(source, Upload):
        file_name = mask_long_numbers(source.name)[:_MAX_FILE_NAME]
        reading = read_rota(read_sheets(file_name, source.content), names, own_names, villages)
    else:
        reading = read_pasted_rota(source, names, own_names, villages)
    if not reading.turns:
        raise rotas.RotaWithoutNames()
    reading.turns[:] = with_marks_as_hints(reading.turns)
    rota_id = command_id()

    def change(month: Month, session: ClientSession) -> None:
        turns, unused_text = store_reading(reading)
        remembered = context.store.duties.get_rota_answers(duty_id, session)
        rota = Rota(
            _id=rota_id,
            duty_id=duty_id,
            month=month.key,
            # A part gets another ``month`` but keeps this, which leads back to its source.
            read_for=month.key,
            at=context.clock(),
            file_name=file_name,
            turns=turns,
            answers={
                key: remembered[key] for key in list_remembered_keys(reading) & remembered.keys()
            },
            unused_text=unused_text,
        )
        add_rota(rota, month, by, context, session)

    change_month(duty_id, first, by, change, context)
    return rota_id


def _list_own_names(month: Month, context: Context) -> list[str]:
    """Return the names of the duty, its address, its organisation and those above that."""
    path_ids = month.duty["organisation_path"].strip("/").split("/")
    organisations = context.store.replicas.organisations(path_ids).values()
    return [month.title, month.duty["address"], *(row["name"] for row in organisations)]


def add_rota(
    rota: Rota, month: Month, by: Identity, context: Context, session: ClientSession
) -> None:
    if len(context.store.duty_rotas.list_for_month(rota["duty_id"], month.key)) >= rotas.MAX_ROTAS:
        raise rotas.TooManyRotas(limit=rotas.MAX_ROTAS)
    rota["answers"] |= _recall_people(rota, month, by, context, session)
    store_changes(rota, month, by, context, session)


def _recall_people(
    rota: Rota, month: Month, by: Identity, context: Context, session: ClientSession
) -> dict[str, str]:
    """Return the earlier answers about those names whose shifts a new rota repeats."""
    if not (remembered := context.store.duties.get_rota_answers(rota["duty_id"], session)):
        return {}
    turns = load_reading(rota).turns
    search = NameSearch(month, by, context)
    keys = set(map(search.load_people(rota, turns).key_of, turns)) - rota["answers"].keys()
    if not (answers := find_people_answers(keys, remembered, month)):
        return {}
    trial = rota.copy()
    trial["answers"] = rota["answers"] | answers
    people = search.load_people(trial, turns)
    changes = Placing(trial, turns, month, people, context.clock()).run()
    repeated = answers.keys() & set(list_repeated_keys(turns, changes, people, month))
    return {key: answers[key] for key in repeated}


def compute_changes(rota: Rota, month: Month, search: NameSearch, context: Context) -> RotaChanges:
    turns = load_reading(rota).turns
    return Placing(rota, turns, month, search.load_people(rota, turns), context.clock()).run()


def store_changes(
    rota: Rota, month: Month, by: Identity, context: Context, session: ClientSession
) -> RotaChanges:
    """Write whatever can be placed with the rota's answers, and the rota itself."""
    changes = compute_changes(rota, month, NameSearch(month, by, context), context)
    placed = [*changes.additions, *(row for row in changes.attendance if row.listing == "listed")]
    entries = enrol((row.volunteer_id for row in placed), month, context, is_drafted=True)
    for row in changes.removals:
        entries.append(build_change("removal", month, row.volunteer_id, row.cell, context))
    for row in changes.additions:
        entries.append(build_change("addition", month, row.volunteer_id, row.cell, context))
    # The rota names somebody whom the draft removes: cancel that, and keep a trace for an undo.
    for row in changes.reinstated:
        removals = month.list_drafted("removal", row.volunteer_id, row.cell)
        context.store.duty_entries.delete(removals, session)
        trace = build_change("imported", month, row.volunteer_id, row.cell, context)
        entries.append(trace | {"change": "addition", "is_settled": True})
    entries += _build_listings(rota, changes.attendance, month, context)
    context.store.duty_entries.put([entry | {"rota_id": rota["_id"]} for entry in entries], session)
    for position, volunteer_id in changes.identified.items():
        turn = rota["turns"][position]
        # A placed turn stays hers, even if the office has given her nickname to another since.
        if not (turn["done"] and "volunteer_id" in turn):
            turn["volunteer_id"] = volunteer_id
    # A later pass skips these, and so does not undo what staff change by hand meanwhile.
    for position, cell_id in changes.done:
        rota["turns"][position]["done"].append(cell_id)
    context.store.duty_rotas.put(rota, session)
    if changes.additions:
        log_availability({row.volunteer_id for row in changes.additions}, month, by, context)
    return changes


def _build_listings(
    rota: Rota, rows: list[Placement], month: Month, context: Context
) -> Iterator[Entry]:
    """Yield the attendance to confirm. An answer can tick a place, but never untick one again.

    The ``listing`` "listed" ticks a person on the attendance page. "unlisted" and "excused" untick
    her.
    """
    existing = {entry["_id"] for entry in month.entries}
    for row in rows:
        key = id_from(rota["_id"], row.cell.id, row.volunteer_id)
        if row.listing == "listed" or key not in existing:
            entry = build_entry("listed", month, row.volunteer_id, context, _id=key)
            entry |= {"month": month.key, "cell_id": row.cell.id, "is_settled": True}
            entry["listing"] = row.listing
            if row.times:
                entry["times"] = [moment.astimezone(UTC) for moment in row.times]
            yield entry


def review_rotas(month: Month, search: NameSearch, by: Identity, context: Context) -> list[Review]:
    """Return the month's imports, the latest first, and log whom they show to be free or busy."""
    stored = context.store.duty_rotas.list_for_month(month.duty["_id"], month.key)
    reviews = []
    looked_up: set[str] = set()
    for rota in stored:
        changes = compute_changes(rota, month, search, context) if rota["turns"] else RotaChanges()
        reviews.append(Review(rota, sort_entries(rota["_id"], month), changes))
        busy = {
            row.turn.name for row in changes.unplaced if isinstance(row.issue.refusal, NotFreeThen)
        }
        looked_up.update(key for key, person in month.people.items() if person["name"] in busy)
        looked_up.update(row.volunteer_id for row in changes.additions)
    if looked_up:
        log_availability(looked_up, month, by, context)
    return reviews


def change_rota(
    request: RotaRequest, change: Callable[[Rota, Month, ClientSession], None], context: Context
) -> None:
    """Apply ``change`` to the requested rota, as a change of its month.

    Raises NoSuchRota and the errors of change_month.
    """

    def work(month: Month, session: ClientSession) -> None:
        stored = context.store.duty_rotas.list_for_month(request.duty_id, month.key)
        rota = next((row for row in stored if row["_id"] == request.rota_id), None)
        if rota is None:
            raise rotas.NoSuchRota()
        change(rota, month, session)

    change_month(request.duty_id, request.first, request.by, work, context)


def place_again(request: RotaRequest, *, context: Context) -> None:
    """Place what has become possible, as after a new volunteer was added. Raises NoSuchRota."""

    def change(rota: Rota, month: Month, session: ClientSession) -> None:
        store_changes(rota, month, request.by, context, session)

    change_rota(request, change, context)


def close_list(request: RotaRequest, *, context: Context) -> None:
    """Delete the text of an import. It can still be undone. Raises NoSuchRota."""

    def change(rota: Rota, month: Month, session: ClientSession) -> None:
        context.store.duty_rotas.put(
            rota | {"turns": [], "answers": {}, "unused_text": []}, session
        )

    change_rota(request, change, context)


def undo_rota(request: RotaRequest, *, context: Context) -> Result:
    """Undo an import, and return its entries by the state that they were in. Raises NoSuchRota.

    The opposite of a confirmed change is drafted, since its person has been notified. Submitted
    attendance stays.
    """
    entries = context.store.duty_entries
    result = Result()  # stays empty for a retried command, which skips ``change``

    def change(rota: Rota, month: Month, session: ClientSession) -> None:
        nonlocal result
        result = sort_entries(rota["_id"], month)
        own = [entry for entry in month.entries if entry.get("rota_id") == rota["_id"]]
        entries.delete((entry for entry in own if entry["kind"] != "member"), session)
        entries.put([build_opposite(entry, month, context) for entry in result.notified], session)
        # A member has a ``month`` until her joining is confirmed. She leaves the duty again unless
        # she has served through this import or has other entries.
        joined = [entry for entry in own if entry["kind"] == "member" and entry["month"]]
        kept_ids = {entry["volunteer_id"] for entry in result.kept}
        entries.release_members([e for e in joined if e["volunteer_id"] not in kept_ids], session)
        context.store.duty_rotas.delete(rota, session)
        _leave_out_of_source(rota, context, session)
        _forget_answers(rota, NameSearch(month, request.by, context), context, session)

    change_rota(request, change, context)
    return result


def _forget_answers(
    rota: Rota, search: NameSearch, context: Context, session: ClientSession
) -> None:
    """Forget an undone import's answers about texts and names, so that they are asked again."""
    reading = load_reading(rota)
    forgotten = dict.fromkeys(rota["answers"], "")
    context.store.duties.remember_rota_answers(rota["duty_id"], forgotten, session)
    for name in {turn.name for turn in reading.turns}:
        if rotas.question_key("person", name, "") in rota["answers"]:
            search.forget(name)


def _leave_out_of_source(part: Rota, context: Context, session: ClientSession) -> None:
    """Record an undone part as skipped in its source import, which can then ask again."""
    key = rotas.question_key("month", part["month"], "")
    for source in context.store.duty_rotas.list_for_month(part["duty_id"], part["read_for"]):
        if id_from(source["_id"], part["month"]) == part["_id"] and key in source["answers"]:
            source["answers"][key] = rotas.SKIP
            context.store.duty_rotas.put(source, session)


def build_opposite(entry: Entry, month: Month, context: Context) -> Entry:
    """Build the drafted change that takes back a confirmed one."""
    cell = month.cells_by_id[entry["cell_id"]]
    if entry["change"] == "addition":
        return build_change("removal", month, entry["volunteer_id"], cell, context)
    return build_change("addition", month, entry["volunteer_id"], cell, context)
