"""Make the changes that docs/develop/input.md lists under "What an import asks about".

Each function takes a sample and a seeded source of chance, and yields changed copies of the
sample's workbook. The first row of each sheet is empty, so that a title needs no new row.
"""

from collections.abc import Iterator, Sequence
from random import Random

from tests.support.workbooks import Book
from tests.unit.reading_rule.trials import Change, Result, Sample

# Characters that no reader knows as a word, a numeral, a mark or a surname.
_CHARACTERS = "氪氙氡铯铷铪锗镓铟铊钪钇"
# Each is a heading, its value in the rows that count, and its value in the one that does not.
_ANSWER_COLUMNS = (("是否属实", "是", "否"), ("是否参加", "是", "否"), ("是否志愿者", "是", "否"))
_MARK_COLUMNS = (("签到", "√", "×"), ("核对", "√", "×"))
_NOTES = (
    "注：本表需加盖公章，表格不够可自行加页。",
    "说明：请用黑色签字笔填写，字迹要工整。",
    "感谢各位姐妹的辛勤付出",
)
_TITLES = ("凝聚巾帼力量建设美丽家园", "弘扬雷锋精神", "妇联工作资料汇编")
_PRAISE = ("党员", "表现积极", "热心肠，群众评价好")


def add_made_up_words(sample: Sample, chance: Random) -> Iterator[Change]:
    """Put a word that no reader knows into each cell, heading and sheet name that gives a result.

    A text gives a result if one is lost without it. Titles are left to ``add_title``.
    """
    book = sample.book
    for name, rows in book.items():
        if sample.read(_rename(book, name, "Sheet9")).results != sample.results:
            text = _insert_word(name, chance)
            yield Change("made-up word", text, _rename(book, name, text))
        for number in range(find_header(rows) or 0, len(rows)):
            for position, old in enumerate(rows[number]):
                emptied = _set_cell(book, name, number, position, "")
                if old and not sample.read(emptied).results >= sample.results:
                    text = _insert_word(old, chance)
                    yield Change(
                        "made-up word", text, _set_cell(book, name, number, position, text)
                    )


def void_sheet(sample: Sample, chance: Random) -> Iterator[Change]:
    """Call the last sheet void, so that only the other sheets count."""
    *others, name = sample.book
    text = name + chance.choice(("（作废）", "（已作废）"))
    right = sample.read({other: sample.book[other] for other in others}).results if others else ()
    yield Change("void sheet", text, _rename(sample.book, name, text), frozenset(right))


def add_figures(sample: Sample, chance: Random, headings: Sequence[str]) -> Iterator[Change]:
    heading = chance.choice(headings)
    for book, _ in _add_column(sample, heading, "58", "87"):
        yield Change("figures", "87", book)


def add_answers(sample: Sample, chance: Random) -> Iterator[Change]:
    column = chance.choice(_ANSWER_COLUMNS)
    for book, right in _add_column(sample, *column):
        yield Change("yes and no", column[0], book, right, is_about_row=True)


def add_marks(sample: Sample, chance: Random) -> Iterator[Change]:
    column = chance.choice(_MARK_COLUMNS)
    for book, right in _add_column(sample, *column):
        yield Change("marks", column[0], book, right, is_about_row=True)


def add_period(sample: Sample, chance: Random) -> Iterator[Change]:
    """Add a period below a table, which no row agrees with."""
    text = chance.choice(("统计期间：2017年6月8日至6月20日", "注：以上为2017年6月的记录。"))
    yield Change("period", text, add_line(sample.book, text))


def add_void_remark(sample: Sample, chance: Random, remarks: Sequence[str]) -> Iterator[Change]:
    """Write one of these remarks beside a row, which then does not count."""
    text = chance.choice(remarks)
    for book, right in _add_column(sample, "备注", "", text):
        yield Change("void remark", text, book, right, is_about_row=True)


def add_note(sample: Sample, chance: Random) -> Iterator[Change]:
    text = chance.choice(_NOTES)
    yield Change("note", text, add_line(sample.book, text))


def add_title(sample: Sample, chance: Random) -> Iterator[Change]:
    text = chance.choice(_TITLES)
    yield Change("title", text, _set_cell(sample.book, next(iter(sample.book)), 0, 0, text))


def add_praise(sample: Sample, chance: Random) -> Iterator[Change]:
    text = chance.choice(_PRAISE)
    for book, _ in _add_column(sample, "备注", "", text):
        yield Change("remark on a person", text, book)


def add_line(book: Book, text: str) -> Book:
    """Add a line at the end of the last sheet."""
    name = [*book][-1]
    return {**book, name: [*book[name], [text]]}


def _add_column(
    sample: Sample, heading: str, usual: str, odd: str
) -> Iterator[tuple[Book, frozenset[Result]]]:
    """Yield the workbook with a new last column, and the results of all but the ``odd`` row.

    The odd row is the last one that gives results. Nothing is yielded for a message, or for a table
    that has this heading.
    """
    name = [*sample.book][-1]
    rows = sample.book[name]
    header = find_header(rows)
    if header is None or heading in rows[header]:
        return
    results_without = {
        number: sample.read({**sample.book, name: _empty_row(rows, number)}).results
        for number in range(header + 1, len(rows))
        if _has_several_cells(rows[number])
    }
    records = [number for number, results in results_without.items() if results < sample.results]
    if not records:
        return
    width = max(map(len, rows))
    book = _set_cell(sample.book, name, header, width, heading)
    for number in records:
        book = _set_cell(book, name, number, width, odd if number == records[-1] else usual)
    yield book, results_without[records[-1]]


def find_header(rows: Sequence[Sequence[str]]) -> int | None:
    """Return the first row of several cells, passing over a form's entries: 填报单位：妇联."""
    wide = (number for number, row in enumerate(rows) if _has_several_cells(row))
    return next((number for number in wide if "：" not in rows[number][0]), None)


def _has_several_cells(row: Sequence[str]) -> bool:
    return sum(map(bool, row)) > 1


def _empty_row(rows: Sequence[Sequence[str]], number: int) -> list[Sequence[str]]:
    return [*rows[:number], [""], *rows[number + 1 :]]


def _insert_word(text: str, chance: Random) -> str:
    word = "".join(chance.sample(_CHARACTERS, 2))
    return chance.choice((f"{word}{text}", f"{text}{word}", f"{text}（{word}）"))


def _rename(book: Book, name: str, new_name: str) -> Book:
    return {(new_name if key == name else key): rows for key, rows in book.items()}


def _set_cell(book: Book, name: str, number: int, position: int, text: str) -> Book:
    rows = [list(row) for row in book[name]]
    rows[number] += [""] * (position + 1 - len(rows[number]))
    rows[number][position] = text
    return {**book, name: rows}
