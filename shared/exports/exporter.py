"""Authorise, log and run one service's part of an organisation's full data export.

The ``move_outs`` collection is the audit log: by, at, organisation (its name), organisation_path,
identity_numbers, reason, and a purpose if only ID numbers were released, for use by another service
(shared/security/identity_tickets.py). "Move out" and "Move in" are the office's pages for exporting
and importing all its data.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from shared.context import Context
from shared.exports.archive import ExportFile, ExportTable, write_archive
from shared.exports.counts import RecordCounter
from shared.exports.indexes import BY_ORGANISATION, MOVE_OUTS
from shared.health.bus_store import load_snapshot
from shared.parsing.identity_numbers import redact
from shared.precedence import giving_way
from shared.refusal import Conflict, Invalid, NotFound
from shared.security.auth import Identity
from shared.storage.audit import AuditLog
from shared.storage.kernel import live_workers
from shared.storage.mongo import Db, Document, one_snapshot
from shared.storage.paging import Page
from shared.storage.subtrees import in_subtrees

_MIN_REASON_LENGTH = 4
_LOG_PAGE_SIZE = 10


class ExportReasonMissing(Invalid):
    zh = "导出证件号码须填写理由，至少{least}个字。"
    en = "Enter a reason of at least {least} characters to export ID numbers."


class ExportIncomplete(Conflict):
    zh = "后台服务暂未运行，导出的文件可能缺少最近的修改。请待系统状态正常后，重新下载全部文件。"
    en = (
        "A background worker is not running, so the files could lack the latest changes. "
        "Download all of them again once the system status is back to normal."
    )


def _check_worker(database: Db) -> None:
    """Raise ExportIncomplete while the changes of other services cannot arrive, or ours leave.

    A name that was just left off on a duty's sheet, for example, would be shown after Move in.
    """
    has_ever_run = load_snapshot(database) is not None
    if has_ever_run and not any(worker.get("broker") for worker in live_workers(database)):
        raise ExportIncomplete


def check_reason(reason: str) -> None:
    """Require a reason for exporting ID numbers. Raises ExportReasonMissing."""
    if len(reason) < _MIN_REASON_LENGTH:
        raise ExportReasonMissing(field="reason", least=_MIN_REASON_LENGTH)


def log_export(
    organisation: Mapping[str, Any],
    identity_numbers: bool,
    reason: str,
    *,
    by: Identity,
    context: Context[Any, Any],
    purpose: str | None = None,
) -> None:
    """Add an entry to the log that Move out shows."""
    entry = {
        "organisation": organisation["name"],
        "organisation_path": organisation["path"],
        "identity_numbers": identity_numbers,
        "reason": redact(reason),
    }
    if purpose:
        entry["purpose"] = purpose
    AuditLog(context.store.database, MOVE_OUTS).append(by.volunteer_id, context.clock(), entry)


@dataclass(frozen=True)
class ExportScope:
    """An authorised export of an organisation and those below it."""

    organisation_id: str
    path: str
    by: str
    identity_numbers: bool


@dataclass(frozen=True)
class Exporter:
    """Exports one service's records as a zip of spreadsheets."""

    service: str
    tables: Callable[[ExportScope], Iterable[ExportTable | ExportFile]]
    find_organisation: Callable[[str], Mapping[str, Any] | None]
    find_person: Callable[[str], Mapping[str, Any] | None]
    context: Context[Any, Any]
    counters: Mapping[str, RecordCounter] = field(default_factory=dict)
    """The kinds of record that Move in and Move out ask this service to count."""

    def run(
        self,
        by: Identity,
        language: str,
        organisation_id: str,
        identity_numbers: bool = False,
        reason: str = "",
    ) -> bytes:
        """Log the export, then return its zip.

        Raises NotFound, OutOfScope, ExportReasonMissing, ExportIncomplete.
        """
        organisation = self.find_organisation(organisation_id)
        if organisation is None:
            raise NotFound(field="organisation_id")
        by.must_reach("administrator" if identity_numbers else "coordinator", organisation["path"])
        if identity_numbers:
            check_reason(reason)
        database = self.context.store.database
        _check_worker(database)
        log_export(organisation, identity_numbers, reason, by=by, context=self.context)
        scope = ExportScope(
            organisation_id, organisation["path"], by.volunteer_id, identity_numbers
        )
        with one_snapshot(database), giving_way():
            return write_archive(self.tables(scope), language)

    def page_log(self, reader: Identity, cursor: str | None) -> Page[Document]:
        """Return a page of the exports in the reader's scope, each with its user's ``name``."""
        query = in_subtrees("organisation_path", reader.paths("coordinator"))
        log = AuditLog(self.context.store.database, MOVE_OUTS)
        entries, next_cursor = log.newest(query, cursor, _LOG_PAGE_SIZE, hint=BY_ORGANISATION)
        named = [row | {"name": (self.find_person(row["by"]) or {}).get("name")} for row in entries]
        return named, next_cursor
