"""Ask about the unused columns of figures, dates, answers or marks. Only a page asks.

Unlike prose, such a column is data, and leaving it out unseen loses a count or imports someone
marked 否 (no). All of them share one question. A column that may say whether its rows count, such
as 是否志愿者 (is she a volunteer?), gets a checkbox for each value instead.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.columns import Column, has_text
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_numbers
from shared.imports.questions import Option, Question, Tick, Words, ask_with_ticks
from shared.imports.reading.defaults import list_free
from shared.imports.reading.facets import choice_for, label_value, value_of
from shared.imports.reading.joining_dates import find_unfilled_field, is_date
from shared.imports.reading.proposals import MEANINGS_KEY
from shared.imports.reading.remarks import find_remarks, heads_remarks
from shared.imports.reading.void_values import Subject, is_other_matter, judge_text
from shared.parsing.marks import read_answer, read_attendance

_KEY = "unused columns"
_SAMPLE_SIZE = 200
_MAX_QUOTED = 20
# A figure with its unit, or a date: 85, 约80人, 1,200.5元, 2025-03-01, 3月5日. A phone is too long.
_FIGURE = re.compile(
    r"[约近共¥￥-]?\d{1,6}(?:,\d{3})*(?:\.\d+)?[余多]?(?:[^\W\d组号栋幢室楼队村社]{1,2}|%)?"
    r"|\d{1,4}[-/.年月]\d\d?(?:[-/.月]\d{0,2})?[日号]?(?: [\d:]+)?"
)
# Digits that count nothing: a code, a rank, a person's age, or a form's own time stamp.
_NO_COUNT = re.compile(
    "[号码]$|电话|手机|邮编|[排名][名次]$|组别|年龄|出生|^(?:提交|填[表报写]|录入|更新|所用)|答[题卷]"
    r"|\b(?:id|no|age)\b",
    re.I,
)
# A heading that may ask whether the row belongs in the list: 是否志愿者, 签到 (signed in).
_ABOUT_BELONGING = re.compile(
    "志愿者|[队成会]员|签[到退]|参[加与]|出[勤席]|到[场岗]|完成|开展|举办"
)


class _UnusedColumn(NamedTuple):
    layout: Layout
    heading: Heading
    texts: Sequence[str]
    """A sample of the filled cells."""
    answers: dict[str, bool]
    """The meaning of each value, if it is a column of answers or marks. A blank means no."""


def add_unused_columns(
    asked: Sequence[Question], layouts: Sequence[Layout], columns: Sequence[Column]
) -> list[Question]:
    """Return the ``asked`` proposals, extended to the columns that none of them is about.

    If readings are to be confirmed anyway, leaving the columns out is one more of them. Only if she
    declines that do they get a question of their own. Dates that the import could use always do,
    and no answer is suggested for them.
    """
    settled = _list_asked_headings([*asked, *(q for item in layouts for q in item.open_questions)])
    unused: dict[str, _UnusedColumn] = {}
    for layout in layouts:
        remarks = find_remarks(layout, columns)
        for heading in list_free(layout):
            is_prose = heading.name in remarks or heads_remarks(heading)
            is_settled = is_prose or heading.name in settled or heading.name in unused
            if not is_settled and (column := _read_column(layout, heading)):
                unused[heading.name] = column
    deciding = [column for column in unused.values() if _decides_on_rows(column)]
    questions = [*asked]
    if ticks := [tick for column in deciding for tick in _offer_values(column)]:
        questions.append(
            ask_with_ticks("marked rows", "这些行是否导入？", "Import these rows?", ticks)
        )
    others = [
        column
        for name, column in unused.items()
        if not _decides_on_rows(column) and name not in column.layout.choices.counted
    ]
    if not others:
        return questions
    if any(_find_date_field(column, columns) for column in others):
        return [*questions, _ask_what_they_are(others, columns)._replace(is_proposal=False)]
    if not (asked and asked[0].key == MEANINGS_KEY) or _KEY in layouts[0].answers:
        return [*questions, _ask_what_they_are(others, columns)]
    readings = asked[0]
    zh, en = _quote(others)
    is_needed = Choices(answers={_KEY: KEEP})
    tick = Tick(f"不需要导入{zh}", f"Not needed: {en}", _leave_out(others), is_needed)
    questions[0] = ask_with_ticks(MEANINGS_KEY, readings.zh, readings.en, [*readings.ticks, tick])
    return questions


def _list_asked_headings(questions: Sequence[Question]) -> set[str]:
    answers = [option.choices for question in questions for option in question.options]
    answers += (tick.on for question in questions for tick in question.ticks)
    return {name for choices in answers for name in (*choices.headings, *choices.counted)}


def _read_column(layout: Layout, heading: Heading) -> _UnusedColumn | None:
    """Describe a column if most of its cells are figures, or answers that are not all yes."""
    if _NO_COUNT.search(heading.name):
        return None
    texts = list(islice(filter(has_text, map(heading.text_in, layout.data)), _SAMPLE_SIZE))
    if 2 * sum(_read_mark(text) is not None for text in texts) > len(texts):
        marks = {value_of(text): _read_mark(text) for text in dict.fromkeys(layout.texts(heading))}
        answers = {value: bool(mark) for value, mark in marks.items()}
        says_nothing = all(answers.values()) and not _is_negative(heading)
        if says_nothing or is_other_matter(heading.name):
            return None
        return _UnusedColumn(layout, heading, texts, answers)
    has_figures = 2 * sum(bool(_FIGURE.fullmatch(text)) for text in texts) > len(texts)
    return _UnusedColumn(layout, heading, texts, {}) if has_figures else None


def _read_mark(text: str) -> bool | None:
    """Return True for a plain yes, False for a no or a doubtful mark, and None for other text."""
    if text.isdecimal():
        return None
    for reading in (read_answer(text), read_attendance(text)):
        if reading.candidates and not reading.unused:
            return all(reading.candidates)
    return None


def _is_negative(heading: Heading) -> bool:
    """Check for a heading under which yes speaks against a row: 是否请假 (on leave?)."""
    return bool(judge_text(heading.name.removeprefix("是否"), Subject.SERVICE))


def _decides_on_rows(column: _UnusedColumn) -> bool:
    heading = column.heading
    return bool(column.answers and (_ABOUT_BELONGING.search(heading.name) or _is_negative(heading)))


def _offer_values(column: _UnusedColumn) -> Iterator[Tick]:
    """Yield a checkbox for each unanswered value, if one of them speaks against its rows."""
    name = column.heading.name
    chosen = column.layout.choices.counted.get(name, {})
    is_negative = _is_negative(column.heading)
    for value, is_yes in column.answers.items():
        if is_yes == is_negative and not choice_for(chosen, value):
            zh, en = label_value(value)
            on, off = (Choices(counted={name: {value: use}}) for use in (KEEP, SKIP))
            yield Tick(f"“{name}”：{zh}", f"“{name}”: {en}", on, off, is_open=True)


def _leave_out(unused: Sequence[_UnusedColumn]) -> Choices:
    return Choices({column.heading.name: "" for column in unused})


def _quote(unused: Sequence[_UnusedColumn]) -> Words:
    examples = [
        (column.heading.label, mask_numbers(column.texts[0])[:_MAX_QUOTED]) for column in unused
    ]
    zh = "、".join(f"“{label}”（如 {text}）" for label, text in examples)
    en = ", ".join(f"“{label}” (such as {text})" for label, text in examples)
    return zh, en


def _ask_what_they_are(unused: Sequence[_UnusedColumn], columns: Sequence[Column]) -> Question:
    zh, en = _quote(unused)
    leave_out = Option("不需要导入", "Not needed", _leave_out(unused))
    return Question(
        _KEY,
        f"{zh}没有导入，是否需要？如需要，请在该列上方的下拉框里选择其内容。",
        f"Is anything needed from {en}? To import a column, use its drop-down.",
        [leave_out, *(option for column in unused for option in _list_uses(column, columns))],
        is_proposal=True,
    )


def _find_date_field(unused: _UnusedColumn, columns: Sequence[Column]) -> Column | None:
    """Return the field for the registration date, if the column's dates could fill it."""
    column = find_unfilled_field(unused.layout, columns)
    return column if column and any(is_date(text, column) for text in unused.texts) else None


def _list_uses(unused: _UnusedColumn, columns: Sequence[Column]) -> Iterator[Option]:
    """Offer to leave out the rows that say no, or to read dates or amounts as an unfilled field."""
    name = unused.heading.name
    if unused.answers:
        uses = {value: KEEP if is_yes else SKIP for value, is_yes in unused.answers.items()}
        zh = f"只导入“{name}”为是或打勾的行"
        en = f"Import only the rows with a yes or a tick under “{name}”"
        yield Option(zh, en, Choices(counted={name: uses}))
        return
    date_field = _find_date_field(unused, columns)
    for column in columns:
        is_missing = column.unit and column.listed and not unused.layout.headings_of(column.name)
        if column is date_field or (is_missing and column.unit in name + unused.texts[0]):
            zh = f"“{name}”是{column.zh}"
            yield Option(zh, f"“{name}” is “{column.en}”", Choices({name: column.name}))
