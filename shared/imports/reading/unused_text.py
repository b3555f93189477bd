"""Find the text around a table that reading did not use, and have the uploader settle it.

A text is asked about only if it could change the result. That holds for unknown words in the name
of a section, or of one sheet among several: 原表（旧） (former table) must not be imported unseen.
It also holds for any text that voids rows, converts amounts or has a date that was not applied.
The uploader is asked whether to import the rows, and the answer is remembered for the same text
in later files.

Other text, such as a filing instruction or a slogan, is shown and blocks nothing.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from shared.imports.captions import CAPTIONS, SECTION_TITLE, SHEET_NAME, TITLE
from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import Column, has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.imports.place_names import name_key
from shared.imports.questions import Tick, Words
from shared.imports.reading.colours import NAMES_COLOUR, list_coloured_rows
from shared.imports.reading.defaults import list_free
from shared.imports.reading.facets import Tables
from shared.imports.reading.lines import list_note_lines
from shared.imports.reading.notes import find_questioned_texts
from shared.imports.reading.ordinary_words import DATE, find_unknown_words
from shared.imports.reading.person_headings import says_anothers
from shared.imports.reading.proposals import offer_column
from shared.imports.reading.stakes import mentions_period, speaks_against_rows, split_clauses
from shared.imports.reading.void_values import Subject, find_subject, judge_text
from shared.imports.rows import Row
from shared.parsing.days_in_text import DAYS_IN_TEXT
from shared.parsing.partial_dates import split_when
from shared.parsing.weekdays import WEEKDAY, WEEKDAYS_IN_TEXT
from shared.refusal import Invalid

KEY_PREFIX = "unused text "
"""The start of an answer's key in the ``confirmed`` of a mapping. Its value is KEEP or SKIP."""
_NOTE = "(note)"
_FLOATING = "(floating)"
_KIND_LABELS = CAPTIONS | {
    _NOTE: ("备注", "Note"),
    _FLOATING: ("文本框或页眉页脚", "Text box or page margin"),
}
_MAX_REPORTED = 80
_MAX_READ = 500
_MAX_LISTED = 100
# A unit or a factor for all amounts: 以半天为单位, 按双倍计, but not the 30分钟 of a rounding rule.
_CONVERSION = re.compile(
    r"为单位|(?<![\d十半])(?:分钟|[学课]时|[千万]元)|单位[:：]\s*(?:小时|元|半?天|次)|倍|减半|折[算半合]"
    r"|(?<!\d )\bminutes\b",
    re.I,
)
_DAYS = re.compile(f"{DAYS_IN_TEXT}|{WEEKDAYS_IN_TEXT}")
_WEEKDAY_OF_DATE = re.compile(rf"(?<=\d[日号]) ?[(（]?{WEEKDAY}[)）]?(?![休除不])")
# The subject of a unit, which may be part of a heading: 金额单位：万元 over 贷款金额.
_UNIT_SUBJECT = re.compile(r"(\w{2,8})单位[:：]")
_BRACKETED = re.compile("[(（]([^()（）]*)")
# A form's entry for a person, a place or an office: 填表人：王芳, 活动地点：河边, 填报单位：妇联.
_FORM_ENTRY = re.compile(
    r"[^\s:：，；。]{0,5}(?:[人员席导]|[队组]长|地[点址]|电话|签[字名]|(?:[填申上]报|主办|[制填]表)单位)"
    r"(?:[(（]\w+[)）])?[:：]\s*[^\s，；。(（]*"
)
_LIST_NAME = re.compile("[表册]|名单|台[账帐]")
_MARKS = re.compile("图例|标[注记出]|记号")  # a legend, marked, a mark


