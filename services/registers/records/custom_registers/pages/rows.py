"""The pages that list, enter, change, export and import the rows of a custom register.

A row has four transitions, none of which deletes it:

end     Stop counting a stock row from a given day, as when a club closes. Its past still counts.
void    Stop counting the row in any period, as when it was entered by mistake.
reopen  Undo either of those.
erase   Delete chosen values and files for good, with their history. Totals do not change.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import Any
from urllib.parse import urlencode

from flask import Response
from marshmallow import Schema

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.domain.registers import REGISTERS_URL, ROW_COUNT
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.core.figures.views.entries import format_value
from services.registers.records.custom_registers.cases.importing import RowImporter, open_importer
from services.registers.records.custom_registers.cases.indicators import indicator_ids
from services.registers.records.custom_registers.cases.moved_away import describe_moved_away
from services.registers.records.custom_registers.cases.row_type import entry_paths, linked_people
from services.registers.records.custom_registers.cases.rows import RegisterRows, Selection, log_read
from services.registers.records.custom_registers.domain.definitions import (
    ENDED_ON,
    NUMBERS,
    role_for,
    shown_columns,
)
from services.registers.records.custom_registers.schemas import CustomRowSelection
from services.registers.records.custom_registers.web import (
    REGISTER,
    export_response,
    for_requested_register,
    open_rows,
    take_register_from_url,
)
from shared.cases import CaseField, CasePage, CaseView, DetailRow
from shared.cases.fields import Options
from shared.cases.forms import CaseForms
from shared.cases.pages import CasePages
from shared.imports import pages as imports
from shared.imports.page_config import ImportPageConfig
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, t, words
from shared.pages.form_data import load_query
from shared.web import allow, current

_YEARS = 8  # offered in the list's filter
_LINE_LENGTH = 60  # a longer text is edited in a box of several lines


class _RowForms(CaseForms):
    def load(self, form: Form, schema: Schema, fields: Sequence[CaseField]) -> JsonDict:
        """Leave alone a file that is not replaced, and a column that is newer than the form."""
        values = super().load(form, schema, fields)
        sent = {*form.submitted} - {field.name for field in fields if field.kind == "file"}
        return {key: value for key, value in values.items() if value or key in sent}


class RowPages(CasePages):
    """The pages of one register, for one request."""

    list_template = "custom_registers/rows.html"

    def __init__(self, rows: RegisterRows) -> None:
        super().__init__(rows.case_type, rows.context, f"{REGISTERS_URL}/{rows.register['_id']}")
        self.cases = self._rows = rows
        self._register = rows.register
        self._replicas = rows.context.store.replicas

    @property
    def forms(self) -> CaseForms:
        return _RowForms(self.case_type, self.context, current())

    @cached_property
    def _selection(self) -> Selection:
        """The list's filters in the URL: an organisation, a period and a search text (``word``)."""
        return Selection(**load_query(CustomRowSelection()))

    @cached_property
    def _entry_paths(self) -> list[str]:
        """The subtrees for which the caller may enter rows. Empty if the caller may only read."""
        return entry_paths(self._register, current(), role_for(self._register), self._rows.context)

    def load_page(self, **options: Any) -> CasePage:
        # Turn off the generic organisation filter. The selection has the subtree as it was in the
        # period's year, which is also how the totals count it.
        page = self._rows.page_of_selection(self._selection, **options | {"organisation_id": None})
        log_read(self._register, "list", current(), self._rows.context)
        return page

    def list_context(self, page: CasePage) -> JsonDict:
        register = self._register
        selection = self._selection
        by = current()
        years = range(self.context.today.year, self.context.today.year - _YEARS, -1)
        periods = {period_of(year): t(f"{year}年", str(year)) for year in years}
        if selection.period:
            periods.setdefault(selection.period, " – ".join(selection.period))
        chosen = selection._asdict() | {"period": "_".join(selection.period or ())}
        can_enter = register["status"] == "open" and bool(self._entry_paths)
        return {
            "register": register,
            "url": self.url,
            "back": ("/desk/registers", t("台账", "Registers")),
            "selection": Form(chosen),
            "query": urlencode({name: value for name, value in chosen.items() if value}),
            "periods": [("_".join(period), label) for period, label in periods.items()],
            # Totals ignore the search text, so they would not match the rows that it finds.
            "totals": [] if selection.word else self._totals(),
            "moved_away": describe_moved_away(self._rows, selection, by),
            "can_enter": can_enter,
            "can_import": can_enter and by.has("coordinator"),
            "is_owner": by.reaches("coordinator", self._replicas.path_of(register)),
            # ``is_unused`` shows "no rows yet" and hides the filters. The base class knows nothing
            # of the period or search text, and could take no matches for an empty register.
            **({"is_filtered": True, "is_unused": False} if any(selection) else {}),
        }

    def _totals(self) -> list[DetailRow]:
        register = self._register
        ids = indicator_ids(self._register)
        totals = self._rows.totals(self._selection, current())
        count = t("现有", "Current") if register["counting"] == "stock" else t("合计", "Total")
        sums = [(row["key"], row["name"], row["unit"]) for row in shown_columns(register, "number")]
        return [
            DetailRow(
                name,
                format_value(totals[key], Indicator(key, name, name, unit)),
                f"/desk/indicators/{ids[key]}" if current().has("coordinator") else "",
            )
            for key, name, unit in [(ROW_COUNT, count, register["unit"]), *sums]
        ]

    def detail_context(self, case: CaseView) -> JsonDict:
        is_stock = self._register["counting"] == "stock"
        counted = t("计入起始日", "Counts from") if is_stock else t("计入日期", "Counts on")
        dates = [case.get(row["key"]) for row in shown_columns(self._register, "counting_date")]
        is_news = case["status"] != "void" and case["day"] not in dates
        days = {counted: is_news and case["day"], t(*ENDED_ON): case.get("until")}
        rows = [DetailRow(label, words.full_date(day)) for label, day in days.items() if day]
        people = linked_people(self._register, [case], self._rows.context).values()
        deceased = (person["name"] for person in people if person.get("closed") == "deceased")
        rows += [DetailRow(name, t("已去世", "Deceased")) for name in deceased]
        # Browser history stores page titles, so keep a person's name out of the title.
        untitled = {"title": self._register["title"]} if self._register["names_people"] else {}
        return {"extra_rows": rows, **untitled}

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        """Name the transitions that are never the page's primary action."""
        return ("end", "erase")

    def edit_page(self, key: str) -> Response:
        """Do not ask an older row for a value that has become required since it was entered."""
        if row := self.cases.find_by_id(key, by=current()):
            fields = (
                field if row.get(field.name) else replace(field, required=False)
                for field in self.case_type.fields
            )
            self.case_type = replace(self.case_type, fields=(*fields,))
        return super().edit_page(key)

    def initial_values(self) -> JsonDict:
        return {"organisation_id": organisation_id_of(min(self._entry_paths, default=""))}

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        controls = [self._as_control(field, form) for field in fields]
        return super().show_form(form, title, controls, key, **variables)

    def _as_control(self, field: CaseField, form: Form) -> CaseField:
        """Choose a column's control. A list includes the stored value, even if since removed."""
        column = next((row for row in self._register["columns"] if row["key"] == field.name), None)
        stored = form.first.get(field.name) or ""  # ``first`` holds the form's initial values
        if field.kind == "organisation":
            # A column may name any organisation under the office that defined the register, or
            # under its successor after a merger. The built-in field for the row's owner is no
            # column, and offers only those for which the caller may enter rows.
            paths = [self._replicas.successor_path(self._register)] if column else []
            names = dict(
                [*self._replicas.choices(self._entry_paths), *self._replicas.choices(paths)]
            )
            return _with_options(field, [*names.items()])
        if column and column["kind"] == "choice":
            texts = dict.fromkeys(filter(None, (*column["choices"], stored)))
            return _with_options(replace(field, kind="choice"), [(text, text) for text in texts])
        if column and column["kind"] in NUMBERS:
            return replace(field, kind="measure")
        if name := form.first.get(f"{field.name}.name"):
            return replace(field, hint=(f"不选则保留“{name}”。", f"Leave empty to keep “{name}”."))
        is_line = field.kind == "prose" and len(stored) <= _LINE_LENGTH and "\n" not in stored
        return replace(field, kind="text") if is_line else field

    def step_page(self, key: str, name: str) -> Response:
        return self.transition_page(key, self.case_type.transition(name))

    def export(self, kind: str) -> Response:
        kind = "csv" if kind == "csv" else "xlsx"
        note = describe_moved_away(self._rows, self._selection, current())
        return export_response(self._rows, self._selection, kind, note)


