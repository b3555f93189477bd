"""Name the people, teams and organisations in the lists of an undo."""

from collections.abc import Mapping

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Organisation, Team
from shared.imports.undo.reverser import Changes, Label, list_record_ids
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity


def label_people(changes: Changes, by: Identity, context: Context) -> list[Label | None]:
    """Name the people whom the caller manages, and log that she saw them."""
    store = context.store
    people = [
        person
        for person in store.undo_lookups.people(list_record_ids(changes), None).values()
        if by.reaches("coordinator", person["organisation_path"])
    ]
    namesakes = Namesakes(people)
    labels = {
        person["_id"]: Label(namesakes.label(person), f"/office/people/{person['_id']}")
        for person in people
    }
    store.accesses.record(by.volunteer_id, [*labels], "list", context.clock())
    return [labels.get(change["record_id"]) for change in changes]


def add_detail(label: Label | None, detail: str) -> Label | None:
    return label._replace(text=f"{label.text} · {detail}") if label and detail else label


def label_units(
    changes: Changes, units: Mapping[str, Team | Organisation], list_url: str
) -> list[Label | None]:
    labels = {key: Label(unit["name"], f"{list_url}/{key}") for key, unit in units.items()}
    return [labels.get(change["record_id"]) for change in changes]
