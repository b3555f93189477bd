"""Read the review page's form. Only what differs from the page as it was shown becomes a choice.

Fields are numbered, because a heading or a question's key may be any text.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from shared.imports.choices import KEEP, SKIP, Choices, Path
from shared.imports.columns import Column, blaming
from shared.imports.review.model import SheetColumn, SheetRow, SheetTable
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.repairs import Review
from shared.imports.review.view import Position, group_questions, list_cells
from shared.refusal import Invalid


class ValueAndColumn(Invalid):
    zh = "表格中已有这一列。请清空此处，或不导入该列。"
    en = "A column already supplies this. Clear this value or leave that column out."


class Changes(NamedTuple):
    added: Choices
    removed: list[Path]
    row: int | None
    """The first row that was changed."""


def read_changes(sent: Mapping[str, str], review: Review, position: Position) -> Changes:
    """Raise Invalid, naming the form field, or as ``Review.require_overview``."""
    overview = review.require_overview()
    table = overview["tables"][position.table]
    reader = _Reader(sent)
    reader.removed += [
        choice["path"]
        for index, choice in enumerate(overview["choices"])
        if f"undo_{index}" in sent
    ]
    reader.read_columns([table, *overview["tables"]])
    reader.read_table(table)
    reader.read_constants(review.importer.columns, overview["constants"], table)
    rows = review.rows(position.table, position.page, position.only_problems)
    changed = [row["number"] for row in (*table["head"], *rows) if reader.read_row(table, row)]
    answers = (Choices(**choices) for choices in _read_answers(sent, review.questions))
    added = Choices.combine((*answers, *reader.added))
    return Changes(added, reader.removed, min(changed, default=None))


def _read_answers(
    sent: Mapping[str, str], questions: Sequence[OpenQuestion]
) -> Iterator[Mapping[str, Any]]:
    """Yield the choices of each answer. A question's own answer overrides its group's."""
    confirmed = {
        index
        for number, members in enumerate(group_questions(questions).values())
        if f"group_{number}" in sent
        for index in members
    }
    for index, question in enumerate(questions):
        options = {str(number): option for number, option in enumerate(question["options"])}
        picked = sent.get(f"answer_{index}") or ("0" if index in confirmed else "")
        if question["typed"] and (text := sent.get(f"typed_{index}", "").strip()):
            yield Choices.of(question["typed"], text).to_json()
        elif picked in options:
            yield options[picked]["choices"]
        elif f"ticks_{index}" in sent:
            rest = sent.get(f"rest_{index}")
            ticks = [
                (tick, value != "off")
                for n, tick in enumerate(question.get("ticks", ()))
                if (value := sent.get(f"tick_{index}_{n}", rest if tick["is_open"] else "off"))
            ]
            if "confirm" in sent or any(t["is_open"] or is_on != t["is_on"] for t, is_on in ticks):
                yield from (tick["on"] if is_on else tick["off"] for tick, is_on in ticks)
        elif question.get("is_proposal") and "confirm" in sent:
            yield options["0"]["choices"]


class _Reader:
    def __init__(self, sent: Mapping[str, str]) -> None:
        self._sent = sent
        self.added: list[Choices] = []
        self.removed: list[Path] = []

    def _read(self, name: str, shown: str, path: Path, *, blank_removes: bool = True) -> bool:
        """Record a field's value if it has changed, and return whether it has."""
        value = self._sent.get(name, shown).strip()
        if value.split() == shown.split():
            return False
        if value or not blank_removes:
            self.added.append(Choices.of(path, value))
        else:
            self.removed.append(path)
        return True

    def read_columns(self, tables: Sequence[SheetTable]) -> None:
        """Read the columns' settings. Of equal headings, that of the first table was shown."""
        columns: dict[str, SheetColumn] = {}
        for column in (column for table in tables for column in table["columns"]):
            columns.setdefault(column["name"], column)
        for name, column in columns.items():
            index = column["index"]
            if self._read(
                f"column_{index}", column["field"], ("headings", name), blank_removes=False
            ):
                self.removed.append(("units", name))  # it may not suit the new meaning
            else:
                self._read(f"unit_{index}", column["unit"], ("units", name))
            self._read(f"blanks_{index}", column["blanks"], ("blanks", name))
            self._read(f"merged_{index}", column["merged"], ("merged", name))

    def read_table(self, table: SheetTable) -> None:
        self._read("table", SKIP if table["is_skipped"] else KEEP, ("sheets", table["key"]))
        for index, caption in enumerate(table["captions"]):
            shown, path = next(iter(caption["fields"]), ""), ("headings", caption["name"])
            self._read(f"caption_{index}", shown, path, blank_removes=False)

    def read_constants(
        self, columns: Sequence[Column], shown: Mapping[str, str], table: SheetTable
    ) -> None:
        chosen = Choices.combine(self.added).headings
        fields = {chosen.get(column["name"], column["field"]) for column in table["columns"]}
        for column in (column for column in columns if column.same_for_all):
            name, path = f"all_{column.name}", ("constants", column.name)
            is_changed = self._read(name, shown.get(column.name, ""), path)
            if not (is_changed and (text := self._sent[name].strip())):
                continue
            if column.name in fields:
                raise ValueAndColumn(field=name)
            with blaming(name):
                column.value(text, ())

    def read_row(self, table: SheetTable, row: SheetRow) -> bool:
        """Read a row's edits and whether to skip it. Return whether anything has changed."""
        number, label = row["number"], table["label"]
        path = ("rows", f"{label}!" * bool(label) + str(number))
        changes = [self._read(f"row_{number}", row.get("choice", ""), path)]
        changes += (
            self._read(cell.name, cell.value, ("cells", cell.address), blank_removes=False)
            for cell in list_cells(table, row)
            if cell.address
        )
        return any(changes)
