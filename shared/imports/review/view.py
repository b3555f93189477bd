"""The view model of the review page, on which a user checks an uploaded file before importing it.

The page has a tab for each table, chips that filter its rows by status, and the rows themselves. A
side panel shows one card, and the bar has the import button. A link to another view of the same
review has a query string such as "table=0&page=1&show=wrong".

In a ``Position``, ``show`` is the row filter, ``edit`` the number of the row being edited, ``ask``
the index of the card, and ``each`` whether grouped questions are asked one by one. Rows refer to
cards by their ``subjects``. ``review.statuses`` has a text for each table, with a letter for each
line.
"""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from shared.ids import id_from
from shared.imports.captions import CAPTIONS
from shared.imports.columns import Column
from shared.imports.review.bar import Declaration, build_bar, count_listed_again, word_count
from shared.imports.review.cells import (
    RowView,
    advise_on_phone,
    find_pinned,
    list_cells,
    name_error,
    word_repeated,
    word_result,
)
from shared.imports.review.headings import Options, list_headings, list_meanings
from shared.imports.review.model import Caption, SheetRow
from shared.imports.review.panel import CardWriter, split_question
from shared.imports.review.position import Position
from shared.imports.review.repairs import Review
from shared.imports.review.statuses import WRONG, count_lines, status_of
from shared.pages.words import t

_MAX_LISTED_CARDS = 40


class Chip(NamedTuple):
    query: str
    label: str
    number: int
    is_on: bool


class CardLink(NamedTuple):
    query: str
    number: int
    title: str


def _shorten(choice: str) -> str:
    """Drop the advice that follows the question of an answer."""
    asked, arrow, answer = choice.partition(" → ")
    return split_question(asked)[0] + arrow + answer if arrow else choice


