"""Define a register from a spreadsheet, and pass the same file on to the register's import.

A coordinator uploads a file and gets a suggested definition. Until she confirms that, the file is
held as a preview job of the dummy importer ``new-register``. It is encrypted like any upload, opens
only for her, and is deleted after a day or an account deletion.

A column's ``source`` is its letter in the sheet, such as "C". Once the file has been used, its
job's ``replaced_by`` names the real import.
"""

from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.case_forms.cases.importer import RegisterImporter
from services.registers.records.custom_registers.cases.definitions import DEFINITIONS
from services.registers.records.custom_registers.cases.importing import RowImporter
from services.registers.records.custom_registers.cases.reading.columns import OWNER_COLUMN
from services.registers.records.custom_registers.cases.reading.suggestion import (
    Suggestion,
    suggest_register,
)
from services.registers.records.custom_registers.domain.definitions import Register
from services.registers.records.custom_registers.domain.errors import RegisterFileGone
from shared.cases import CaseRepository
from shared.ids import command_id
from shared.imports import jobs
from shared.imports.choices import Choices
from shared.imports.extracted_table import ExtractedTable
from shared.imports.importer import Importer
from shared.imports.mapping import add_choices
from shared.imports.organisations import OrganisationNames
from shared.imports.uploads import Upload, build_job, extract, start, unseal_upload
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.spreadsheets import NotATable
from shared.storage.mongo import Document

File = tuple[str, bytes]


class HeldFile(NamedTuple):
    upload_id: str
    organisation_id: str
    suggestion: Suggestion

    @property
    def definition(self) -> JsonDict:
        """The body that defines the register as it is suggested."""
        suggestion = self.suggestion
        return {
            "upload_id": self.upload_id,
            "organisation_id": self.organisation_id,
            "title": suggestion.title,
            "unit": suggestion.unit,
            "counting": suggestion.counting,
            "levels": [],
            "names_people": suggestion.names_people,
            "columns": [{**item.column, "source": item.source} for item in suggestion.columns],
        }


class FileHolder(RegisterImporter):
    """An importer that only encrypts and decrypts the held file. Its jobs never run."""

    name = "new-register"
    columns = ()

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.key_name = "imports/registers" if context.store.data_keys.available else ""

    def entry(self, *_: object) -> None:
        """Build no record."""

    def write(self, *_: object) -> None:
        """Store no record."""


def hold_file(file: File, organisation_id: str, by: Identity, context: Context) -> HeldFile:
    """Keep a file and suggest its register. Raises OutOfScope, NotATable, TableTooLarge."""
    path = context.store.replicas.known_organisation(organisation_id)["path"]
    by.must_reach("coordinator", path)
    suggestion = _suggest(file, organisation_id, context)
    now = context.clock()
    facts = {
        "organisation_id": organisation_id,
        "organisation_path": path,
        "by": by.volunteer_id,
        "dry_run": True,
        "accept_valid": False,
        "preview": True,
    }
    job = build_job(FileHolder(context), Upload(file, None), ExtractedTable(), facts, now)
    job |= {"state": "done", "unmapped": True, "kept_until": now + jobs.PREVIEW_LIFETIME}
    uploads = context.store.database[jobs.COLLECTION]
    uploads.update_one({"_id": job["_id"]}, {"$setOnInsert": job}, upsert=True)
    return HeldFile(job["_id"], organisation_id, suggestion)


def open_file(upload_id: str, by: Identity, context: Context) -> HeldFile:
    """Return the suggestion for a waiting file. Raises RegisterFileGone."""
    held = _find_held(upload_id, by, context)
    organisation_id = held["organisation_id"]
    suggestion = _suggest(_unseal(held, context), organisation_id, context)
    return HeldFile(upload_id, organisation_id, suggestion)


def define_register(body: JsonDict, by: Identity, context: Context) -> JsonDict:
    """Create a register. With an ``upload_id``, also queue the preview named by ``import_id``.

    Raises RegisterFileGone before anything is written.
    """
    values = {name: value for name, value in body.items() if name != "upload_id"}
    sources = [column.get("source", "") for column in body["columns"]]
    values["columns"] = [
        {name: value for name, value in column.items() if name != "source"}
        for column in body["columns"]
    ]
    cases = CaseRepository(DEFINITIONS, context)
    if not (upload_id := body.get("upload_id")):
        return dict(cases.create(values, by=by))
    uploads = context.store.database[jobs.COLLECTION]
    if uploads.find_one({"_id": upload_id, "by": by.volunteer_id, "replaced_by": command_id()}):
        return {**cases.create(values, by=by), "import_id": command_id()}  # a retry
    held = _find_held(upload_id, by, context)
    file = _unseal(held, context)
    suggestion = _suggest(file, held["organisation_id"], context)
    created = cases.create(values, by=by)
    register = context.store.custom_registers.get(created["_id"])
    keys = (column["key"] for column in register["columns"])
    fields = {source: key for source, key in zip(sources, keys, strict=True) if source}
    import_id = _start_import(register, file, suggestion, fields, by, context)
    used = {"$set": {"replaced_by": import_id}, "$unset": {**jobs.WITHOUT_FILES, "kept_until": ""}}
    uploads.update_one({"_id": upload_id}, used)
    return {**created, "import_id": import_id} if import_id else dict(created)


def _start_import(
    register: Register,
    file: File,
    suggestion: Suggestion,
    fields: dict[str, str],
    by: Identity,
    context: Context,
) -> str | None:
    """Queue an import preview with the confirmed columns. Return its id, or None without rows."""
    importer = RowImporter(register, context)
    facts: Document = {"organisation_id": register["organisation_id"]}
    facts["organisation_path"] = register["organisation_path"]
    facts |= {"by": by.volunteer_id, "dry_run": True, "accept_valid": False}
    facts |= {"preview": True, "confirms_names": True}
    if not suggestion.row_count:
        return None
    try:
        mapping = add_choices(None, _choose_headings(importer, file, suggestion, fields))
        database = context.store.database
        job = start(importer, file, mapping, facts, database=database, now=context.clock())
    except NotATable:  # no row has a value in the columns that she kept
        return None
    return str(job["_id"])


def _choose_headings(
    importer: Importer, file: File, suggestion: Suggestion, fields: dict[str, str]
) -> Choices:
    """Give each column its field by letter, under the name by which the import knows it."""
    offered = {item.source for item in suggestion.columns}
    fields = dict.fromkeys(offered, "") | {suggestion.owner: OWNER_COLUMN.name} | fields
    parts = [heading.parts for heading in suggestion.headings]
    headings = {
        heading.name: fields[heading.letter]
        for layout in extract(importer, Upload(file, None)).layouts
        if [heading.parts for heading in layout.headings] == parts
        for heading in layout.headings
        if heading.letter in fields
    }
    return Choices(headings)


def _suggest(file: File, organisation_id: str, context: Context) -> Suggestion:
    replicas = context.store.replicas
    tree = replicas.within([replicas.known_organisation(organisation_id)["path"]])
    return suggest_register(file, OrganisationNames(tree, organisation_id), context.today)


def _find_held(upload_id: str, by: Identity, context: Context) -> Document:
    query = {"_id": upload_id, "name": FileHolder.name, "by": by.volunteer_id}
    is_kept = {"kept_until": {"$gt": context.clock()}}
    held = context.store.database[jobs.COLLECTION].find_one(query | is_kept)
    if not held or not by.reaches("coordinator", held["organisation_path"]):
        raise RegisterFileGone
    return held


def _unseal(held: Document, context: Context) -> File:
    return unseal_upload(FileHolder(context), held).file