def _with_options(field: CaseField, options: Options) -> CaseField:
    return replace(field, options=lambda _by, _context: options)


def pages(context: Context) -> Pages:
    routes = Pages("custom_rows", __name__, url_prefix=REGISTERS_URL + REGISTER)

    def add(rule: str, name: str, page: Callable[..., Response], *methods: str) -> None:
        def view(custom_register_id: str, **path: str) -> Response:
            return page(RowPages(open_rows(custom_register_id, context)), *path.values())

        # ``secret`` keeps the response and the body's fingerprint out of the idempotency store.
        routes.add_url_rule(rule, name, allow("organiser", secret=True)(view), methods=methods)

    row = "/<string:custom_row_id>"
    add("", "list", RowPages.list_page, "GET")
    add("/new", "new", RowPages.new_page, "GET", "POST")
    add("/export.<string:kind>", "export", RowPages.export, "GET")
    add(row, "detail", RowPages.detail_page, "GET")
    add(f"{row}/change", "edit", RowPages.edit_page, "GET", "POST")
    add(f"{row}/attachments/<string:attachment_id>", "download", RowPages.download, "GET")
    for name in ("end", "erase"):
        add(f"{row}/{name}", name, partial(RowPages.step_page, name=name), "GET", "POST")
    for name in ("void", "reopen"):
        add(f"{row}/{name}", name, partial(RowPages.step_page, name=name), "POST")
    return routes


def import_pages(context: Context) -> Pages:
    def configure(register_id: str) -> ImportPageConfig:
        by = current()
        url = f"{REGISTERS_URL}/{register_id}"
        importer = open_importer(register_id, by, context)
        title = importer.register["title"]
        paths = entry_paths(importer.register, by, "coordinator", context)
        return ImportPageConfig(
            new_importer=partial(RowImporter, importer.register, context),
            href=f"{url}/import",
            title=Bilingual(f"导入{title}", f"Import into {title}"),
            back=(url, Bilingual(title, title)),
            scope_of=partial(importer.check_scope, by=by),
            organisations=partial(context.store.replicas.choices, paths),
            database=context.store.database,
            clock=context.clock,
            next_step=(url, Bilingual("查看台账", "View register")),
        )

    routes = imports.pages(for_requested_register(configure), f"{REGISTERS_URL}{REGISTER}/import")
    take_register_from_url(routes)
    return routes