class UnusedText(NamedTuple):
    """A text with the ``words`` that nothing used. ``kind`` is a caption's name or a note's."""

    kind: str
    text: str
    words: tuple[str, ...]
    is_governing: bool
    rows: Sequence[Row] = ()
    """The rows under a section title. Any other kind of text governs its whole table."""
    is_legend: bool = False
    """True for a note about colours, which the question about the coloured rows quotes."""
    is_likely_harmless: bool = False
    """True if importing the rows as they stand is the usual answer."""

    @property
    def key(self) -> str:
        return _key_of(self.kind, self.text)

    @property
    def may_explain_colours(self) -> bool:
        """Whether it is a note about the rows, or one that speaks of marks without naming them."""
        is_name = self.kind in (SHEET_NAME, SECTION_TITLE) or (
            self.kind == TITLE and _is_list_name(self.text)
        )
        return not is_name and (self.is_governing or bool(_MARKS.search(self.text)))

    def describe(self, max_length: int = _MAX_READ) -> Words:
        kind_zh, kind_en = _KIND_LABELS[self.kind]
        text = _quote(self.text, max_length)
        return f"{kind_zh}“{text}”未能识别", f"{kind_en} “{text}” was not understood"


def find_unused_text(
    tables: Tables, columns: Sequence[Column], places: KnownPlaces | None
) -> list[UnusedText]:
    """List the texts of a file that have unused words, in the order of its tables.

    The names of the selected organisation and of those below it are never unused.
    """
    own_names = places.list_everyday_names() if places else set()
    has_several_sheets = len({layout.sheet_name for layout, _ in tables}) > 1
    return [
        text
        for layout, rows in tables
        for text in _find_in_table(layout, rows, columns, own_names, has_several_sheets)
    ]


def is_declined(layout: Layout) -> bool:
    """Check whether the uploader left out the tables under one of this table's texts."""
    choices = layout.choices
    if SKIP not in choices.confirmed.values() or choices.sheets.get(layout.key) == KEEP:
        return False
    return any(choices.confirmed.get(key) == SKIP for key in list_texts_by_key(layout))


def list_texts_by_key(layout: Layout) -> dict[str, str]:
    """Return the texts around a table, each under the key of the answer about it."""
    return {_key_of(kind, text): text for kind, text in _list_texts(layout)}


def ask_about_unused_text(unused: Sequence[UnusedText], choices: Choices) -> Iterator[Tick]:
    """Yield one checkbox for all the unsettled texts that have the same unused words."""
    by_words: dict[tuple[bool, tuple[str, ...]], list[UnusedText]] = defaultdict(list)
    for text in unused:
        if text.is_governing and not text.is_legend and text.key not in choices.confirmed:
            by_words[text.kind == SECTION_TITLE, text.words or (text.text,)].append(text)
    for texts in by_words.values():
        first = texts[0]
        keys = [text.key for text in texts]
        keep = Choices(confirmed=dict.fromkeys(keys, KEEP))
        leave_out = Choices(confirmed=dict.fromkeys(keys, SKIP))
        if first.kind == SECTION_TITLE:
            leave_out = Choices(rows={row.reference: SKIP for text in texts for row in text.rows})
        zh, en = first.describe()
        is_open = not first.is_likely_harmless
        part_zh, part_en = (
            ("这一部分", "section") if first.kind == SECTION_TITLE else ("该表", "table")
        )
        if is_open:
            zh += f"。导入则{part_zh}各行均按表中所写导入，不导入则全部跳过"
            en += f". All rows of its {part_en} are either imported as they stand or left out"
        else:
            zh = f"{zh}，各行仍按表中所写导入（否则整张表不导入）"
            en = f"{en}. Import the table's rows as they stand (otherwise all are left out)"
        yield Tick(zh, en, keep, leave_out, is_open=is_open)


def offer_qualified_columns(layout: Layout, columns: Sequence[Column]) -> Iterator[Tick]:
    """Offer an unused column whose heading is a field's but for unknown words: 特长（自填）."""
    provided = {*layout.fields.values(), *layout.stated, *layout.choices.constants}
    missing = [c for c in columns if c.listed and c.name not in provided | layout.needs_no_proposal]
    for heading in list_free(layout):
        line = layout.sample(heading)
        if line is None or says_anothers(layout, heading):
            continue
        text = heading.text_in(line)
        for column in missing:
            if _is_qualified(heading, column) and _can_parse(column, text):
                yield offer_column(layout, heading, column, text)._replace(is_on=False)
                break


