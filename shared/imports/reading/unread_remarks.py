"""Ask about the remarks that may change their rows, and list all remarks for the review to show.

实为孙丽萍参加 (it was really 孙丽萍) has no word that ``void_values`` knows, yet it changes whose
hours the row holds. Remarks that give a service another person or day form one checklist, in which
she can leave out their rows. The answers are stored like those of ``facets``. Only a page asks.

A register stores its remarks, but a row counts whatever they say. So its cells that speak against
their rows, such as 因雨取消 (cancelled for rain), are asked about too.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.questions import Question, Tick, ask_with_ticks
from shared.imports.reading.facets import Tables, choice_for, label_value, value_of
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.remarks import heads_remarks
from shared.imports.reading.stakes import may_reassign_service
from shared.imports.reading.void_values import (
    ColumnJudge,
    Subject,
    Verdict,
    find_subject,
    judge_text,
)
from shared.imports.rows import Row

REMARKS_KEY = "remarks"
_MAX_LISTED = 100
_MIN_SENTENCE = 5  # characters; a name or a category is shorter


def ask_about_remarks(
    tables: Tables, columns: Sequence[Column], asked: Sequence[Question]
) -> Iterator[Question]:
    """Yield one question for the unanswered remarks that none of the ``asked`` ones has."""
    counted = Choices.combine(tick.on for question in asked for tick in question.ticks).counted
    answered = tables[0][0].choices.counted
    ticks: list[Tick] = []
    for name, rows_by_value in _collect_remarks(tables, columns).items():
        settled = {**answered.get(name, {}), **counted.get(name, {})}
        values = [value for value in rows_by_value if not choice_for(settled, value)]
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


def list_remarks(layouts: Sequence[Layout], columns: Sequence[Column]) -> list[str]:
    """Quote each distinct remark whole, after its heading: 备注：党员."""
    remarks = (
        f"{heading.label}：{text}"
        for layout in layouts
        for heading in _list_unused(layout, columns)
        if _holds_free_text(layout, heading)
        for text in filter(_says_something, dict.fromkeys(layout.texts(heading)))
    )
    return [*dict.fromkeys(map(mask_numbers, islice(remarks, _MAX_LISTED)))]


def _collect_remarks(tables: Tables, columns: Sequence[Column]) -> dict[str, dict[str, list[Row]]]:
    """Return the rows of each remark that may change them, by heading."""
    remarks: dict[str, dict[str, list[Row]]] = defaultdict(lambda: defaultdict(list))
    for layout, rows in tables:
        for heading, is_at_stake in _list_checks(layout, columns):
            if mask_ids(heading.name) == heading.name:
                texts = filter(_says_something, {row.cells[heading.name] for row in rows})
                asked = set(filter(is_at_stake, texts))
                for row in (row for row in rows if row.cells[heading.name] in asked):
                    remarks[heading.name][value_of(row.cells[heading.name])].append(row)
    return remarks


def _list_checks(
    layout: Layout, columns: Sequence[Column]
) -> Iterator[tuple[Heading, Callable[[str], bool]]]:
    """Yield the columns to search, each with the test for the cells that are asked about."""
    unused = _list_unused(layout, columns)
    is_service = find_subject(columns) is Subject.SERVICE
    for heading in layout.headings:
        if heading in unused:
            if is_service and _holds_free_text(layout, heading):
                yield heading, may_reassign_service
        elif layout.register_name:
            yield heading, _voids_row if heads_remarks(heading) else _says_not_done


def _list_unused(layout: Layout, columns: Sequence[Column]) -> list[Heading]:
    return layout.headings_of("", *(column.name for column in columns if column.is_remark))


def _says_not_done(text: str) -> bool:
    has_words = any(map(str.isalpha, text))
    return has_words and judge_text(text, Subject.SERVICE) >= Verdict.UNLIKELY


def _voids_row(remark: str) -> bool:
    return _says_not_done(remark) or judge_text(remark, Subject.THING) >= Verdict.UNLIKELY


def _says_something(text: str) -> bool:
    return has_text(text) and text != "无"


def _holds_free_text(layout: Layout, heading: Heading) -> bool:
    """Check for remarks by their heading, or else for sentences in only a few rows."""
    is_settled = heading.name in layout.needs_no_proposal | layout.headings_in_question
    if is_settled or is_serial_heading(heading.name):
        return False
    if (
        heads_remarks(heading)
        or ColumnJudge.for_heading(heading.name, Subject.SERVICE, ()).is_prose
    ):
        return True
    texts = [text for text in layout.texts(heading) if has_text(text)]
    is_occasional = 2 * len(texts) <= len(layout.data) or not heading.parts
    return is_occasional and any(sum(map(str.isalpha, text)) >= _MIN_SENTENCE for text in texts)
