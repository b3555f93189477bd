"""Read a register's rows: select and sum them, follow merges, and log who saw personal data.

A register is a table whose columns an office defines. In a "stock" register, a row counts from its
``day`` up to ``until``; otherwise it counts only in the period of its ``day``. A row that links a
merged duplicate profile is shown with the remaining one. If the register has personal data
(``names_people``), opening a row or its attachment writes to the access log.
"""

from collections.abc import Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.registers import FIRST_YEAR, cuts_of, days_of_periods
from services.registers.records.custom_registers.cases.row_type import build_row_type, kept_profiles
from services.registers.records.custom_registers.domain.definitions import (
    Register,
    measures_of,
    role_for,
    shown_columns,
)
from services.registers.records.custom_registers.domain.past import row_as_on
from shared.cases import CasePage, CaseRepository, CaseView, File, Principal
from shared.cases.context import Filter
from shared.fields import Words
from shared.pages.example_texts import stored_phrase
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.names import contains_condition

READS: dict[str, Words] = {
    "list": ("查看列表", "Viewed the list"),
    "search": ("搜索到记录", "Found rows by searching"),
    "view": ("查看记录", "Viewed a row"),
    "download": ("下载附件", "Downloaded an attachment"),
    "export": ("导出", "Exported"),
}


class Selection(NamedTuple):
    """The rows of an organisation and those below it that count in a period and contain a word."""

    organisation_id: str | None = None
    period: Period | None = None
    word: str = ""


def log_read(
    register: Register, action: str, by: Principal, context: Context, row_id: str | None = None
) -> None:
    if register["names_people"] and isinstance(by, Identity):
        details = {"register_id": register["_id"], "action": action, "row_id": row_id}
        context.store.custom_registers.reads.append(by.volunteer_id, context.clock(), details)


def count_rows(registers: Sequence[Register], by: Identity, context: Context) -> dict[str, int]:
    """Count each register's rows that the caller may read: a town does not learn its county's."""
    in_scope = {
        role: [row["_id"] for row in context.store.replicas.outline(by.paths(role))]
        for role in {*map(role_for, registers)}
    }
    ids = {register["_id"]: in_scope[role_for(register)] for register in registers}
    return context.store.custom_registers.count_rows(ids)


