"""Keep whom staff chose for a name when a rota that gave her shifts is imported again.

The duty remembers each such answer for its month, as hashes that name nobody. It holds for a later
rota only if that has the name on a day on which she already serves, as the name may mean its bearer
on other days.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.rota_people import RotaPeople
from services.activities.staffing.duties.domain.rota_placing import RotaChanges
from services.activities.staffing.duties.domain.rotas import Rota
from shared.ids import id_from
from shared.rotas.records import Turn


def hash_people_answers(rota: Rota, month: Month) -> dict[str, str]:
    """Return the rota's answers that name a person, as the duty remembers them."""
    return {
        id_from(rota["month"], key): id_from(key, answer)
        for key, answer in rota["answers"].items()
        if answer in month.people
    }


def find_people_answers(
    keys: Iterable[str], remembered: Mapping[str, str], month: Month
) -> dict[str, str]:
    """Return by question the id of the month's person whom a remembered answer names."""
    return {
        key: person["_id"]
        for key in keys
        if (hashed := remembered.get(id_from(month.key, key)))
        for person in month.people.values()
        for record_id in (person["_id"], *person.get("merged_ids", ()))
        if id_from(key, record_id) == hashed
    }


def list_repeated_keys(
    turns: Sequence[Turn], changes: RotaChanges, people: RotaPeople, month: Month
) -> Iterator[str]:
    """Yield the question keys of the turns whose person already has a place on their day."""
    served = _list_served_days(month)
    for position, cell_id in changes.done:
        if (changes.identified.get(position), month.cells_by_id[cell_id].day) in served:
            yield people.key_of(turns[position])


def _list_served_days(month: Month) -> set[tuple[str, date]]:
    """List who has a seat on each day, or attendance that a rota proposed."""
    served = {(seat.volunteer_id, cell.day) for cell in month.cells for seat in cell.seats}
    for entry in month.entries:
        cell = month.cells_by_id.get(entry.get("cell_id", ""))
        if cell and (entry.get("listing") == "listed" or entry.get("change") == "listed"):
            served.add((entry["volunteer_id"], cell.day))
    return served
