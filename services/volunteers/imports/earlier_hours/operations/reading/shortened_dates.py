"""Offer the day of a date such as 8.1, which a spreadsheet also makes of 8.10.

Without an answer, only its month is read. Answers correct single cells, because an answer about
the text 8.1 would be remembered for the next file.
"""

from collections.abc import Mapping

from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, Tick
from shared.parsing.date_forms import list_numbers, list_shortened_days
from shared.parsing.shortened_days import has_two_decimals, is_shortened, settle_days


def offer_shortened_days(layout: Layout) -> None:
    """Offer the days that their column settles, and ask about the others."""
    fields = {**layout.fields, **Choices.combine(t.on for t in layout.offers if t.is_on).headings}
    for heading in layout.headings:
        if fields.get(heading.name) == "date":
            _offer_in_column(layout, heading)


def _offer_in_column(layout: Layout, heading: Heading) -> None:
    texts = layout.texts(heading)
    days = settle_days(texts, shows_zeros=has_two_decimals(texts))
    replaced = layout.choices.values.get("date", {})
    settled: dict[tuple[str, int], list[str]] = {}  # addresses by text and day
    unclear: dict[str, str] = {}  # texts by address
    for index, (line, text) in enumerate(zip(layout.data, texts, strict=True)):
        if text in replaced or not list_shortened_days(text):
            continue
        address = layout.address(line.number, heading.position)
        if index in days or not is_shortened(text):
            settled.setdefault((text, days.get(index, int(text[-1]))), []).append(address)
        else:
            unclear[address] = text
    for (text, day), addresses in settled.items():
        month, written = list_numbers(text)
        other = 10 * written if day == written else written
        on = Choices(cells=dict.fromkeys(addresses, f"{month}月{day}日"))
        off = Choices(cells=dict.fromkeys(addresses, f"{month}月"))
        zh = f"{text} → {month}月{day}日，不是{other}日"
        en = f"{text} → day {day}, not {other}"
        layout.offers.append(Tick(zh, en, on, off))
    if unclear:
        layout.propose(_ask_about_days(unclear))


def _ask_about_days(texts: Mapping[str, str]) -> Question:
    """Ask one question for a column's unclear ``texts``, which are by address."""
    address, text = next(iter(texts.items()))
    day = text[-1]

    def write_all(form: str) -> Choices:
        return Choices(cells={at: form.format(*list_numbers(own)) for at, own in texts.items()})

    return Question(
        f"lost zeros in {address}",
        f"表格软件会把 {text}0 存成 {text}。这样的日期有 {len(texts)} 个，是哪一天？",
        f"Spreadsheets store {text}0 as {text}. Which days are such dates ({len(texts)} in all)?",
        [
            Option("只记到月份", "Record only the month", write_all("{}月")),
            Option(
                f"照原样：{text} 是{day}日",
                f"As written: {text} is day {day}",
                write_all("{}月{}日"),
            ),
            Option(
                f"补上0：{text} 是{day}0日",
                f"With the zero: {text} is day {day}0",
                write_all("{}月{}0日"),
            ),
        ],
    )