def report_unused_text(unused: Sequence[UnusedText]) -> list[dict[str, str]]:
    """Word each governing text once, and all the others together in a last line."""
    governing = (text.describe(_MAX_REPORTED) for text in unused if text.is_governing)
    lines = [*dict.fromkeys(governing)][:_MAX_LISTED]
    others = [*dict.fromkeys(_quote(t.text, _MAX_REPORTED) for t in unused if not t.is_governing)]
    if listed := " · ".join(others[:_MAX_LISTED]):
        lines.append((f"与各行无关的文字：{listed}", f"Text that is about no row: {listed}"))
    return [{"zh": zh, "en": en} for zh, en in lines]


def list_prose(unused: Sequence[UnusedText]) -> list[str]:
    """Quote whole the texts that no question is about."""
    return [*dict.fromkeys(_quote(t.text) for t in unused if not t.is_governing)][:_MAX_LISTED]


def _find_in_table(
    layout: Layout,
    rows: Sequence[Row],
    columns: Sequence[Column],
    own_names: set[str],
    has_several_sheets: bool,
) -> Iterator[UnusedText]:
    used = _list_used_words(layout, columns)
    questioned = find_questioned_texts(layout, rows, columns)
    for kind, text in _list_texts(layout):
        if text in questioned:
            continue
        entries_removed = _FORM_ENTRY.sub(" ", text[:_MAX_READ])
        own_part = _WEEKDAY_OF_DATE.sub(" ", entries_removed.replace(layout.register_name, ""))
        key = name_key(own_part)
        known = used | {name for name in own_names if name in key}
        subjects = _UNIT_SUBJECT.findall(own_part)
        known.update(word for word in subjects if any(word in name for name in layout.units))
        words = tuple(find_unknown_words(own_part, known))
        has_period = _has_unapplied_period(kind, own_part, layout, columns, known)
        if not (words or has_period or entries_removed != text):
            continue
        names_colour = NAMES_COLOUR.search(own_part)
        may_be_legend = names_colour and kind != SHEET_NAME
        is_legend = bool(may_be_legend and list_coloured_rows(layout, is_colour_named=True))
        selects_rows = kind == SECTION_TITLE or (kind == SHEET_NAME and has_several_sheets)
        is_doubtful = bool(words) and bool(
            selects_rows or names_colour or _may_change_rows(kind, own_part, layout, columns, known)
        )
        is_governing = is_doubtful or has_period or _qualifies_value(kind, own_part, layout, known)
        governed = _list_section_rows(rows, text) if kind == SECTION_TITLE else ()
        if governed or kind != SECTION_TITLE:
            yield UnusedText(kind, text, words, is_governing, governed, is_legend, not is_doubtful)


def _may_change_rows(
    kind: str, text: str, layout: Layout, columns: Sequence[Column], known: set[str]
) -> bool:
    """Check for a text that voids rows or converts their amounts."""
    subject = find_subject(columns)
    is_name = kind == SHEET_NAME or (kind == TITLE and _is_list_name(text))
    if judge_text(text, subject) if is_name else speaks_against_rows(text, subject):
        return True
    has_amounts = any(column.unit and layout.headings_of(column.name) for column in columns)
    conversions = filter(_CONVERSION.search, split_clauses(text))
    return (has_amounts or subject is Subject.SERVICE) and any(
        find_unknown_words(clause, known) for clause in conversions
    )


def _qualifies_value(kind: str, text: str, layout: Layout, known: set[str]) -> bool:
    """Check for unknown words beside a value that the text gives: 2019年（上）.

    The rest of a title is the list's name, so only the brackets of a title or a note count.
    """
    gives_unit = any(unit in text for unit in layout.units.values() if unit)
    gives_value = any(item.caption == kind for items in layout.stated.values() for item in items)
    if kind == _NOTE:  # a rounding rule only mentions the unit, while 以分钟为单位 gives it
        gives_unit = gives_unit and bool(_CONVERSION.search(text))
    if not (gives_value or gives_unit):
        return False
    parts = [text] if kind == SHEET_NAME else _BRACKETED.findall(text)
    return any(find_unknown_words(part, known) for part in parts)