class RegisterRows(CaseRepository):
    """The rows of one register. Whoever shows a page of them calls ``log_read``."""

    def __init__(
        self, register: Register, context: Context, session: ClientSession | None = None
    ) -> None:
        super().__init__(build_row_type(register), context, session)
        self.register = register
        self.context = context

    def get(self, case_id: str, *, by: Principal) -> CaseView:
        return self._open(super().get(case_id, by=by), by)

    def get_for_edit(self, case_id: str, *, by: Principal) -> CaseView:
        return self._open(super().get_for_edit(case_id, by=by), by)

    def attachment(self, case_id: str, attachment_id: str, *, by: Principal) -> File:
        row = super().get(case_id, by=by)
        files = (row.get(column["key"]) for column in shown_columns(self.register, "file"))
        # A replaced file, or one in a hidden column, is still stored but may not be downloaded.
        if attachment_id not in (file["attachment_id"] for file in files if file):
            raise self.case_type.not_found_error
        log_read(self.register, "download", by, self.context, case_id)
        return super().attachment(case_id, attachment_id, by=by)

    def page(self, **options: Any) -> CasePage:
        page = super().page(**options)
        self._follow_merges(page["items"])
        return page

    def filter_for(self, selection: Selection, by: Identity) -> Filter:
        """Build a selection's ``where``. Raises NoOrganisation, OutOfScope."""
        where: Document = {}
        if selection.organisation_id:
            where["organisation_id"] = {"$in": self._organisation_ids(selection, by)}
        if period := selection.period:
            where |= {"status": {"$ne": "void"}, "day": {"$lte": period.last}}
            if self.register["counting"] == "stock":
                # A stock is counted on the period's last day. This also matches rows with no end.
                where["until"] = {"$not": {"$lte": period.last}}
            else:
                where["day"]["$gte"] = period.first
        # The example site shows translated texts, so map the search back to the stored one.
        if word := stored_phrase(selection.word):
            condition = contains_condition(word)
            texts = shown_columns(self.register, "text", "choice")
            conditions: Document = {column["key"]: condition for column in texts}
            conditions = conditions or {"title": condition}
            for column in shown_columns(self.register, "volunteer"):
                conditions[column["key"]] = {"$in": self._profiles_named(word)}
            places = ("", "edits.previous.") if period else ("",)
            where["$or"] = [{at + key: conditions[key]} for at in places for key in conditions]
        return where

    def page_of_selection(
        self, selection: Selection, *, by: Identity, state: str | None = None, **options: Any
    ) -> CasePage:
        """List a selection's rows, filtered by and shown with the status at its period's end."""
        where = dict(self.filter_for(selection, by))
        period = selection.period
        if period and self.register["counting"] == "stock":
            if state == "open":
                state = None  # the period already selects the rows that existed at its end
            elif state == "ended":
                where["until"] = {"$lte": period.last}
        page = self.page(by=by, state=state, where=where, **options)
        self.turn_back(page["items"], period)
        for row in page["items"]:
            if period and (row.get("until") or "") > period.last:  # it ended after the period
                row["status"] = "open"
        return page

    def turn_back(self, rows: Sequence[CaseView], period: Period | None) -> set[str]:
        """Give rows their values at a period's end, and return the ids of those that differ."""
        if not (period and self.case_type.dating):
            return set()
        versions = ((row, row_as_on(row, period.last)) for row in rows)
        changed = [(row, past) for row, past in versions if past != dict(row)]
        for row, past in changed:
            row.update(past)
        self._follow_merges([row for row, _ in changed])
        return {row["_id"] for row, _ in changed}

    def totals(self, selection: Selection, by: Identity) -> dict[str, Decimal]:
        """Return the count and the sums, by column key, of a selection without a word."""
        period = selection.period or Period("", f"{self.context.today.year}-12-31")
        return self.totals_of(self._organisation_ids(selection, by), period)

    def totals_of(self, ids: Sequence[str], period: Period) -> dict[str, Decimal]:
        """Return ``totals`` for exactly these organisations. This checks no permission."""
        is_stock = self.register["counting"] == "stock"
        # An empty start means "since the beginning". A stock is all additions less all endings.
        period = Period("", period.last) if is_stock else period
        years = range(int(period.first[:4] or FIRST_YEAR), int(period.last[:4]) + 1)
        # Sums are stored by year, month and day. ``days`` assigns each sum that is needed to the
        # day before the period or to its last day. The latter group is the period's total.
        days = days_of_periods(years, cuts_of([period]))
        keys = measures_of(self.register).keys()
        sums = self.context.store.register_sums.sums(
            [self.register["_id"]], ids, days, keys, is_stock=is_stock, by_organisation=False
        )
        within = (part.amounts for part in sums if part.day == period.last)
        return dict.fromkeys(keys, Decimal(0)) | next(within, {})

    def _organisation_ids(self, selection: Selection, by: Identity) -> list[str]:
        """Return the selected subtree as figures count it: in the tree of the period's year."""
        replicas = self.context.store.replicas
        role = role_for(self.register)
        if not selection.organisation_id:
            return [row["_id"] for row in replicas.outline(by.paths(role))]
        path = replicas.known_organisation(selection.organisation_id)["path"]
        by.must_reach(role, path)
        year = int(selection.period.last[:4]) if selection.period else self.context.today.year
        return [row["_id"] for row in replicas.within_year([path], year)]

    def _profiles_named(self, name: str) -> list[str]:
        people = self.context.store.replicas.kept["people"].rows.find(
            {"name": name}, ["merged_ids"]
        )
        return [key for person in people for key in (person["_id"], *person.get("merged_ids", ()))]

    def _open(self, row: CaseView, by: Principal) -> CaseView:
        log_read(self.register, "view", by, self.context, row["_id"])
        self._follow_merges([row])
        return row

    def _follow_merges(self, rows: Sequence[CaseView]) -> None:
        """Show the remaining profile in place of a merged duplicate. Nothing is saved."""
        kept = kept_profiles(self.register, rows, self.context)
        for key in (column["key"] for column in shown_columns(self.register, "volunteer")):
            for row in (row for row in rows if row.get(key) in kept):
                row[key] = kept[row[key]]
