"""Decide which column of a sheet holds each field of an import, and ask where that is not clear.

``propose_fields`` collects the candidates from the headings. After the importer has corrected them,
``settle_fields`` leaves one for each field, or reports the required fields that have none.
"""

import re
from collections.abc import Sequence
from contextlib import suppress

from shared.imports.choices import Choices
from shared.imports.columns import Column, has_text
from shared.imports.headings import HeadingIndex, is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.imports.reading.name_cells import split_phone
from shared.imports.reading.person_headings import says_anothers
from shared.imports.reading.statements import ask_about_month, choose_statement, drop_declined
from shared.imports.surveys import WENJUANXING_CHANNEL, WENJUANXING_HEADING, AnswersAreNumbers
from shared.people.names import is_full_name
from shared.refusal import Invalid

_SAMPLE_SIZE = 50
# A mobile number, perhaps masked: "138 0013 8000", "138****8000", but not "0571-88886666".
_MOBILE = re.compile(r"(?:\+?86)?[ -]?1(?:[ -]?[\d*]){10}")


class ColumnsMissing(Invalid):
    zh = "表格缺少必填列：{zh}。请使用模板，或选择表中哪一列是这项内容。"
    en = "Required columns are missing: {en}. Use the template or map your columns."


def propose_fields(layout: Layout, index: HeadingIndex) -> None:
    """Set ``layout.fields`` from the user's choices, and otherwise from the known headings.

    Several columns may get one field. A column that the survey tool Wenjuanxing (问卷星) adds for
    the channel of a response gets none.
    """
    chosen = layout.choices.headings
    names = {heading.name for heading in layout.headings}
    for heading in layout.headings:
        title = _title(heading)
        if heading.name in chosen:
            if chosen[heading.name]:  # "" means that the column is not used
                layout.fields[heading.name] = chosen[heading.name]
        elif (match := index.find(title)) and not (
            title == WENJUANXING_CHANNEL and WENJUANXING_HEADING in names
        ):
            layout.fields[heading.name] = match.field


def settle_fields(layout: Layout, columns: Sequence[Column], index: HeadingIndex) -> None:
    """Leave each field one column and one statement, or ask. Sets ``problem`` if any is missing."""
    drop_declined(layout)
    for column in columns:
        _settle_field(layout, column, index)
    present = {*layout.fields.values(), *layout.stated, *layout.section_fields}
    present |= layout.choices.constants.keys()
    missing = [
        column
        for column in columns
        if column.required and present.isdisjoint({column.name, *column.unless})
    ]
    is_survey_export = any(heading.name == WENJUANXING_HEADING for heading in layout.headings)
    if missing and isinstance(layout.problem, ColumnsMissing | None):  # keep any other problem
        _report_missing(layout, missing)
    elif is_survey_export:
        _refuse_option_numbers(layout, columns)


def _settle_field(layout: Layout, column: Column, index: HeadingIndex) -> None:
    """Choose among a field's competing columns, and then among its competing statements."""
    if column.is_hint:  # not worth a question: the first of each will do
        for heading in layout.headings_of(column.name)[1:]:
            layout.assign(heading, "")
        del layout.stated.get(column.name, [])[1:]
    rivals = layout.headings_of(column.name)
    if len(rivals) > 1 and not column.repeats:
        _choose_column(layout, column, rivals, index)

    statements = layout.stated.get(column.name, ())
    certain = {statement.text for statement in statements if not statement.unconfirmed}
    # A month under the title needs no question if another caption states the same value.
    unclear_months = [item.unconfirmed for item in statements if item.text not in certain]
    if unclear_months:
        layout.ask(ask_about_month(unclear_months[0]))
    elif len(certain) > 1:
        choose_statement(layout, column)


def _report_missing(layout: Layout, missing: list[Column]) -> None:
    """Set the table's ``problem``, with a question about where to find each missing field."""
    # Leave out a field that another missing one would replace, unless none would be left.
    missing_names = {column.name for column in missing}
    needed = [column for column in missing if missing_names.isdisjoint(column.unless)] or missing
    zh = "、".join(column.zh for column in needed)
    en = ", ".join(column.en for column in needed)
    # The importer may have asked about the amounts already, in its own words.
    earlier = layout.problem.questions if layout.problem else ()
    questions = [
        _ask_for_missing(layout, column) for column in needed if not (earlier and column.unit)
    ]
    layout.problem = ColumnsMissing(field="file", zh=zh, en=en).asking(*questions, *earlier)


def _title(heading: Heading) -> str:
    """Return the heading without the number that distinguishes it from its duplicates."""
    if not heading.parts:
        return ""
    title, _, number = heading.name.rpartition(" (")
    is_numbered = title and number[:-1].isdecimal() and heading.name not in heading.parts
    return title if is_numbered else heading.name


