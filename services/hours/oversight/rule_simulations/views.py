"""Read and export rule simulations (trials) and their per-volunteer results."""

from collections.abc import Iterable, Iterator
from typing import Any

from services.hours.oversight.rule_simulations.domain import NoSuchTrial
from services.hours.store import Store
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx
from shared.storage.mongo import Document

_COLUMNS = {
    "zh": ("志愿者编号", "姓名", "考勤条数", "原分钟", "新分钟", "增减"),
    "en": ("Number", "Name", "Attendances", "Minutes before", "Minutes after", "Difference"),
}
_TITLE = {"zh": "规则试算", "en": "Trial of rules"}
_BATCH_SIZE = 1_000


def read_simulation(trial_id: str, *, by: Identity, store: Store) -> Document:
    """Return a simulation. Raises NoSuchTrial, OutOfScope."""
    trial = store.trials.find(trial_id)
    if trial is None:
        raise NoSuchTrial
    organisation = store.replicas.organisation(trial["organisation_id"]) or trial
    by.must_reach("coordinator", organisation["path"])
    return trial


def list_simulations(
    organisation_id: str, cursor: str | None, limit: int, *, by: Identity, store: Store
) -> dict[str, Any]:
    """Return a page of simulations. Raises NoSuchOrganisation, OutOfScope, CursorInvalid."""
    organisation = store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    rows, next_cursor = store.trials.list_for_organisation(organisation_id, cursor, limit)
    return {"items": rows, "next_cursor": next_cursor}


def list_simulation_results(
    trial_id: str, cursor: str | None, limit: int, *, by: Identity, store: Store
) -> dict[str, Any]:
    """Return a page of results, largest loss first.

    Volunteers with no net change are included if the calculation of an attendance would change.
    Raises NoSuchTrial, OutOfScope, CursorInvalid.
    """
    read_simulation(trial_id, by=by, store=store)
    rows, next_cursor = store.trials.lines(trial_id, cursor, limit)
    return {"items": list(_with_names(rows, store)), "next_cursor": next_cursor}


def export_simulation_results(
    trial_id: str, kind: str, language: str, *, by: Identity, store: Store
) -> bytes:
    """Export all results; ``kind`` is "csv" or "xlsx". Raises NoSuchTrial, OutOfScope."""
    read_simulation(trial_id, by=by, store=store)
    rows = [
        (line["number"], line["name"], *(line[key] for key in _FIGURES))
        for line in _with_names(store.trials.all_lines(trial_id), store)
    ]
    if kind == "csv":
        return write_csv(_COLUMNS[language], rows)
    return write_xlsx(_COLUMNS[language], rows, _TITLE[language])


_FIGURES = ("attendances", "before", "after", "difference")


def _with_names(lines: Iterable[Document], store: Store) -> Iterator[Document]:
    """Add volunteers' names and numbers to the lines, looking them up in batches."""
    rows = list(lines)
    for start in range(0, len(rows), _BATCH_SIZE):
        batch = rows[start : start + _BATCH_SIZE]
        people = store.replicas.people({line["volunteer_id"] for line in batch})
        for line in batch:
            person = people.get(line["volunteer_id"], {})
            yield line | {"name": person.get("name"), "number": person.get("number")}
