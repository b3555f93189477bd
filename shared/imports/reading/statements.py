"""Take a value for all rows from a caption, and ask where captions disagree or are unclear.

The title 2025年志愿服务时长 gives all rows the year 2025. Such a value is a ``Statement``.
"""

from collections.abc import Sequence

from shared.imports.captions import (
    SECTION_TITLE,
    SHEET_NAME,
    TITLE,
    is_bare_month,
    without_numbering,
)
from shared.imports.columns import Column
from shared.imports.layout import Layout, Statement
from shared.imports.questions import Question, answer, ask_to_choose

_CAPTION_ORDER = (SHEET_NAME, TITLE, SECTION_TITLE)
# The answers to what a month under the title means: the rows' period, or when the list was made.
_PERIOD = "period"
_MADE = "made"


def propose_statements(layout: Layout, columns: Sequence[Column]) -> None:
    """Read the captions for fields that have no column, and those that the user assigned."""
    chosen = layout.choices.headings
    present = {*layout.fields.values(), *layout.choices.constants}
    months = _find_bare_months(layout)
    titles = [text for text in layout.titles if months.get(text) != _MADE]
    unconfirmed = {text for text, meaning in months.items() if meaning not in (_PERIOD, _MADE)}
    # The field to which the user assigned the title comes first.
    for column in sorted(columns, key=lambda item: item.name != chosen.get(TITLE)):
        captions = [name for name in _CAPTION_ORDER if chosen.get(name) == column.name]
        is_chosen = bool(captions)
        if not is_chosen and column.stated_in and column.name not in present:
            captions = _list_free_captions(layout, column)

        stating_titles = [text for text in titles if read_caption(column, text, False)]
        is_confirmed_period = {months.get(text) for text in stating_titles} == {_PERIOD}
        if is_confirmed_period and TITLE in captions:
            layout.needs_no_proposal.add(
                column.name
            )  # the user has answered, so propose nothing more
        if SECTION_TITLE in captions and any(
            read_caption(column, text, is_chosen) for text in layout.sections.values()
        ):
            layout.section_fields.add(column.name)

        texts = {SHEET_NAME: [layout.sheet_name], TITLE: stating_titles or titles}
        if is_chosen:  # a chosen title may count whole, so take only one of its lines
            texts[TITLE] = texts[TITLE][:1]
        statements = [
            Statement(caption, value, text if caption == TITLE and text in unconfirmed else "")
            for caption in captions
            for text in texts.get(caption, [])
            if (value := read_caption(column, text, is_chosen))
        ]
        if statements:
            layout.stated[column.name] = statements
    drop_declined(layout)


def _list_free_captions(layout: Layout, column: Column) -> list[str]:
    """List the captions that may state a field: those for which the user chose no meaning."""
    chosen = layout.choices.headings
    captions = [name for name in _CAPTION_ORDER if name not in chosen]
    if chosen.get(TITLE) and column.name in ("date", "year", "month"):
        captions.append(TITLE)  # a title dates the rows, whatever else it states
    return captions


def drop_declined(layout: Layout) -> None:
    """Remove the statements whose proposals the user declined."""
    # A key is "<caption> <field>". Assigning a caption to the field overrides an earlier no.
    declined = {key for key, value in layout.choices.confirmed.items() if not value}
    declined -= {f"{caption} {name}" for caption, name in layout.choices.headings.items()}
    layout.section_fields -= {key.removeprefix(f"{SECTION_TITLE} ") for key in declined}
    if not declined:
        return
    for name in list(layout.stated):
        statements = layout.stated.pop(name)
        remaining = [item for item in statements if f"{item.caption} {name}" not in declined]
        if remaining:
            layout.stated[name] = remaining


def _find_bare_months(layout: Layout) -> dict[str, str]:
    """Return the months that stand alone beside a title, each with the user's answer or ""."""
    months = [*filter(is_bare_month, layout.titles)]
    if len(months) == len(layout.titles):
        return {}
    return {text: layout.answers.get(f"meaning of {text}", "") for text in months}


def read_caption(column: Column, text: str, is_chosen: bool) -> str:
    """Return what a caption states. One that the user assigned to the field may count whole."""
    text = without_numbering(text)
    return (column.stated_in and column.stated_in(text)) or (text if is_chosen else "")


def choose_statement(layout: Layout, column: Column) -> None:
    """Ask which holds, as when a sheet was copied for a new year and kept its old title."""
    statements = {statement.text: statement for statement in layout.stated[column.name]}
    key = f"{column.name} of {layout.reference(layout.header[0].number)}"
    if (text := layout.answers.get(key)) in statements:
        layout.stated[column.name] = [statements[text]]
        return
    name = layout.sheet_name
    if name:
        zh = f"工作表“{name}”的名称和标题"
        en = f"The name and title of sheet “{name}”"
    else:
        zh = "表格标题"
        en = "The lines of the title"
    zh += f"中的“{column.zh}”不一致：{'、'.join(statements)}。以哪个为准？"
    en += f" disagree on “{column.en}”: {', '.join(statements)}. Which is right?"
    layout.ask(Question(key, zh, en, [answer(key, text, text, text) for text in statements]))


def ask_about_month(text: str) -> Question:
    zh = f"标题下的“{text}”是表中记录所属的时间，还是制表时间？"
    en = f"Is “{text}” under the title the period of the rows, or when the list was made?"
    labels = {
        _PERIOD: ("记录所属的时间", "The rows are from then"),
        _MADE: ("制表时间，不采用", "The list was made then: do not use it"),
    }
    group = "都是记录所属的时间", "All are the periods of their rows"
    return ask_to_choose(f"meaning of {text}", zh, en, labels)._replace(group=group)
