"""The collections of templates, hand-overs and their lines. None holds an ID number."""

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import datetime
from typing import NotRequired, TypedDict, cast

from pymongo import DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.reporting.handovers.domain.contents import ColumnChoice
from services.hours.reporting.handovers.domain.corrections import Correction, Line
from shared.spreadsheets.templates.layout import Layout
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.repeats import command_id_field, push_command_id

TEMPLATES = "handover_templates"
HANDOVERS = "handovers"
LINES = "handover_lines"
_NEWEST_FIRST = paging.by_time("at", DESCENDING)
INDEXES = {
    TEMPLATES: [IndexModel("organisation_id", name="organisation")],
    HANDOVERS: [IndexModel(["template_id", *_NEWEST_FIRST.sort], name="template")],
    LINES: [
        IndexModel(["template_id", "date"], name="template"),
        IndexModel(["template_id", "shift_id"], name="shift"),
        IndexModel("handover_id", name="handover"),
        IndexModel("volunteer_id", name="volunteer"),
    ],
}
_BATCH_SIZE = 10_000
_IN_USE = {"deleted_at": None}


class TemplateFile(TypedDict):
    """An uploaded file without its example rows, and the contents proposed for its columns."""

    extension: str
    content: bytes
    layout: Layout
    removed_rows: int
    unpacked_bytes: int
    columns: list[ColumnChoice]
    is_confirmed: bool


class TemplateSettings(TypedDict):
    """The choices that a coordinator confirms once."""

    name: str
    since: str  # the first day whose services are handed over
    columns: list[ColumnChoice]
    row_unit: str  # one of ROW_UNITS
    period: NotRequired[str]  # one of PERIODS: the way of filling that its page offers first
    file_per_activity: bool
    date_style: str
    includes_minors: bool
    includes_unidentified: bool
    includes_handed_over: NotRequired[bool]  # by another template, to the same receiver


class Replacement(TypedDict):
    by: str
    at: datetime


class Template(TemplateFile, TemplateSettings):
    _id: str
    organisation_id: str
    by: str
    at: datetime
    revision: int
    replaced: NotRequired[Replacement | None]  # the present file's upload, if not the first
    accepted_text: NotRequired[list[str]]  # see ``unused_text.acceptance_key``
    locks: NotRequired[int]  # counts the hand-overs and settlements; see ``Templates.lock``


class Receiver(TypedDict):
    """The part of a template that outlasts it, and says to whom its lines were given."""

    _id: str
    organisation_id: str
    name: str
    deleted_at: NotRequired[datetime]


class Undoing(TypedDict):
    by: str
    at: datetime


class Handover(TypedDict):
    _id: str
    template_id: str
    by: str
    at: datetime
    first_date: str
    last_date: str
    people: int
    services: int
    minutes: int
    waiting_people: int  # those whose hours were left for a later hand-over
    undone: NotRequired[Undoing]


class Templates:
    """Repository of templates. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[TEMPLATES]

    def add(self, template: Template) -> None:
        """Insert a template, unless its command has already done so."""
        row = {**template, **command_id_field()}
        self._rows.update_one({"_id": template["_id"]}, {"$setOnInsert": row}, upsert=True)

    def find(self, template_id: str, session: ClientSession | None = None) -> Template | None:
        row = self._rows.find_one({"_id": template_id, **_IN_USE}, session=session)
        return cast("Template | None", row)

    def list_receivers(self, template_ids: Iterable[str]) -> list[Receiver]:
        """Return these templates' receivers, including those of deleted templates."""
        query = {"_id": {"$in": list(template_ids)}}
        return cast("list[Receiver]", list(self._rows.find(query, list(Receiver.__annotations__))))

    def list_deleted_ids(self) -> list[str]:
        return self._rows.distinct("_id", {"deleted_at": {"$ne": None}})

    def list_ids(self) -> list[str]:
        return self._rows.distinct("_id", _IN_USE)

    def list_with_files(
        self, organisation_ids: Sequence[str], session: ClientSession | None = None
    ) -> list[Template]:
        query = {"organisation_id": {"$in": list(organisation_ids)}, **_IN_USE}
        return cast("list[Template]", list(self._rows.find(query, session=session)))

    def list_for(self, organisation_ids: Sequence[str]) -> list[Template]:
        """Return the organisations' templates without their files, oldest first."""
        query = {"organisation_id": {"$in": list(organisation_ids)}, **_IN_USE}
        rows = self._rows.find(query, {"content": 0})
        return sorted(cast("Iterable[Template]", rows), key=lambda row: (row["at"], row["_id"]))

    def update(
        self, template_id: str, values: Mapping[str, object], session: ClientSession | None = None
    ) -> None:
        change: Document = {"$set": values, "$inc": {"revision": 1}}
        if pushed := push_command_id():
            change["$push"] = pushed
        self._rows.update_one({"_id": template_id, **_IN_USE}, change, session=session)

    def lock(self, template: Template, session: ClientSession) -> bool:
        """Return whether the template and its rows are still as they were when it was read.

        Each transaction that adds or settles rows calls this, so of two that compared the same rows
        with the ledger only the first succeeds.
        """
        query = {name: template.get(name) for name in ("_id", "revision", "locks")}
        result = self._rows.update_one(query, {"$inc": {"locks": 1}}, session=session)
        return result.matched_count == 1

    def delete(self, template: Template, at: datetime) -> None:
        """Remove the file and the settings, and leave only the receiver."""
        receiver = Receiver(
            _id=template["_id"],
            organisation_id=template["organisation_id"],
            name=template["name"],
            deleted_at=at,
        )
        self._rows.replace_one({"_id": template["_id"]}, dict(receiver))