def _choose_column(
    layout: Layout, column: Column, rivals: list[Heading], index: HeadingIndex
) -> None:
    """Narrow several columns with one field down to one, or else ask which to use."""
    chosen = [heading for heading in rivals if layout.is_chosen(heading)]
    remaining = _drop_redundant(layout, chosen or rivals)
    # The template's own heading wins over a synonym, but an amount is never chosen that way.
    exact = [
        item for item in remaining if (match := index.find(_title(item))) and match.is_own_name
    ]
    if exact and not column.unit and not chosen:
        if len(exact) == 1 and len(remaining) > 1:
            synonyms = [heading for heading in remaining if heading not in exact]
            layout.propose(_ask_for_column(column, exact + synonyms))
        remaining = exact
    for heading in rivals:
        if heading not in remaining:
            del layout.fields[heading.name]
    if len(remaining) == 1:
        return
    if column.name == "phone" and layout.is_person_in_question:
        layout.needs_no_proposal.add(
            column.name
        )  # which phone it is depends on whom the row is about
    else:
        layout.ask(_ask_for_column(column, _likeliest_first(layout, column, remaining)))


def _drop_redundant(layout: Layout, headings: Sequence[Heading]) -> list[Heading]:
    """Leave out each column whose filled cells repeat another's. Of two equals, the left stays."""
    remaining = list(headings)
    texts = {heading: layout.texts(heading) for heading in headings}
    for heading in reversed(headings):
        others = (texts[other] for other in remaining if other != heading)
        if any(_adds_nothing(texts[heading], other) for other in others):
            remaining.remove(heading)
    return remaining


def _likeliest_first(layout: Layout, column: Column, headings: Sequence[Heading]) -> list[Heading]:
    """Rank columns by how many different names or mobile numbers they hold."""
    if not (column.names_person or column.name.endswith("phone")):
        return list(headings)

    def score(heading: Heading) -> float:
        texts = {"".join(heading.text_in(line).split()) for line in layout.data[:_SAMPLE_SIZE]}
        count = sum(
            bool(is_full_name(split_phone(t)[0]) if column.names_person else _MOBILE.match(t))
            for t in texts
        )
        # Someone else's column, such as 家长电话 (parent's phone), scores 1 at most.
        return count / _SAMPLE_SIZE if says_anothers(layout, heading) else count

    return sorted(headings, key=score, reverse=True)


def _adds_nothing(texts: Sequence[str], other: Sequence[str]) -> bool:
    return all(text == same or not has_text(text) for text, same in zip(texts, other, strict=True))


def _ask_for_column(column: Column, rivals: Sequence[Heading]) -> Question:
    labels = [f"“{heading.label}” ({heading.letter})" for heading in rivals]
    count = "Two" if len(rivals) == 2 else "Several"
    options = [
        Option(label, label, Choices({item.name: column.name * (item == used) for item in rivals}))
        for used, label in zip(rivals, labels, strict=True)
    ]
    if column.further:
        fields = {item.name: column.further.name for item in rivals} | {rivals[0].name: column.name}
        options.append(Option("都导入", "All of them", Choices(fields)))
    return Question(
        f"column of {column.name}: " + ", ".join(heading.name for heading in rivals),
        f"{'、'.join(labels)}都可能是“{column.zh}”，内容不同。以哪一列为准？",
        f"{count} columns could be “{column.en}”, and they differ: {', '.join(labels)}. "
        "Which one is it?",
        options,
    )


def _ask_for_missing(layout: Layout, column: Column) -> Question:
    values = column.labels if column.same_for_all else {}
    options = [
        Option(f"所有行都是：{zh}", f"For every row: {en}", Choices(constants={column.name: value}))
        for value, (zh, en, *_) in {**values, **{s[0]: s for s in column.suggestions}}.items()
    ]
    candidates = layout.headings if column.is_list else layout.headings_of("")
    options += [
        Option(
            f"{heading.letter} 列“{heading.label}”",
            f"Column {heading.letter}, “{heading.label}”",
            Choices({heading.name: column.name}),
        )
        for heading in _likeliest_first(layout, column, candidates)
        if _could_hold(layout, heading, column)
    ]
    zh = "它在哪一列？"
    en = "Which column holds it?"
    if column.same_for_all:
        zh = f"应按什么导入？{column.zh_help}"
        en = f"What should it be? {column.en_help}"
    return Question(
        f"missing {column.name}",
        f"没有找到“{column.zh}”。{zh}",
        f"“{column.en}” was not found. {en}".strip(),
        options,
        ("constants", column.name) if column.same_for_all and not values else (),
    )


def _could_hold(layout: Layout, heading: Heading, column: Column) -> bool:
    """Check that a column has a cell that could be the field. Unknown options can be replaced."""
    is_never_serial = column.unit or column.name == "name" or column.labels or "序" in heading.name
    if is_serial_heading(heading.name) and is_never_serial:
        return False
    for text in [*filter(has_text, layout.texts(heading))][:_SAMPLE_SIZE]:
        is_long_number = text.isdecimal() and len(text) > 5
        if column.unit and is_long_number:
            continue
        if column.name == "name" and not re.search(r"[^\W\d]", text):  # no letter
            continue
        if column.has_options and not column.same_for_all:
            return True
        with suppress(Invalid):
            if column.value(text, ()) is not None:
                return True
    return False


def _refuse_option_numbers(layout: Layout, columns: Sequence[Column]) -> None:
    """Refuse a survey export in which a column of options holds nothing but numbers."""
    for column in columns:
        if not column.has_options:
            continue
        for heading in layout.headings_of(column.name):
            answers = list(filter(has_text, layout.texts(heading)))
            if answers and all(text.removeprefix("-").isdecimal() for text in answers):
                layout.problem = AnswersAreNumbers(field="file", name=heading.name)
                return
