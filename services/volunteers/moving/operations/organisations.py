"""Import organisations from a spreadsheet that lists each parent before its children."""

from collections.abc import Sequence
from dataclasses import replace

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.organisations.domain.tree import (
    build_path,
    check_placement,
    parse_area_code,
)
from services.volunteers.organisations.operations import new_node
from services.volunteers.organisations.store.tree import is_district
from services.volunteers.people.domain import roles
from services.volunteers.records.domain.types import Organisation
from shared.ids import new_id
from shared.imports.base import BaseImporter
from shared.imports.columns import Column, parse_code, text_up_to
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import record_outdated
from shared.imports.organisations import ORGANISATION, OrganisationNames
from shared.refusal import Conflict, Forbidden
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document

COLUMNS = (
    Column(
        "name",
        "组织名称",
        "Name",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        example="和平村妇联",
        also=("名称", "单位名称", "机构名称"),
    ),
    Column(
        "level",
        "层级",
        "Level",
        "",
        "",
        required=True,
        also=("级别",),
        same_for_all=True,
        choices={
            "county": ("区县", "County", "县", "区"),
            "town": ("镇街", "Town", "镇", "乡", "乡镇", "街道"),
            "village": ("村社区", "Village", "村", "社区"),
            "grid": ("网格", "Grid"),
            "unit": ("单位", "Unit"),
        },
    ),
    replace(ORGANISATION, name="parent_id", zh="上级组织", en="Parent", also=("上级", "所属镇街")),
    Column(
        "code",
        "区划代码",
        "Area code",
        "可不填。",
        "Optional.",
        parse=parse_code,
        also=("行政区划代码",),
    ),
)


class AdministratorNeeded(Forbidden):
    zh, en = "只有系统管理员可以新增组织。", "Only an administrator can add organisations."


class AreaCodeTaken(Conflict):
    zh, en = "该区划代码已属于另一个组织。", "Another organisation has this area code."


class OrganisationImporter(BaseImporter):
    """Validates and saves the organisations of one uploaded spreadsheet."""

    name = "organisations"
    columns = COLUMNS

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("IDENTITY_KEYS", context.settings.identity_keys))
        self._store, self._clock = context.store, context.clock
        self._names: OrganisationNames[Organisation] | None = None
        self._seen: set[str] = set()

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build an organisation, and let later rows name it as their parent."""
        values, lookups = rows[0].values, self._store.import_lookups
        self._names = self._names or lookups.organisation_names(job["organisation_id"])
        parent = self._names.find(values["parent_id"], "parent_id")
        key = f"{parent['_id']}|{values['name']}"
        if key in self._seen or self.known([key]):
            return Entry([key], {})
        grants = self._store.people.get_actor(job.get("decided_by") or job["by"])["grants"]
        if not roles.can_grant(grants, "administrator", parent["path"]):
            raise AdministratorNeeded(field="name")
        check_placement(values["level"], parent)
        code = parse_area_code(values["level"], values["code"], is_district)
        if code and (code in self._seen or self.known([code])):
            raise AreaCodeTaken(field="code")
        node = new_node(new_id(), values["name"], values["level"], code, parent, self._clock())
        keys = [key, code] if code else [key]
        self._names.add(node)
        self._seen.update(keys)
        return Entry(keys, dict(node))

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys (parent id with name, or area code) that an organisation already has."""
        return self._store.import_lookups.organisation_keys(keys)

    def write(self, records: Sequence[Organisation], job: Document, session: ClientSession) -> None:
        """Insert the organisations, except below a parent that has gone since the check."""
        organisations = self._store.organisations
        organisations.lock(session)
        for node in records:
            parent = organisations.find(node["parent_id"] or "", session)
            if parent and parent["status"] == "active":
                organisations.insert(
                    {**node, "path": build_path(node["_id"], parent)}, self._clock(), session
                )
            else:
                record_outdated(self._store.database, job["_id"], node["name"], session)
