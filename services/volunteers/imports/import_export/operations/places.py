"""Find the organisations that a list names, and let an administrator create missing ones.

For an unknown 柯桥街道新民村, the user is offered to create the village 新民村 under the town
柯桥街道. Later rows can find it, and ``create_places`` stores it when the import is written.
"""

from collections.abc import Iterable, Sequence
from functools import cached_property

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import LEVELS, build_path, split_path
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Organisation, RoleGrant
from services.volunteers.imports.import_undo.operations.recording import Recorder
from shared.ids import id_from, new_id
from shared.imports.importer import ParsedRow
from shared.imports.organisations import OrganisationNotListed, OrganisationUnclear
from shared.imports.place_names import is_address, level_of, place_of, without_level
from shared.imports.questions import Question, answer
from shared.storage.mongo import Document

_MAX_NAME_LENGTH = 100


class Places:
    """The organisations of one import: those stored, and those that it will create."""

    def __init__(self, job: Document, context: Context) -> None:
        self._job = job
        self._context = context
        self.names = context.store.import_lookups.organisation_names(job["organisation_id"])
        self._unsaved: dict[str, Organisation] = {}
        self._proposals: dict[str | None, list[Organisation]] = {}

    def find(self, row: ParsedRow, field: str = "organisation") -> Organisation:
        """Return a row's organisation. Raises OrganisationNotListed, OrganisationUnclear.

        A town in a column of its own tells apart villages of one name.
        """
        text = full_name = row.values[field]
        if not text:
            return self.names.find(row.home, field)
        towns = self.names.matches(row.values.get("town") or "")
        if len(towns) == 1:
            matches = self.names.matches(text)
            inside = [node for node in matches if node["path"].startswith(towns[0]["path"])]
            if len(inside) == 1 and inside[0]["status"] == "active":
                return inside[0]
            if not inside and all(node["level"] == "village" for node in matches):
                # The row's town has no such village. Do not take another town's: offer to create
                # it.
                full_name = towns[0]["name"] + text
        try:
            node = self.names.find(text, field)
            if full_name == text:
                return node
            questions: list[Question] = []
        except (OrganisationNotListed, OrganisationUnclear) as error:
            if full_name == text and isinstance(error, OrganisationUnclear):
                raise
            questions = [*error.questions]
        return self._find_new(full_name, row, field, questions)

    def find_home(self, row: ParsedRow) -> Organisation:
        """Return a person's organisation, which may be given as her address. Raises as ``find``."""
        text = row.values["organisation"]
        if text and not self.names.matches(text):
            villages = self.names.find_villages(f"{row.values.get('town') or ''}/{text}")
            if len(villages) == 1 and villages[0]["status"] == "active":
                return villages[0]
        return self.find(row)

    def list_unsaved_in(self, *paths: str) -> list[Organisation]:
        """List the organisations on these paths that ``create_places`` has to store first."""
        ids = dict.fromkeys(key for path in paths for key in split_path(path))
        return [self._unsaved[key] for key in ids if key in self._unsaved]

    def list_departed(self, parent: Organisation, name: str) -> list[Organisation]:
        """List the organisations of this everyday name that moved or merged out of ``parent``."""
        place = place_of(name)
        return [
            node
            for node in self._former_children.get(parent["_id"], ())
            if place in (own := place_of(node["name"]), without_level(own))
            or own == without_level(place)
        ]

    def can_create_in(self, parent: Organisation) -> bool:
        return roles.can_grant(self._grants, "administrator", parent["path"])

    @cached_property
    def _former_children(self) -> dict[str, list[Organisation]]:
        return self._context.store.import_lookups.former_children()

    @cached_property
    def _grants(self) -> list[RoleGrant]:
        """The current roles of whoever confirmed the import or, until then, of its uploader."""
        actor = self._context.store.people.find(self._job.get("decided_by") or self._job["by"])
        return actor["grants"] if actor and actor["status"] == "active" else []

    def _propose(self, text: str) -> list[Organisation]:
        """Build the new organisation below each parent that the text allows."""
        if self.names.matches(text) or len(text) > _MAX_NAME_LENGTH or text.isdigit():
            return []  # a closed or merged one is not founded again
        if is_address(text) and not level_of(text):
            return []
        parents = [self.names.find(None), *self.names.descendants()]
        name = text
        for end in range(len(text) - 2, 1, -1):  # as in 柯桥街道新民村
            if level_of(text[:end]) and (named := self.names.matches(text[:end])):
                parents = named
                name = text[end:].lstrip("/ ")
                break
        level = level_of(name) or "village"
        above = LEVELS[LEVELS.index(level) - 1]
        # Prefer parents of the level directly above. Without any, use the first: the named parent
        # or the import's own organisation.
        parents = [node for node in parents if node["level"] == above] or parents[:1]
        return [
            new_node(self._new_id(parent, name), name, level, None, parent, self._context.clock())
            for parent in parents
            if parent["status"] == "active"
            and LEVELS.index(parent["level"]) < LEVELS.index(level)
            and self.can_create_in(parent)
            and not self.list_departed(parent, name)
        ]

    def _new_id(self, parent: Organisation, name: str) -> str:
        """Return the id that a simultaneous import would choose, unless a renamed one has it."""
        key = id_from("listed place", parent["_id"], name)
        # Never reuse the id of an organisation that an undo has removed.
        while self._context.store.undo_lookups.was_removed(key):
            key = id_from(key)
        return new_id() if self._context.store.organisations.find(key) else key

    def _find_new(
        self, text: str | None, row: ParsedRow, field: str, questions: Sequence[Question]
    ) -> Organisation:
        """Plan the organisation if the user chose to create it, or add that to the question."""
        key = f"new place: {text}"
        options = []
        if text not in self._proposals:
            self._proposals[text] = self._propose(text) if text else []
        for node in self._proposals[text]:
            if row.answers.get(key) == node["parent_id"]:
                self.names.add(self._unsaved.setdefault(node["_id"], node))
                return node
            parent = self.names.find(node["parent_id"])
            name = node["name"]
            zh = f"在{parent['name']}下新建“{name}”"
            en = f"Create “{name}” in {parent['name']}"
            options.append(answer(key, parent["_id"], zh, en))
        if not options:
            raise OrganisationNotListed(field=field).asking(*questions)
        # Existing organisations that sound like the text come before the offer to create it, as it
        # may be a typing mistake. They head ``stored``. "Create them all" picks each question's
        # first option, so it is offered only where that is the one way to create it.
        stored = [option for each in questions for option in each.options]
        alike = len(self.names.find_sounding_like(text)) if text and stored else 0
        question = Question(
            key,
            f"还没有“{text}”。是新建，还是指已有的组织？",
            f"“{text}” does not exist. Create it, or is it an existing organisation?",
            [*stored[:alike], *options, *stored[alike:]],
            next((each.typed for each in questions), ()),
            ("全部新建", "Create them all") if len(options) == 1 and not alike else None,
        )
        raise OrganisationNotListed(field=field).asking(question)


def create_places(
    unsaved: Iterable[Organisation], context: Context, session: ClientSession, recorder: Recorder
) -> dict[str, Organisation]:
    """Store those that do not exist yet, and return all by their provisional ids.

    Raises NoSuchOrganisation or OrganisationClosed if one or its parent has gone since the check.
    """
    organisations = context.store.organisations
    stored: dict[str, Organisation] = {}
    for node in unsaved:
        parent_id = node["parent_id"] or ""
        parent = stored.get(parent_id) or organisations.get_active(
            parent_id, session, field="organisation"
        )
        if organisations.find(node["_id"], session):
            current = organisations.get_active(node["_id"], session, field="organisation")
        elif namesake := organisations.find_child(parent["_id"], node["name"], session):
            current = organisations.get_active(namesake["_id"], session, field="organisation")
        else:
            current = {**node, "parent_id": parent["_id"], "path": build_path(node["_id"], parent)}
            # "" means that the date is unknown. Without the key, the day of creation would count.
            current.setdefault("founded_on", "")
            organisations.lock(session)
            organisations.insert(current, context.clock(), session)
            recorder.note_organisation(current)
        stored[node["_id"]] = current
    return stored
