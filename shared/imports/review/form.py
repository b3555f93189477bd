"""Read the review page's form. Only what differs from the page as it was shown becomes a choice.

Fields are numbered, because a heading or a question's key may be any text. The answers are:

    answer_3   the index of the option picked for question 3
    typed_3    a text entered instead
    tick_3_1   "on" or "off" for tick 1 of that question
    ticks_3    the key of the checklist that was shown, as unticked checkboxes send nothing
    rest_3     accepts all its undecided ticks
    group_0    accepts the first option of each question in group 0
    confirm    the key of the card that the user confirmed
    other_17   the index of the option picked for settled question 17 of a row
    named_17   a text entered instead
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from werkzeug.datastructures import MultiDict

from shared.imports.choices import KEEP, SKIP, Choices, Path
from shared.imports.columns import Column, blaming
from shared.imports.review.cards import Card
from shared.imports.review.cells import list_cells
from shared.imports.review.model import FilterValue, ListedChoice, SheetColumn, SheetRow, SheetTable
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.position import Position
from shared.imports.review.repairs import Review
from shared.refusal import Invalid


class ValueAndColumn(Invalid):
    zh = "表格中已有一列填了这项内容，不能再统一填写。请清空此处，或不导入那一列。"
    en = "A column already supplies this. Clear this value or leave that column out."


class NothingKept(Invalid):
    zh = "请至少勾选一项，否则没有可导入的行。"
    en = "Tick at least one value, or no row is left to import."


class Changes(NamedTuple):
    added: Choices
    removed: list[Path]
    row: int | None
    """The first row that was changed."""
    has_answer: bool


def read_changes(sent: MultiDict[str, str], review: Review, position: Position) -> Changes:
    """Return the choices that the submitted form adds and removes.

    Raises Invalid, naming the form field, and the errors of ``Review.require_overview``.
    """
    overview = review.require_overview()
    table = overview["tables"][position.table]
    reader = _Reader(sent)
    reader.read_undone(overview["choices"])
    reader.read_columns([table, *overview["tables"]])
    reader.read_filters(table, overview.get("filters", {}))
    reader.read_table(table)
    # After ``read_columns``: a constant is checked against the columns that were just assigned.
    reader.read_constants(review.importer.columns, overview["constants"], table)
    rows = review.rows(position.table, position.page, position.show)
    changed = [row["number"] for row in (*table["head"], *rows) if reader.read_row(table, row)]
    if reader.read_settled(review.settled(row for row in rows if row["number"] == position.edit)):
        changed.append(position.edit)
    answers = [Choices(**choices) for choices in _read_answers(sent, review)]
    added = Choices.combine((*answers, *reader.added))
    return Changes(added, reader.removed, min(changed, default=None), bool(answers))


def _read_answers(sent: MultiDict[str, str], review: Review) -> Iterator[Mapping[str, Any]]:
    """Yield the choices of each answer. A question's own answer overrides its group's."""
    for index, reading in enumerate(review.require_overview().get("settled", ())):
        for number, option in enumerate(reading["options"]):
            if sent.get(f"settled_{index}") == str(number):
                yield option["choices"]
    for card in review.cards():
        if card.kind == "group" and f"group_{card.number}" in sent:
            yield from (question["options"][0]["choices"] for question in card.questions)
    for card in review.cards(each=True):
        if card.kind == "options":
            yield from _read_option(sent, card)
        elif decided := _read_ticks(sent, card):
            # ``implied`` ticks are a column's ordinary values, which any answer accepts.
            for number, is_on in (dict.fromkeys(card.implied, True) | decided).items():
                tick = card.question["ticks"][number]
                yield tick["on"] if is_on else tick["off"]


def _read_option(sent: MultiDict[str, str], card: Card) -> Iterator[Mapping[str, Any]]:
    """Yield the chosen option. A pressed button precedes the list and the typed answer."""
    question = card.question
    options = {str(number): option for number, option in enumerate(question["options"])}
    picked = next(filter(None, sent.getlist(f"answer_{card.number}")), "")
    if question.get("is_proposal") and sent.get("confirm") == card.key:
        picked = "0"
    if picked in options:
        yield options[picked]["choices"]
    elif question["typed"] and (text := sent.get(f"typed_{card.number}", "").strip()):
        yield Choices.of(question["typed"], text).to_json()


def _read_ticks(sent: Mapping[str, str], card: Card) -> dict[int, bool]:
    """Return the decided ticks by index. A checklist counts once it is confirmed or changed."""
    ticks = {number: card.question["ticks"][number] for number in card.ticks}
    proposed = {number: tick["is_on"] for number, tick in ticks.items()}
    values = {number: sent.get(f"tick_{card.number}_{number}") for number in ticks}
    given = {number: value == "on" for number, value in values.items()}
    is_confirmed = sent.get("confirm") == card.key
    if card.kind == "checklist":
        is_shown = sent.get(f"ticks_{card.number}") == card.key
        return given if is_shown and (is_confirmed or given != proposed) else {}
    [number] = card.ticks
    if values[number] in ("on", "off"):
        return given
    if ticks[number]["is_open"]:
        return {number: True} if f"rest_{card.number}" in sent else {}
    return proposed if is_confirmed else {}


class _Reader:
    def __init__(self, sent: Mapping[str, str]) -> None:
        self._sent = sent
        self.added: list[Choices] = []
        self.removed: list[Path] = []

    def _read(self, name: str, shown: str, path: Path, *, blank_removes: bool = True) -> bool:
        """Record a field's value if it has changed, and return whether it has.

        ``name`` is the form field, ``shown`` its value when the page was drawn, and ``path`` the
        choice. Emptying it removes the choice, unless ``blank_removes`` is False: then "" is the
        choice, as for an emptied cell or an unused column.
        """
        value = self._sent.get(name, shown).strip()
        if value.split() == shown.split():
            return False
        if value or not blank_removes:
            self.added.append(Choices.of(path, value))
        else:
            self.removed.append(path)
        return True

    def read_undone(self, choices: Sequence[ListedChoice]) -> None:
        """Remove each undone choice, and all with its wording, which the page lists as one."""
        texts = {item["zh"] for index, item in enumerate(choices) if f"undo_{index}" in self._sent}
        self.removed += [choice["path"] for choice in choices if choice["zh"] in texts]

    def read_filters(self, table: SheetTable, filters: Mapping[str, Sequence[FilterValue]]) -> None:
        """Read which values of a column keep their rows.

        For column 2, ``filter_2`` says that its filter was shown, ``keep_2_0`` ticks its first
        value, and ``only_2`` gives the index of the one value to keep.
        """
        for column in (column for column in table["columns"] if column["name"] in filters):
            index = column["index"]
            if f"filter_{index}" not in self._sent:
                continue
            values = filters[column["name"]]
            numbers = [*map(str, range(len(values)))]
            if only := self._sent.get(f"only_{index}"):
                kept = [number == only for number in numbers]
            else:
                kept = [f"keep_{index}_{number}" in self._sent for number in numbers]
            if not any(kept):
                raise NothingKept(field=f"filter_{index}")
            if kept != [item["is_kept"] for item in values]:
                pairs = zip(values, kept, strict=True)
                uses = {item["value"]: KEEP if is_kept else SKIP for item, is_kept in pairs}
                self.added.append(Choices(counted={column["name"]: uses}))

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
            shown = next(iter(caption["fields"]), "")
            path = ("headings", caption["name"])
            self._read(f"caption_{index}", shown, path, blank_removes=False)

    def read_constants(
        self, columns: Sequence[Column], shown: Mapping[str, str], table: SheetTable
    ) -> None:
        chosen = Choices.combine(self.added).headings
        fields = {chosen.get(column["name"], column["field"]) for column in table["columns"]}
        for column in (column for column in columns if column.same_for_all):
            name = f"all_{column.name}"
            path = ("constants", column.name)
            is_changed = self._read(name, shown.get(column.name, ""), path)
            if not (is_changed and (text := self._sent[name].strip())):
                continue
            if column.name in fields:
                raise ValueAndColumn(field=name)
            with blaming(name):
                column.value(text, ())

    def read_settled(self, questions: Mapping[int, OpenQuestion]) -> bool:
        """Read the answers under the open row, and return whether there are any."""
        before = len(self.added)
        for number, question in questions.items():
            options = {str(index): option for index, option in enumerate(question["options"])}
            if option := options.get(self._sent.get(f"other_{number}", "")):
                self.added.append(Choices(**option["choices"]))
            elif question["typed"]:
                self._read(f"named_{number}", "", question["typed"])
        return len(self.added) > before

    def read_row(self, table: SheetTable, row: SheetRow) -> bool:
        """Read a row's edits and whether to skip it. Return whether anything has changed."""
        number = row["number"]
        label = table["label"]
        path = ("rows", f"{label}!" * bool(label) + str(number))
        changes = [self._read(f"row_{number}", row.get("choice", ""), path)]
        changes += (
            self._read(cell.name, cell.value, ("cells", cell.address), blank_removes=False)
            for cell in list_cells(table, row)
            if cell.address
        )
        return any(changes)
