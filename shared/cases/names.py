"""Look up the names of the people and organisations that cases refer to."""

from collections.abc import Iterable
from functools import cached_property

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record
from shared.cases.fields import walk_values
from shared.pages import t
from shared.people.namesakes import Namesakes

_KINDS_WITH_NAMES = ("person", "organisation", "members")
_ACTORS = {"public": ("群众", "Member of the public"), "system": ("系统", "System")}


class Names:
    """The names of the people and organisations that cases refer to, loaded in two queries."""

    def __init__(
        self,
        case_type: CaseType,
        records: Iterable[Record],
        context: CaseContext,
        actors: Iterable[str | None] = (),
    ) -> None:
        person_ids = {actor for actor in actors if actor}
        organisation_ids = set()
        fields = [field for field in case_type.all_fields if field.kind in _KINDS_WITH_NAMES]
        for record in records:
            organisation_ids.add(case_type.organisation.id_of(record))
            summaries = [record.get(name) for name in case_type.summaries]
            for values in (record, *summaries):
                if not isinstance(values, dict):
                    continue
                for item in walk_values(fields, values):
                    if item.field.kind == "person":
                        person_ids.add(item.value)
                    elif item.field.kind == "organisation":
                        organisation_ids.add(item.value)
        self.context = context
        self.today = context.today
        self._people = context.store.replicas.people(person_ids)
        self._organisations = context.store.replicas.organisations(organisation_ids)

    def person(self, person_id: str) -> str:
        person = self._people.get(person_id) or {}
        label = " ".join(person[name] for name in ("name", "number") if person.get(name))
        return label or t(*_ACTORS.get(person_id, ("（未知）", "(unknown)")))

    def person_name(self, person_id: str) -> str:
        """Return the name without the number, or an empty string if there is no such person."""
        return str((self._people.get(person_id) or {}).get("name") or "")

    def person_number(self, person_id: str) -> str:
        return str((self._people.get(person_id) or {}).get("number") or "")

    def person_path(self, person_id: str) -> str:
        """Return the path of the person's organisation, or an empty string."""
        return str((self._people.get(person_id) or {}).get("organisation_path") or "")

    def organisation(self, organisation_id: str) -> str:
        return str((self._organisations.get(organisation_id) or {}).get("name", "?"))


class PageNames(Names):
    """Names for a page, where a volunteer number only distinguishes namesakes."""

    @cached_property
    def _namesakes(self) -> Namesakes:
        return Namesakes(self._people.values())

    def person(self, person_id: str) -> str:
        return self._namesakes.label(self._people.get(person_id, {})) or super().person(person_id)
