"""Export a coordinator's own families whole, with their gifts, pairings and visits.

The workbook of families is one that the import reads back. The others are for reading.

A family's record holds its main person's details at the top level, and the others in ``members``.
RECORD is the column of the record's number, by which the import groups the rows again. *Local*
organisations are those that the caller coordinates herself, rather than from above.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.policy import local_organisations
from services.registers.casework.families.cases.sheets.columns import (
    EXPORTED_COLUMNS,
    FAMILY_COLUMNS,
    RECORD,
)
from services.registers.casework.families.cases.visits import VISITS
from services.registers.casework.families.domain import (
    FAMILY_TYPES,
    children_of,
    is_age_given,
    is_same_name,
    people_of,
)
from services.registers.context import Context
from shared.cases import CaseField, CaseRepository, CaseType, CaseView
from shared.cases.display import format_state, format_value
from shared.cases.names import Names
from shared.cases.refusals import ActionNotAllowed
from shared.exports.archive import Cells, ExportTable, write_archive
from shared.imports.columns import Column
from shared.imports.organisations import OrganisationNames
from shared.security.auth import Identity

_LEFT_OUT = ("family_id", "pairing_id", "team_id", "concern", "keep_from")
"""Links, which are written as numbers or names, and the inputs that belong to the rights desk."""


_CREATED = Column("created_on", "登记日期", "Entered on")
_FAMILY_COLUMNS = (
    RECORD,
    *(replace(column, required=False) for column in FAMILY_COLUMNS if column.name != "household"),
    *EXPORTED_COLUMNS,
    _CREATED,
    Column("closed_on", "结案日期", "Closed on"),
)
_COMMON_COLUMNS = (
    Column("number", "记录编号", "Record number"),
    Column("family_number", RECORD.zh, RECORD.en),
    Column("family_name", "关爱对象", "Family"),
    Column("organisation", "所属组织", "Organisation"),
    Column("state", "状态", "Status"),
    _CREATED,
)
# By file name: the case type, and one extra column that ``_linked_rows`` fills.
_LINKED = {
    "gifts": (GIFTS, Column("recipient_number", "领取人身份证号", "Recipient's ID number")),
    "pairings": (PAIRINGS, Column("team", "服务队", "Team")),
    "visits": (VISITS, Column("pairing_number", "结对编号", "Pairing number")),
}


def export_families(
    organisation_id: str, reason: str, language: str, *, by: Identity, context: Context
) -> bytes:
    """Return a zip of the records, in and below an organisation, that the caller may export.

    Each record's access log gets the reason. Raises ActionNotAllowed if the caller is the own
    coordinator of none of these organisations.
    """
    replicas = context.store.replicas
    nodes = replicas.within([replicas.known_organisation(organisation_id)["path"]])
    paths = {node["_id"]: node["path"] for node in nodes}
    local = [key for key in local_organisations(by, context) if key in paths]
    if not local:
        raise ActionNotAllowed

    def read(case_type: CaseType) -> dict[str, CaseView]:
        where = {"organisation_id": {"$in": local}}
        cases = CaseRepository(case_type, context).export(where, reason, by=by)
        return {case["_id"]: case for case in sorted(cases, key=lambda c: (c["at"], c["number"]))}

    families = read(FAMILIES)
    names = OrganisationNames(nodes, organisation_id)
    rows = (
        row
        for family in families.values()
        for row in _family_rows(
            family, names.label(paths[family["organisation_id"]]), language, context
        )
    )
    tables = [ExportTable("families", _FAMILY_COLUMNS, rows, group_by=RECORD.name)]
    linked = {name: read(case_type) for name, (case_type, _) in _LINKED.items()}
    for name, (case_type, extra) in _LINKED.items():
        fields = [field for field in case_type.fields if field.name not in _LEFT_OUT]
        columns = [*_COMMON_COLUMNS, *map(_column_for_field, fields), extra]
        cases = [*linked[name].values()]
        cells = _linked_rows(case_type, cases, {**families, **linked["pairings"]}, context)
        tables.append(ExportTable(name, columns, cells))
    return write_archive(tables, language)


def _family_rows(
    family: CaseView, organisation: str, language: str, context: Context
) -> Iterator[Cells]:
    """Yield a row for each person. The first also holds the family's values."""
    is_child = not is_age_given(family) and family in children_of(family, context.today)
    yield {
        **family,
        "record": family["number"],
        "record_status": family["status"],
        "organisation": organisation,
        "types": [FAMILY_TYPES[name][language != "zh"] for name in family["types"]],
        # ``head_was_child`` keeps her a child after her age was deleted. It has no column, so state
        # the age group, or the import could take her for an adult.
        "age_group": "child"
        if is_child and family.get("head_was_child")
        else family.get("age_group"),
        "created_on": str(family["at"].astimezone(context.zone).date()),
    }
    for member in family.get("members") or ():
        yield {
            **member,
            "record": family["number"],
            # The import would use a member's ``phone`` as the family's, if that has none.
            "phone": None,
            "own_phone": member.get("phone"),
        }


def _column_for_field(field: CaseField) -> Column:
    zh, en = field.words
    zh_unit, en_unit = ("（元）", " (yuan)") if field.kind == "money" else ("", "")
    return Column(field.name, zh + zh_unit, en + en_unit)


def _linked_rows(
    case_type: CaseType, cases: Sequence[CaseView], linked: Mapping[str, CaseView], context: Context
) -> Iterator[Cells]:
    """Yield gifts, pairings or visits. ``linked`` holds the exported families and pairings."""
    names = Names(case_type, cases, context)
    teams = context.store.replicas.teams(case["team_id"] for case in cases if case.get("team_id"))
    for case in cases:
        family, pairing = (linked.get(case.get(key) or "") for key in ("family_id", "pairing_id"))
        people = [person for _, person in people_of(family)] if family else []
        recipients = (p for p in people if is_same_name(p["name"], case.get("recipient") or ""))
        yield {
            **{f.name: _cell(f, case.get(f.name), names, context) for f in case_type.fields},
            "number": case["number"],
            "family_number": family["number"] if family else None,
            "family_name": family["name"] if family else None,
            "organisation": names.organisation(case["organisation_id"]),
            "state": format_state(case_type, case),
            "created_on": str(case["at"].astimezone(context.zone).date()),
            "recipient_number": next((p.get("identity_number") for p in recipients), None),
            "team": teams.get(case.get("team_id") or "", {}).get("name"),
            "pairing_number": pairing["number"] if pairing else None,
        }


def _cell(field: CaseField, value: Any, names: Names, context: Context) -> object:
    if value is None or field.kind in ("date", "number"):
        return value
    if field.kind == "moment":
        return value.astimezone(context.zone).strftime("%Y-%m-%d %H:%M")
    # Money is stored in fen (0.01 yuan).
    return value / 100 if field.kind == "money" else format_value(field, value, names)
