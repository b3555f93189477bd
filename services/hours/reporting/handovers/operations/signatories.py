"""Keep departed staff out of the names and phone numbers that an office typed into a template.

They stand in the lines around the table, as in "联系人：沈玉梅 13912345678", and in columns with a
fixed text. certificates/domain/signatories.py has the rule for who is meant and who has left.
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.benefits.certificates.domain.signatories import OfficeStaff, Saving
from services.hours.benefits.certificates.store.signatories import load_staff
from services.hours.reporting.handovers.domain.contents import ColumnChoice
from services.hours.reporting.handovers.store import Template
from services.hours.store import Store
from shared.people.mentions import Person, replace_person
from shared.spreadsheets.templates.rewording import reword_labels


class Reworded(NamedTuple):
    """A template after a change of names, with its changed rows and the indexes of its columns."""

    template: Template
    row_numbers: Sequence[int] = ()
    column_indexes: Sequence[int] = ()

    @property
    def is_changed(self) -> bool:
        return bool(self.row_numbers or self.column_indexes)


def leave_out_departed(template: Template, store: Store) -> Reworded:
    """Return a copy with blanks for departed staff. If one returns, so does her name."""
    departed = _load_staff(template, store).departed
    if not departed:
        return Reworded(template)
    return _reword(template, partial(_remove_people, departed))


def list_templates_naming(volunteer_id: str, paths: Sequence[str], store: Store) -> list[Template]:
    """Return the templates in these subtrees that have her name or number."""
    organisation_ids = [row["_id"] for row in store.replicas.outline(paths)]
    templates = []
    for template in store.handover_templates.list_with_files(organisation_ids):
        person = _load_staff(template, store).people.get(volunteer_id)
        if person and _reword(template, partial(_remove_people, [person])).is_changed:
            templates.append(template)
    return templates


def pass_templates(
    predecessor: Person,
    successor: Person,
    paths: Sequence[str],
    session: ClientSession,
    *,
    store: Store,
) -> None:
    """Put the successor's name and number in place of the predecessor's, in these subtrees."""
    organisation_ids = [row["_id"] for row in store.replicas.outline(paths)]
    for template in store.handover_templates.list_with_files(organisation_ids, session):
        staff = _load_staff(template, store).people
        has_namesake = any(
            person["name"] == predecessor["name"] and key != predecessor["_id"]
            for key, person in staff.items()
        )
        if predecessor["_id"] in staff and not has_namesake:
            reword = partial(replace_person, person=predecessor, successor=successor)
            _save(_reword(template, reword), session, store)


def erase_from_templates(aliases: Sequence[Person], *, store: Store) -> None:
    """Remove an erased member of staff. ``aliases`` have her id, and each name and number."""

    def work(template_id: str, session: ClientSession) -> None:
        template = store.handover_templates.find(template_id, session)
        if template is None:
            return
        staff = _load_staff(template, store).people
        if own_aliases := [alias for alias in aliases if alias["_id"] in staff]:
            _save(_reword(template, partial(_remove_people, own_aliases)), session, store)

    for template_id in store.handover_templates.list_ids():
        store.transaction(partial(work, template_id))


def _load_staff(template: Template, store: Store) -> OfficeStaff:
    path = store.replicas.known_organisation(template["organisation_id"])["path"]
    upload = template.get("replaced") or template
    return load_staff(path, Saving(upload["at"], upload["by"]), store)


def _remove_people(people: Sequence[Person], text: str) -> str:
    for person in people:
        text = replace_person(text, person, None)
    return text


def _reword(template: Template, reword: Callable[[str], str]) -> Reworded:
    content, row_numbers = reword_labels(
        template["extension"], template["content"], template["layout"], reword
    )
    before = template["columns"]
    columns: list[ColumnChoice] = [{**column, "text": reword(column["text"])} for column in before]
    indexes = [index for index, column in enumerate(columns) if column != before[index]]
    return Reworded({**template, "content": content, "columns": columns}, row_numbers, indexes)


def _save(reworded: Reworded, session: ClientSession, store: Store) -> None:
    if reworded.is_changed:
        template = reworded.template
        changes = {"content": template["content"], "columns": template["columns"]}
        store.handover_templates.update(template["_id"], changes, session)
