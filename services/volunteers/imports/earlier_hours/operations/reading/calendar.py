"""Date the columns whose headings are clear only beside their neighbours: 1, 2, 3 or 12月, 1月.

For example, the headings 1 to 12 are months, and 1 to 31 are days. ``meanings`` holds what each
heading says, and is updated in place.
"""

import re
from calendar import monthrange
from collections.abc import Sequence
from datetime import date

from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    Meanings,
    label,
)
from shared.imports.layout import Heading, Layout
from shared.imports.new_year import count_new_years, settle_first_year
from shared.imports.questions import Question, answer
from shared.parsing.date_forms import SHORTENED_MONTH
from shared.parsing.partial_dates import When, split_when
from shared.parsing.weekdays import WEEKDAY, list_weekdays

# Matches "2019-03-01", "2019/3/1"; not "2019-03-05".
_FIRST_OF_MONTH = re.compile(r"\d{4}\D\d\d?\D0?1")
# Matches "星期一", "周一" (both Monday); not "第一周" (week one).
_WEEKDAY = re.compile(WEEKDAY)
# Matches "本周" (this week), "第3周" (week 3), "3月5日" (a day); not "2019年3月" (a month).
_ONE_WEEK = re.compile(r"[本这上下]周|第.{1,3}周|\d[日号]|\d\.\d\d? ?[-–—~至]")
_WEEKLY = "weekly"


def date_numbers(layout: Layout, meanings: Meanings, candidates: Sequence[Heading]) -> None:
    """Read the headings 1, 2, 3 as days of a month or as months, where that is clear.

    They are days if the month is known or they end at 28 to 31. They are months if they end at 12,
    or earlier under a line such as 月份. Otherwise the number joins the activity's name.
    """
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
    dates = _read_months(monthly, meanings)
    months = [when.month for when in dates]
    new_years = count_new_years(months)
    if new_years[-1] and not any(when.year for when in dates):
        dates[0] = dates[0]._replace(year=settle_first_year(layout, label(monthly[:1]), months))
    with_year = [index for index, when in enumerate(dates) if when.year]
    for index, heading in enumerate(monthly):
        year = 0
        if with_year:
            # Count from the nearest year on the left, or else from the first on the right.
            anchor = max((other for other in with_year if other <= index), default=with_year[0])
            year = dates[anchor].year + new_years[index] - new_years[anchor]
        meanings[heading] = meanings[heading]._replace(when=dates[index]._replace(year=year))


def _read_months(monthly: Sequence[Heading], meanings: Meanings) -> list[When]:
    """Return the headings' dates, correcting two ways in which spreadsheets distort months."""
    dates = [meanings[item].when for item in monthly]
    months = {(when.year, when.month) for when in dates}
    is_one_per_month = len(dates) > 1 and len(months) == len(dates)
    if is_one_per_month and all(_FIRST_OF_MONTH.fullmatch(item.parts[-1]) for item in monthly):
        dates = [when._replace(day=0) for when in dates]  # months entered as dates
    for index, heading in enumerate(monthly):
        if any(re.fullmatch(SHORTENED_MONTH, part) for part in heading.parts):
            dates[index] = When(dates[index].year, _choose_january_or_october(dates, index))
    return dates


def _choose_january_or_october(dates: Sequence[When], index: int) -> int:
    """Return the month of the heading 2019.1, which is also how spreadsheets show 2019.10.

    The neighbouring columns decide. Without any, the month is unknown, which is 0.

    >>> _choose_january_or_october([When(2019, 9), When(2019, 1)], index=1)
    10
    >>> _choose_january_or_october([When(2019, 1), When(2019, 2)], index=0)
    1
    """
    if len(dates) == 1:
        return 0
    year = dates[index].year
    before = [when.month for when in dates[:index] if when.year == year and when.month > 1]
    after = [when.month for when in dates[index + 1 :] if when.year == year and when.month > 1]
    if before:
        return 10 if before[-1] < 10 else 1
    return 10 if after and after[0] > 10 else 1


def repeat_weekly_ticks(
    layout: Layout, findings: TableInterpretation, served: Sequence[Heading]
) -> None:
    """Ask whether a tick under 星期一 is one Monday, or each Monday of the title's month.

    The answer multiplies the tick's length in the column's ``Slot``. Four Mondays of 2 hours are
    imported as one amount of 8 hours.
    """
    slots = {item.name: findings.slots[item.name] for item in served if _WEEKDAY.search(item.label)}
    slots = {name: slot for name, slot in slots.items() if slot.tick_minutes and not slot.when.day}
    if not slots or _is_about_one_week(layout, list(slots)):
        return
    whens = (split_when(text)[0] for text in (layout.sheet_name, *layout.titles))
    month = next((when for when in whens if when.year and when.month), None)
    key = f"weeks of ticks in {layout.key}"
    given = layout.answers.get(key, "")
    is_number_of_weeks = re.fullmatch(r"[1-9]\d?", given)
    is_every_week = given == _WEEKLY and month is not None
    if not (is_number_of_weeks or is_every_week):
        layout.ask(_ask_about_weeks(key, label(served), month))
        return
    for name, slot in slots.items():
        weeks = _count_weekdays(name, month) if month and is_every_week else int(given)
        findings.slots[name] = slot._replace(tick_minutes=slot.tick_minutes * weeks)


def _is_about_one_week(layout: Layout, weekday_headings: Sequence[str]) -> bool:
    """Check for dated rows, or for a week or day in a caption, a heading or the first row."""
    if layout.headings_of("date", "day"):
        return True
    texts = [layout.sheet_name, *layout.titles, *weekday_headings, *layout.sections.values()]
    for unused in layout.headings_of(""):
        texts += layout.texts(unused)[:1]
    return any(map(_ONE_WEEK.search, texts))


def _count_weekdays(heading: str, month: When) -> int:
    weekdays = list_weekdays("".join(_WEEKDAY.findall(heading)))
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
