"""Show the uploader every remark that no other question quotes, whatever its words.

实为孙丽萍参加 (it was really 孙丽萍) has no word that ``void_values`` knows, yet it changes whose
hours the row holds. All such remarks of a column form one checklist, in which she can leave out
their rows. The answers are stored and remembered like those of ``facets``. Only a page asks.

A register stores its remarks, but a row counts whatever they say. So one of its columns is listed
whole, and of the others only the cells that speak against their rows, such as 因雨取消.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence

from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids
from shared.imports.questions import Question, Tick, ask_with_ticks
from shared.imports.reading.facets import Tables, choice_for, label_value, value_of
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.remarks import heads_remarks
from shared.imports.reading.void_values import (
    ColumnJudge,
    Subject,
    Verdict,
    find_subject,
    judge_text,
)
from shared.imports.rows import Row
from shared.parsing.personal_numbers import has_personal_number

REMARKS_KEY = "remarks"
_MAX_LISTED = 100
_MIN_SENTENCE = 5  # characters; a name or a category is shorter
# A heading for an account of what happened: 走访情况 (how the visit went), 处理结果 (outcome).
_ACCOUNT = re.compile("情况|结果|说明|记录|反馈|小结")


def ask_about_remarks(
    tables: Tables, columns: Sequence[Column], asked: Sequence[Question]
) -> Iterator[Question]:
    """Yield one question for the unanswered remarks that none of the ``asked`` ones has."""
    counted = Choices.combine(tick.on for question in asked for tick in question.ticks).counted
    answered = tables[0][0].choices.counted
    ticks: list[Tick] = []
    for name, rows_by_value in _collect_remarks(tables, columns, {*counted, *answered}).items():
        settled = {**answered.get(name, {}), **counted.get(name, {})}
        values = [value for value in rows_by_value if not choice_for(settled, value)]
        values.sort(key=_speaks_against_row, reverse=True)
        for value in values[:_MAX_LISTED]:
            who_zh, who_en = name_some(rows_by_value[value], lambda row: name_row(row, columns))
            zh, en = label_value(value)
            wording = f"{who_zh}的{name}是“{zh}”", f"{who_en}: “{en}” under {name}"
            ticks.append(Tick(*wording, *_keep_or_skip(name, [value])))
        if rest := values[_MAX_LISTED:]:
            zh = f"{name}的另外 {len(rest)} 种内容，请在表格中查看"
            en = f"{len(rest)} more under {name}: read them in the sheet"
            ticks.append(Tick(zh, en, *_keep_or_skip(name, rest)))
    if ticks:
        zh = "这些行写有备注，是否按表中所写导入？"
        yield ask_with_ticks(REMARKS_KEY, zh, "Import these rows despite their remarks?", ticks)


def _keep_or_skip(name: str, values: Sequence[str]) -> tuple[Choices, Choices]:
    keep, skip = (Choices(counted={name: dict.fromkeys(values, use)}) for use in (KEEP, SKIP))
    return keep, skip


def _collect_remarks(
    tables: Tables, columns: Sequence[Column], filtering: Collection[str]
) -> dict[str, dict[str, list[Row]]]:
    """Return the rows of each remark, by heading. The ``filtering`` columns decide on rows."""
    subject = find_subject(columns)
    note_fields = [column.name for column in columns if column.is_remark]
    remarks: dict[str, dict[str, list[Row]]] = defaultdict(lambda: defaultdict(list))
    for layout, rows in tables:
        unused = layout.headings_of("", *note_fields)
        stored = [
            h for h in layout.headings if h not in unused and layout.asks_about_stored_remarks
        ]
        whole = [h for h in unused if _holds_free_text(layout, h, subject, filtering)]
        whole += _find_stored_remarks(layout, stored)
        for heading in layout.headings:
            if heading in (*whole, *stored) and mask_ids(heading.name) == heading.name:
                texts = set(filter(_says_something, (row.cells[heading.name] for row in rows)))
                asked = texts if heading in whole else set(filter(_speaks_against_row, texts))
                for row in (row for row in rows if row.cells[heading.name] in asked):
                    remarks[heading.name][value_of(row.cells[heading.name])].append(row)
    return remarks


def _find_stored_remarks(layout: Layout, stored: Sequence[Heading]) -> list[Heading]:
    """Return the filled columns of plain remarks, or else the last account of what happened."""
    filled = [heading for heading in stored if any(map(_says_something, layout.texts(heading)))]
    accounts = [heading for heading in filled if _ACCOUNT.search(heading.name)]
    return [*filter(heads_remarks, filled)] or accounts[-1:]


def _speaks_against_row(text: str) -> bool:
    has_words = any(map(str.isalpha, text))
    return has_words and judge_text(text, Subject.SERVICE) >= Verdict.UNLIKELY


def _says_something(text: str) -> bool:
    return has_text(text) and text != "无"


def _holds_free_text(
    layout: Layout, heading: Heading, subject: Subject, filtering: Collection[str]
) -> bool:
    """Check for remarks by their heading, or else for sentences that may be about their rows.

    Such sentences stand in only a few rows, or in a column that another question is about, or have
    a phone or ID number where most cells have none.
    """
    if heading.name in layout.needs_no_proposal | layout.headings_in_question or is_serial_heading(
        heading.name
    ):
        return False
    judge = ColumnJudge.for_heading(heading.name, subject, ())
    is_prose = judge.is_prose and not judge.is_status
    if heads_remarks(heading) or (is_prose and subject is Subject.SERVICE):
        return True
    texts = [text for text in layout.texts(heading) if has_text(text)]
    if not any(sum(map(str.isalpha, text)) >= _MIN_SENTENCE for text in texts):
        return False
    is_occasional = subject is not Subject.MEMBER and 2 * len(texts) <= len(layout.data)
    if is_prose or is_occasional or not heading.parts or heading.name in filtering:
        return True
    with_numbers = sum(map(has_personal_number, texts))
    return 0 < 2 * with_numbers <= len(layout.data)
