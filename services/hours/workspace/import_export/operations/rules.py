"""Move hour rules out and in: those in force, and the changes that are confirmed for later.

Move in proposes them like any other change, so they start tomorrow and need a second person.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, timedelta

from marshmallow import fields

from services.hours.context import Context
from services.hours.core.rules.domain.book import RULE_NAMES, RuleBook
from services.hours.core.rules.domain.refusals import SamePersonTwice
from services.hours.core.rules.domain.values import Rules
from services.hours.core.rules.operations import confirm_rules, propose_rules
from shared.exports.archive import ExportFile
from shared.exports.exporter import ExportScope
from shared.exports.settings import Entry, EntrySchema, SettingsFile
from shared.ids import id_from
from shared.pages import Bilingual
from shared.security.auth import Identity
from shared.storage.mongo import Document


class MovedRules(EntrySchema):
    first = fields.Date(required=True)
    values = fields.Dict(required=True)


def export_rules(scope: ExportScope, context: Context) -> list[ExportFile]:
    return RULES_FILE.write(_list_changes(scope, context), scope, context)


def _list_changes(scope: ExportScope, context: Context) -> Iterator[Entry]:
    book = context.store.rules.book()
    today = context.today
    days = sorted({today, *(max(date.fromisoformat(row.first), today) for row in book.rows)})
    owner_ids = {scope.organisation_id, *(row.organisation_id for row in book.rows)}
    for organisation in context.store.replicas.within([scope.path]):
        if organisation["_id"] not in owner_ids or organisation["status"] != "active":
            continue
        before: Document = {}
        for day in days:
            if organisation["_id"] == scope.organisation_id:
                values = _list_inherited(book, scope.path, day)
            else:
                values = _list_own(book, organisation["_id"], day)
            # None restores inheritance.
            changes = {
                key: values.get(key)
                for key in before | values
                if values.get(key) != before.get(key)
            }
            if changes:
                yield organisation, {"first": day.isoformat(), "values": changes}
            before = values


def _list_own(book: RuleBook, organisation_id: str, day: date) -> Document:
    origins = {key: book.origin(key, f"/{organisation_id}/", day) for key in RULE_NAMES}
    return {key: origin.value for key, origin in origins.items() if origin.row}


def _list_inherited(book: RuleBook, path: str, day: date) -> Document:
    """Include what the top organisation has from those above, and from this installation."""
    standard = Rules()
    values = {key: book.value(key, path, day) for key in RULE_NAMES}
    return {key: value for key, value in values.items() if value != getattr(standard, key)}


def _import_rules(entries: Sequence[Entry], by: Identity, context: Context) -> None:
    tomorrow = context.today + timedelta(days=1)
    changes: dict[tuple[str, date], Document] = {}
    for organisation, entry in entries:
        key = (organisation["_id"], max(entry["first"], tomorrow))
        changes[key] = changes.get(key, {}) | entry["values"]
    rows = [propose_rules(*key, values, by, context) for key, values in changes.items()]
    for row in rows:
        # A second upload finds the same row, unless that was withdrawn.
        row["_id"] = id_from(row["organisation_id"], row["from"], str(row["values"]))
        while (context.store.rules.find(row["_id"]) or {}).get("taken_back"):
            row["_id"] = id_from(row["_id"])
        if context.store.rules.add(row)["by"] == by.volunteer_id:
            with suppress(SamePersonTwice):  # an office of one confirms its own change
                confirm_rules(row["_id"], by=by, context=context)


RULES_FILE = SettingsFile(
    "hour-rules.json",
    Bilingual("导入计时规则", "Import hour rules"),
    Bilingual(
        "已导入，明天起生效。有同事的，须由同事今天在“今日”中确认。",
        "Imported. The rules apply from tomorrow. If you have a colleague, she must confirm them "
        "today, on Today.",
    ),
    MovedRules,
    _import_rules,
)
