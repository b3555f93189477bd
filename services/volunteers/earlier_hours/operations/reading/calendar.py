"""Date the columns whose headings are clear only beside their neighbours: 1, 2, 3 or 12月, 1月."""

import re
from calendar import monthrange
from collections.abc import Sequence
from datetime import date
from itertools import pairwise

from services.volunteers.earlier_hours.operations.cells import When, split_when
from services.volunteers.earlier_hours.operations.reading.plan import TableInterpretation
from services.volunteers.earlier_hours.operations.reading.table import (
    Meanings,
    label,
)
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Question, answer
from shared.rotas.dates import read_weekdays

_WEEKDAY = re.compile("(?:星期|礼拜|周)[一二三四五六日天]")
_ONE_WEEK = re.compile(r"[本这上下]周|第.{1,3}周|\d[日号]|\d\.\d\d? ?[-–—~至]")
_WEEKLY = "weekly"


def date_numbers(layout: Layout, meanings: Meanings, candidates: Sequence[Heading]) -> None:
    """Read the headings 1, 2, 3 as days of a month or as months, where that is clear."""
    numbered = [item for item in candidates if meanings[item].number]
    highest = max((meanings[item].number for item in numbered), default=0)
    months = [item for item in layout.stated.get("month", ()) if item.text.isdecimal()]
    has_month = bool(months or layout.headings_of("month") or "month" in layout.section_fields)
    for heading in numbered:
        meaning = meanings[heading]
        when = meaning.when
        number = meaning.number
        says_month = re.search("月份|各月|^月$|month", " ".join(heading.parts[:-1]), re.I)
        if when.month or (has_month and not says_month) or 28 <= highest <= 31:
            when = when._replace(day=number if number <= 31 else 0)
        elif highest == 12 or (highest < 12 and says_month):
            when = when._replace(month=number)
        else:
            meaning = meaning._replace(title=f"{meaning.title} {number}".strip())
        meanings[heading] = meaning._replace(when=when)


def continue_years(layout: Layout, meanings: Meanings, candidates: Sequence[Heading]) -> None:
    """Give 12月 the year of 2019年11月 before it, and the 1月 after it the next year."""
    monthly = [item for item in candidates if meanings[item].when.month]
    whens = [meanings[item].when for item in monthly]
    are_firsts = len({when[:2] for when in whens}) == len(whens) > 1
    if are_firsts and all(re.fullmatch(r"\d{4}\D\d\d?\D0?1", item.parts[-1]) for item in monthly):
        whens = [when._replace(day=0) for when in whens]  # months typed as dates
    for index, heading in enumerate(monthly):  # spreadsheets show 2019.10 as 2019.1
        if any(re.fullmatch(r"\d{4}\.1", part) for part in heading.parts):
            year = whens[index].year
            before = [w.month for w in whens[:index] if w.year == year and w.month > 1]
            after = [w.month for w in whens[index + 1 :] if w.year == year and w.month > 1]
            is_october = before[-1] < 10 if before else bool(after) and after[0] > 10
            whens[index] = When(year, 10 if is_october else 1 if len(whens) > 1 else 0)
    turns = [0]
    for first, second in pairwise(whens):
        turns.append(turns[-1] + (first.month - second.month > 5))
    if turns[-1] and not any(when.year for when in whens):
        whens[0] = whens[0]._replace(year=_first_year(layout, monthly))
    known = [index for index, when in enumerate(whens) if when.year]
    for index, heading in enumerate(monthly):
        anchor = max((item for item in known if item <= index), default=min(known, default=-1))
        year = whens[anchor].year + turns[index] - turns[anchor] if known else 0
        meanings[heading] = meanings[heading]._replace(when=whens[index]._replace(year=year))


def _first_year(layout: Layout, monthly: Sequence[Heading]) -> int:
    """Ask in which year months start that run past December, since a title names only one."""
    key = f"first year of {layout.reference(layout.header[0].number)}"
    if re.fullmatch(r"(?:19|20)\d\d", year := layout.answers.get(key, "")):
        return int(year)
    stated = re.findall(r"(?:19|20)\d\d", " ".join([layout.sheet_name, *layout.titles]))
    years = dict.fromkeys(str(int(year) - back) for year in stated for back in (0, 1))
    name = label(monthly[:1])
    zh = f"各月跨了年。“{name}”是哪一年？"
    en = f"The months cross New Year. Which year is “{name}” in?"
    options = [answer(key, year, f"{year}年", year) for year in years]
    layout.ask(Question(key, zh, en, options, ("answers", key)))
    return 0


def repeat_weekly_ticks(
    layout: Layout, plan: TableInterpretation, served: Sequence[Heading]
) -> None:
    """Ask whether a tick under 星期一 is one Monday, or each Monday of the title's month."""
    slots = {item.name: plan.slots[item.name] for item in served if _WEEKDAY.search(item.label)}
    slots = {name: slot for name, slot in slots.items() if slot.tick_minutes and not slot.when.day}
    captions = [layout.sheet_name, *layout.titles]
    texts = [*captions, *slots, *layout.sections.values()]
    texts += (text for item in layout.headings_of("") for text in layout.texts(item)[:1])
    if not slots or layout.headings_of("date", "day") or any(map(_ONE_WEEK.search, texts)):
        return
    whens = (split_when(text)[0] for text in captions)
    month = next((when for when in whens if when.year and when.month), None)
    key = f"weeks of ticks in {layout.key}"
    given = layout.answers.get(key, "")
    if not (re.fullmatch(r"[1-9]\d?", given) or (given == _WEEKLY and month)):
        layout.ask(_ask_about_weeks(key, label(served), month))
        return
    for name, slot in slots.items():
        weeks = _count_weekdays(name, month) if month and given == _WEEKLY else int(given)
        plan.slots[name] = slot._replace(tick_minutes=slot.tick_minutes * weeks)


def _count_weekdays(heading: str, month: When) -> int:
    weekdays = read_weekdays("".join(_WEEKDAY.findall(heading))).weekdays
    days = range(1, monthrange(month.year, month.month)[1] + 1)
    return sum(date(month.year, month.month, day).weekday() in weekdays for day in days)


def _ask_about_weeks(key: str, names: str, month: When | None) -> Question:
    options = [answer(key, "1", "只值了一次", "Only once")]
    if month:
        zh = f"{month.month}月每周都值，节假日也算"
        en = f"Every week of {month.period}, holidays included"
        options.insert(0, answer(key, _WEEKLY, zh, en))
    return Question(
        key,
        f"“{names}”下的勾是每周都值，还是只值一次？也可填写周数。",
        f"Does a tick under “{names}” repeat each week? You can also enter the number of weeks.",
        options,
        ("answers", key),
    )