def _has_unapplied_period(
    kind: str, text: str, layout: Layout, columns: Sequence[Column], known: set[str]
) -> bool:
    """Check for a date, period or weekday that gives no field its value and dates no signature."""
    stated = {item.text for items in layout.stated.values() for item in items}
    counts_years = kind == _NOTE and any(column.name == "year" for column in columns)
    for clause in split_clauses(text):
        if not mentions_period(clause, counts_years=counts_years):
            continue
        if find_subject(columns) is Subject.MEMBER and not DATE.search(clause):
            continue  # a weekday changes nobody's membership
        is_applied = any(c.stated_in and c.stated_in(clause) in stated for c in columns)
        if kind in (_NOTE, _FLOATING):
            is_bare_date = not any(map(str.isalpha, DATE.sub("", clause)))
            if not (is_bare_date or (is_applied and not find_unknown_words(clause, known))):
                return True
        elif kind == TITLE and not (is_applied or _is_list_name(clause)):
            # Above rows with their own dates, 统计时段：1月至6月 only sums them up.
            is_summary = layout.headings_of("date") and re.search("[:：]", clause)
            is_settled = is_summary or _covers_all_rows(clause, layout)
            if not is_settled and find_unknown_words(clause, known):
                return True
    return False


def _covers_all_rows(text: str, layout: Layout) -> bool:
    """Check that the rows' own dates all lie in the months of a title such as 2027年一季度安排."""
    period, rest = split_when(text)
    headings = layout.headings_of("date")
    if not (headings and period.year) or _DAYS.search(text) or mentions_period(rest):
        return False
    dates = (split_when(cell)[0] for cell in set(layout.texts(headings[0])) if has_text(cell))
    return all(when.year in (0, period.year) and when.month in period.span for when in dates)


def _is_list_name(text: str) -> bool:
    return bool(_LIST_NAME.search(text)) and not re.match(r"\s*(?:备?注|(?:填[表写报])?说明)", text)


def _list_texts(layout: Layout) -> Iterator[tuple[str, str]]:
    """Yield the kind of each text around a table, and the text."""
    yield SHEET_NAME, layout.sheet_name
    yield from ((TITLE, text) for text in layout.titles)
    yield from ((_FLOATING, text) for text in layout.floating_texts)
    for text in [*dict.fromkeys(layout.sections.values())][:_MAX_LISTED]:
        yield SECTION_TITLE, text
    yield from ((_NOTE, text) for text in _list_notes(layout))


def _list_notes(layout: Layout) -> list[str]:
    notes = (" ".join(filter(has_text, line.cells)) for line in list_note_lines(layout))
    return [*dict.fromkeys(notes)][-_MAX_LISTED:]


def _list_section_rows(rows: Sequence[Row], title: str) -> list[Row]:
    sections = {section for section in {row.section for row in rows} if _is_under(section, title)}
    return [row for row in rows if row.section in sections]


def _is_under(section: str, title: str) -> bool:
    """Check a row's section, which joins nested titles with " / " and may lack their numbers."""
    return any(part and title.endswith(part) for part in section.split(" / "))


def _list_used_words(layout: Layout, columns: Sequence[Column]) -> set[str]:
    """Return the words that the table itself has, and the values taken from the text around it."""
    words = {part for heading in layout.headings for part in heading.parts}
    words.update(layout.data[0].cells if layout.data else ())
    words.update(layout.units.values(), layout.choices.constants.values())
    words.update(item.text for statements in layout.stated.values() for item in statements)
    words.update(value for tick in layout.offers for value in tick.on.answers.values())
    for column in columns:
        if column.name in layout.stated or column.name in layout.section_fields:
            words.update(*column.choices.values(), *column.suggestions)
    return {word for word in words if len(word) > 1 or word in layout.units.values()}


def _is_qualified(heading: Heading, column: Column) -> bool:
    title = normalise_heading(heading.name)
    names = (name for name in (column.zh, *column.also) if len(name) > 1 and name in title)
    return any(find_unknown_words(title, [name]) for name in names)


def _can_parse(column: Column, text: str) -> bool:
    with suppress(Invalid):
        return column.value(text, ()) is not None
    return False


def _key_of(kind: str, text: str) -> str:
    """Identify a text. A title's date changes with each file, but a note's is part of its rule."""
    return KEY_PREFIX + digest(kind, text if kind in (_NOTE, _FLOATING) else DATE.sub("", text))


def _quote(text: str, max_length: int = _MAX_READ) -> str:
    masked = mask_numbers(text)
    return masked[:max_length] + "…" * (len(masked) > max_length)