class Handovers:
    """Repository of hand-overs and their lines."""

    def __init__(self, database: Db) -> None:
        self._rows = database[HANDOVERS]
        self._lines = database[LINES]

    def add(self, handover: Handover, lines: Sequence[Line], session: ClientSession) -> None:
        """Raise DuplicateKeyError for a retry."""
        self._rows.insert_one(dict(handover), session=session)
        self._lines.insert_many(map(dict, lines), session=session)

    def find(self, handover_id: str) -> Handover | None:
        return cast("Handover | None", self._rows.find_one({"_id": handover_id}))

    def page(self, template_id: str, cursor: str | None, limit: int) -> paging.Page[Handover]:
        page = _NEWEST_FIRST.find(self._rows, {"template_id": template_id}, cursor, limit)
        return cast("paging.Page[Handover]", page)

    def undo(self, handover_id: str, undoing: Undoing, session: ClientSession) -> None:
        query = {"_id": handover_id, "undone": {"$exists": False}}
        self._rows.update_one(query, {"$set": {"undone": undoing}}, session=session)
        self._lines.delete_many({"handover_id": handover_id}, session=session)

    def lines_of(self, handover_id: str) -> list[Line]:
        return self._find_lines({"handover_id": handover_id})

    def lines_since(self, template_ids: Sequence[str], first_date: str) -> list[Line]:
        return self._find_lines(
            {"template_id": {"$in": template_ids}, "date": {"$gte": first_date}}
        )

    def earlier_lines(
        self, template_ids: Sequence[str], first_date: str, shift_ids: Set[str]
    ) -> list[Line]:
        """Return the lines of these shifts that ``lines_since`` leaves out."""
        query = {"shift_id": {"$in": list(shift_ids)}, "date": {"$lt": first_date}}
        return (
            self._find_lines({"template_id": {"$in": template_ids}, **query}) if shift_ids else []
        )

    def lines_of_other_templates(
        self, template_id: str, volunteer_ids: Set[str], shift_ids: Set[str]
    ) -> list[Line]:
        query = {"volunteer_id": {"$in": [*volunteer_ids]}, "shift_id": {"$in": [*shift_ids]}}
        return self._find_lines({**query, "template_id": {"$ne": template_id}})

    def find_seats(self, volunteer_ids: Set[str], shift_ids: Set[str]) -> set[tuple[str, str]]:
        """Return the (volunteer id, shift id) of these people's lines for these shifts."""
        query = {"volunteer_id": {"$in": [*volunteer_ids]}, "shift_id": {"$in": [*shift_ids]}}
        rows = self._lines.find(query, ["volunteer_id", "shift_id"])
        return {(row["volunteer_id"], row["shift_id"]) for row in rows}

    def has_settled(self, template_ids: Sequence[str], command_id: str) -> bool:
        """Return whether this command has already settled or reopened corrections."""
        query = {"template_id": {"$in": template_ids}, "commands": command_id}
        return bool(self._lines.find_one(query, {}))

    def set_settled(
        self, corrections: Sequence[Correction], session: ClientSession, *, is_settled: bool
    ) -> bool:
        """Settle or reopen the corrections. Return whether all their lines were as expected."""
        updates = []
        for correction in corrections:
            histories = correction.histories(is_settled=is_settled)
            for line, history in zip(correction.lines, histories, strict=True):
                change: Document = {"$set": {"settled": history}}
                if pushed := push_command_id():
                    change["$push"] = pushed
                updates.append(UpdateOne({"_id": line["_id"], "settled": line["settled"]}, change))
        return self._lines.bulk_write(updates, session=session).matched_count == len(updates)

    def _find_lines(self, query: Document) -> list[Line]:
        return cast("list[Line]", list(self._lines.find(query, batch_size=_BATCH_SIZE)))


def describe_line(database: Db, line: Document, _: Sequence[str]) -> Document:
    """Tell a volunteer, in the download of her data, where and when a service was handed over."""
    template = database[TEMPLATES].find_one({"_id": line["template_id"]}, ["name"]) or {}
    handover = database[HANDOVERS].find_one({"_id": line["handover_id"]}, ["at"]) or {}
    facts = {name: line[name] for name in ("volunteer_id", "date", "activity_title", "minutes")}
    return {**facts, "name": template.get("name"), "at": handover.get("at")}