class ReviewView:
    """One page of a review: some rows of one table, and one of the open questions."""

    def __init__(
        self,
        review: Review,
        position: Position,
        declarations: Sequence[Declaration] = (),
        *,
        lists_people: bool = False,
    ) -> None:
        self._review = review
        self.position = position
        self.lists_people = lists_people
        self.overview = review.require_overview()
        self.table = self.overview["tables"][position.table]
        self.pinned = find_pinned(self.table)
        self.pages = review.count_pages(position.table, position.show)
        self.fields = {column.name: column for column in review.importer.columns}
        self.cards = review.cards(each=position.each)
        self.card = self.cards[position.ask] if self.cards else None
        self._writer = CardWriter(review.concerns, self.fields)
        self.question = self._writer.write(self.card) if self.card else None
        self._asked = set(self.card.subjects if self.card else ())
        self._card_indexes = {
            subject: index for index, card in enumerate(self.cards) for subject in card.subjects
        }
        rows = review.rows(position.table, position.page, position.show)
        self.rows = [*map(self._view_row, (*self._shown_head(), *rows))]
        self.settled = review.settled(row for row in rows if row["number"] == position.edit)
        proposed = {name: field for card in self.cards for name, field in card.meanings.items()}
        filters = self.overview.get("filters", {})
        self.headings = list_headings(self.table, rows, self.fields, proposed, filters)
        self.bar = build_bar(review.job, len(self.cards), declarations, lists_people=lists_people)

    def query(self, **changes: Any) -> str:
        """Return the query of a neighbouring position, in which no row or column is open."""
        return self.position._replace(**{"edit": 0, "column": "", **changes}).query

    @property
    def file_key(self) -> str:
        """An id that all previews of one upload share."""
        return id_from(self._review.job["file_name"], self._review.job["organisation_id"])

    @property
    def subtitle(self) -> str:
        job = self._review.job
        titles = (row["cells"] for row in self.table["head"] if row["result"] == "title")
        title = next((text for cells in titles for text in cells if text), "")
        total = job["total"] + job.get("skipped_by_choice", 0)
        # Say "12 people" only if nobody can be counted twice, and otherwise "12 rows".
        are_distinct = self.lists_people and not (job["repeated"] or count_listed_again(job))
        count = word_count(total, lists_people=are_distinct) if total else ""
        return " · ".join(filter(None, (job["file_name"], title[:60], count)))

    @property
    def empty_columns(self) -> Sequence[str]:
        """The names of a register's columns that the file does not fill."""
        return [*(self._review.job.get("summary") or {}).get("empty_columns", ())]

    @property
    def header_number(self) -> int:
        return self.table["head"][-1]["number"]

    @property
    def constants(self) -> list[Column]:
        """The fields that can be entered once for all rows."""
        used = {column["field"] for column in self.table["columns"]}
        return [
            item for item in self.fields.values() if item.same_for_all and item.name not in used
        ]

    def tabs(self) -> Iterator[tuple[str, str, bool, int]]:
        """Yield each table's link, label, whether it is shown, and its rows needing attention."""
        for index, table in enumerate(self.overview["tables"]):
            # While the file has open questions, an answer may still make an unreadable table
            # usable.
            is_undecided = self.overview["problem"] and self.cards and not table["is_skipped"]
            is_left_out = bool(table["problem"]) and not is_undecided
            label = table["title"] + t("（不导入）", " (not imported)") * is_left_out
            count = sum(count_lines(self._review.statuses[index], s) for s in ("asked", "wrong"))
            query = self.query(table=index, page=1, show="")
            yield f"?{query}", label, table is self.table, count

    def chips(self) -> list[Chip]:
        labels = {
            "": t("全部", "All"),
            "new": t("新增", "New"),
            "updated": t("补充资料", "Adds details"),
            "asked": t("待确认", "To confirm"),
            "wrong": t("需修改", "To correct"),
            "repeated": word_repeated(lists_people=self.lists_people),
            "left_out": t("不导入", "Left out"),
        }
        if sum(not table["problem"] for table in self.overview["tables"]) > 1:
            labels[""] = t("本表全部", "All in this table")
            labels["new"] = t("本表新增", "New in this table")
        statuses = self._review.statuses[self.position.table]
        return [
            Chip(self.query(page=1, show=show), label, count, show == self.position.show)
            for show, label in labels.items()
            if (count := count_lines(statuses, show))
        ]

    def errors_query(self) -> str:
        """Return the query that lists the rows to correct, in the first table that has some."""
        tables = (index for index, text in enumerate(self._review.statuses) if WRONG in text)
        return self.query(table=next(tables, self.position.table), page=1, show="wrong")

    def correction_query(self) -> str:
        """Return the query that opens the first row of a card about a remark or status, or ""."""
        if not (self.card and self.card.column):
            return ""
        concern = self._review.concerns.get(self.card.subjects[0])
        if not (concern and "first_row" in concern):
            return ""
        return self.query(
            table=concern["table"], page=concern["page"], show="", edit=concern["first_row"]
        )

    def link_card(self, index: int) -> CardLink:
        """Link a card. The first follows the last."""
        index %= len(self.cards)
        title = self._writer.write(self.cards[index]).title
        return CardLink(self.position.at_question(index).query, index + 1, title)

    def link_cards(self) -> list[CardLink]:
        """Link all cards, or of very many the first and the last, which are the most general."""
        indexes = [*range(len(self.cards))]
        if len(indexes) > _MAX_LISTED_CARDS:
            del indexes[_MAX_LISTED_CARDS // 2 : -_MAX_LISTED_CARDS // 2]
        return [*map(self.link_card, indexes)]

    def members_query(self) -> str:
        """Return the query that asks the questions of the shown group one by one."""
        cards = self._review.cards(each=True)
        index = next(at for at, card in enumerate(cards) if card.question["key"] in self._asked)
        return self.position._replace(each=True).at_question(index).query

    def choices(self) -> list[tuple[int, str]]:
        """List the choices with their indexes. Those that one answer made are listed once."""
        first: dict[str, int] = {}
        for index, choice in enumerate(self.overview["choices"]):
            first.setdefault(t(choice["zh"], choice["en"]), index)
        return [(index, _shorten(text)) for text, index in first.items()]

    def caption_menu(self, caption: Caption) -> tuple[str, Options]:
        """Return a caption's label, and the fields that it can state."""
        statable = (
            field
            for field in self.fields.values()
            if field.name in caption["fields"] or not (field.unit or field.secret or field.repeats)
        )
        options = [("", t("不使用", "Not used")), *list_meanings(statable)[1:]]
        return t(*CAPTIONS[caption["name"]]), options

    def _shown_head(self) -> list[SheetRow]:
        """Return the title and header lines while one is edited, or may have been misjudged."""
        head = self.table["head"]
        is_edited = any(row["number"] == self.position.edit for row in head)
        return head if is_edited or (self.table["problem"] and not self.cards) else []

    def _view_row(self, row: SheetRow) -> RowView:
        status = status_of(row)
        badge = word_result(row, status, lists_people=self.lists_people)
        if status == WRONG:
            badge = badge._replace(label=name_error(self.table, row, self.fields) or badge.label)
        indexes = (self._card_indexes.get(doubt["subject"]) for doubt in row.get("doubts", ()))
        index = min((index for index in indexes if index is not None), default=None)
        return RowView(
            row,
            status,
            list_cells(self.table, row, self._asked),
            badge,
            is_open=row["number"] == self.position.edit,
            question="" if index is None or status == WRONG else self.query(ask=index),
            advice=advise_on_phone(self.table, row) if self.lists_people else "",
        )
