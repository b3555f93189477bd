"""Ask about the rows that a note names, or that a section title sets apart.

Under the note 注：王芳已退出 (王芳 has left), the review asks whether to import 王芳's row. Text
that is about a whole table is left to unused_text.py.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from shared.imports.captions import SECTION_TITLE
from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import Column
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_numbers
from shared.imports.questions import Tick
from shared.imports.reading.lines import BY_CHOICE, list_note_lines
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.person_headings import ANOTHERS
from shared.imports.reading.stakes import may_reassign_service, states_quantity
from shared.imports.reading.statements import read_caption
from shared.imports.reading.void_values import Subject, Verdict, find_subject, judge_text
from shared.imports.rows import Row
from shared.spreadsheets import Line

# The end of a signature or its date, which mentions no row: 填表人：王芳, 日期：2026-03-01.
_SIGNED = re.compile(r"(?:[人字名]|日期|时间)[:：]\s*[\w./-]+")
_MAX_NOTES = 50
_MAX_MENTIONED = 40


def offer_mentioned_rows(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column]
) -> Iterator[Tick]:
    """Ask about the rows that an unread section title or a note may speak against."""
    rows_by_quote: dict[str, list[Row]] = defaultdict(list)
    for title in _find_title_of_others(layout):
        rows_by_quote[f"“{title}”"] += rows
    if titles := _find_doubtful_sections(layout, columns):
        for row in rows:
            for title in titles.intersection(row.section.split(" / ")):
                rows_by_quote[f"“{title}”"].append(row)
    for quote, row in _find_rows_in_notes(layout, rows, columns):
        rows_by_quote[quote].append(row)
    for quote, quoted_rows in rows_by_quote.items():
        yield from offer_rows(layout, quote, quoted_rows, columns)


def find_questioned_texts(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column]
) -> set[str]:
    """Return the texts that ``offer_mentioned_rows`` quotes, whether answered yet or not."""
    quotes = {quote for quote, _ in _find_rows_in_notes(layout, rows, columns)}
    # Leaving its rows out must not turn a text about them into one about the whole table.
    left_out = [line for line in layout.below if layout.skipped.get(line.number) == BY_CHOICE]
    if left_out:
        for heading, searched in _list_searched_texts(layout, columns):
            quotes.update(_find_mentions(set(map(heading.text_in, left_out)), searched).values())
    texts = (*layout.titles, *_list_lone_notes(layout))
    notes = {text for text in texts if any(f"“{mask_numbers(text)}”" in quote for quote in quotes)}
    notes |= _find_emptied_sections(layout, left_out)
    return notes | _find_doubtful_sections(layout, columns) | _find_title_of_others(layout)


def _find_emptied_sections(layout: Layout, left_out: Sequence[Line]) -> set[str]:
    """Return the last section titles, which look like notes once their rows are left out."""
    if not (left_out and layout.data):
        return set()
    numbers = range(layout.data[-1].number + 1, left_out[-1].number)
    lines = (line for line in list_note_lines(layout) if line.number in numbers)
    return {"".join(line.cells) for line in lines}


def _find_title_of_others(layout: Layout) -> set[str]:
    """Return the title of a table that stands beside another and may list the relatives: 家属."""
    is_beside_another_table = layout.label != layout.sheet
    if not (is_beside_another_table and layout.above):
        return set()
    title = layout.headings[0].text_in(layout.above[-1])
    return {title} if ANOTHERS.search(title) else set()


def _find_doubtful_sections(layout: Layout, columns: Sequence[Column]) -> set[str]:
    """Return the section titles that give no field a value, and that set their rows apart."""
    titles = {*layout.sections.values()}
    for column in columns:
        if column.name in layout.section_fields:
            is_chosen = layout.choices.headings.get(SECTION_TITLE) == column.name
            titles = {text for text in titles if not read_caption(column, text, is_chosen)}
    subject = find_subject(columns)
    return {text for text in titles if _sets_apart(text, subject)}


def _find_rows_in_notes(
    layout: Layout, rows: Sequence[Row], columns: Sequence[Column]
) -> Iterator[tuple[str, Row]]:
    """Yield (quote, row) where a note mentions a row's name or date, as in 注：王芳已退出."""
    for heading, texts in _list_searched_texts(layout, columns):
        quotes = _find_mentions({row.cells[heading.name] for row in rows}, texts)
        for row in rows:
            if row.cells[heading.name] in quotes:
                yield quotes[row.cells[heading.name]], row


def _list_searched_texts(
    layout: Layout, columns: Sequence[Column]
) -> Iterator[tuple[Heading, list[str]]]:
    """Yield the headings of names and of dates, each with the texts that may mention its cells."""
    notes = _list_lone_notes(layout)
    about_people = [text for text in (*layout.titles, *notes) if _may_matter(text, columns)]
    for field, texts in (("name", about_people), ("date", notes)):
        if texts and (headings := layout.headings_of(field)):
            yield headings[0], texts


def _list_lone_notes(layout: Layout) -> list[str]:
    """List the last visible lines of one cell that are neither records nor section titles."""
    lines = (line for line in layout.below if line.number in layout.skipped and not line.hidden)
    texts = ["".join(line.cells) for line in lines if sum(map(bool, line.cells)) == 1]
    section_titles = {*layout.sections.values()}
    return [text for text in texts if text not in section_titles][-_MAX_NOTES:]


def _sets_apart(title: str, subject: Subject) -> bool:
    """Tell 二、已退出人员 or 三、家属 from 一、助老组, whose rows count like any other.

    A title with any other unknown word, such as 候补 (reserves), is left to unused_text.py.
    """
    is_about_others = ANOTHERS.search(title) and not re.search("[组队]长|干部|领导|负责人", title)
    return bool(judge_text(title, subject) or is_about_others or "儿童" in title)


def _may_matter(note: str, columns: Sequence[Column]) -> bool:
    """Check whether a note that names someone could change her row. 领队：王兰 cannot."""
    subject = find_subject(columns)
    label = re.split("[:：]", note)[0]
    posts = (column for column in columns if column.name == "post")
    if judge_text(note, subject) or any(read_caption(column, label, False) for column in posts):
        return True
    if subject is Subject.SERVICE:
        return states_quantity(note) or may_reassign_service(note)
    return mask_numbers(note) != note  # it has a long number, perhaps the person's new phone


def _find_mentions(cells: set[str], texts: Sequence[str]) -> dict[str, str]:
    """Quote for each cell the first line that contains it, in one pass over the lines."""
    found: dict[str, str] = {}
    lengths = {len(cell) for cell in cells if 1 < len(cell) <= _MAX_MENTIONED}
    for line in _SIGNED.sub("", "\n".join(texts)).splitlines():
        parts = (line[at : at + length] for length in lengths for at in range(len(line) - 1))
        quoted = mask_numbers(line)[:200]
        for cell in cells.intersection(parts):
            found.setdefault(cell, f"{cell} · “{quoted}”")
    return found


def offer_rows(
    layout: Layout, text: str, rows: Sequence[Row], columns: Sequence[Column]
) -> Iterator[Tick]:
    """Ask whether to import the rows that ``text`` speaks against. Declining skips them.

    The guess is to keep them, unless the text suggests that they do not count, as 已退出 (has left)
    does in a list of members.
    """
    if (key := f"note {digest(layout.key, text)}") not in layout.answers:
        skips = {row.reference: SKIP for row in rows}
        quoted = mask_numbers(text)[:200]
        who_zh, who_en = name_some(rows, lambda row: name_row(row, columns))
        quoted = quoted.removeprefix(f"{who_zh} · ")
        is_likely = judge_text(text, find_subject(columns)) <= Verdict.UNCLEAR
        on = Choices(answers={key: KEEP})
        off = Choices(rows=skips)
        yield Tick(f"{who_zh}：{quoted}", f"{who_en}: {quoted}", on, off, is_likely, is_open=True)
