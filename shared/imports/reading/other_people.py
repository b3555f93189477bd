"""Choose the column that names the person to import, where a row names several people.

In a list of volunteers with 姓名 (name) and 志愿者姓名 (volunteer's name), the uploader is asked,
and the second is offered first. Once the column is known, detail_owners.py decides whose the other
columns are.
"""

import re
from collections.abc import Sequence

from shared.imports.choices import Choices
from shared.imports.columns import Column
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.imports.reading.detail_owners import (
    SOMEONE_ELSE,
    drop_anothers_guardian,
    drop_details_in_group,
    guess_owner,
    hold_back_details,
)
from shared.imports.reading.person_headings import (
    DETAIL,
    join_heading,
    names_another,
    quote_column,
)

# A relative, emergency contact or referee, who is unlikely to be the person to import.
CONTACTS = re.compile("家属|亲属|配偶|丈夫|紧急联系|介绍人|推荐人")


def ask_about_other_people(layout: Layout, columns: Sequence[Column]) -> None:
    """Ask which name column to import or, once that is clear, whose the details are.

    This runs after the importer's ``interpret``, and leaves a table alone that has a question.
    """
    column = next((c for c in columns if c.names_person and layout.headings_of(c.name)), None)
    if not column or layout.is_verbatim or layout.questions:
        return
    matched = layout.headings_of(column.name)
    first_filled = next(filter(layout.sample, matched), matched[0])
    own_name = next(filter(layout.is_chosen, matched), first_filled)
    blocks = _find_blocks(layout, own_name)
    others = [
        name
        for name in blocks
        if name != own_name and layout.fields.get(name.name) in (None, column.name, "guardian_name")
    ]
    # An import that only looks people up, such as that of hours, may have chosen a column already.
    is_decided = layout.is_chosen(own_name) or (
        column.identifies and own_name.name in layout.needs_no_proposal
    )

    rivals, preferred = _find_rivals(layout, column, own_name, others)
    if preferred == [own_name]:
        rivals = _drop_rival_groups(layout, own_name, rivals)
    rivals = [heading for heading in rivals if not layout.is_chosen(heading)]

    if rivals and not is_decided:
        candidates = sorted((own_name, *rivals), key=lambda heading: heading not in preferred)
        layout.ask(ask_who(layout, column.name, candidates))
        for heading in matched[1:]:  # so that the choice of a column is not asked as well
            layout.assign(heading, "")
        for name in candidates:
            hold_back_details(layout, blocks[name])
        return
    for name in others:
        drop_anothers_guardian(layout, own_name, name)
        drop_details_in_group(layout, own_name, name)
        guess_owner(layout, own_name, name, blocks[name], is_looked_up=column.identifies)


def _find_blocks(layout: Layout, own_name: Heading) -> dict[Heading, list[Heading]]:
    """Return each column of names, from the left, with the columns up to the next such column."""
    blocks: dict[Heading, list[Heading]] = {}
    block: list[Heading] = []  # the columns before the first name are in nobody's block
    for heading in layout.headings:
        if heading == own_name or names_another(layout, heading, own_name):
            block = []
            blocks[heading] = block
        else:
            block.append(heading)
    return blocks


def _find_rivals(
    layout: Layout, column: Column, own_name: Heading, others: Sequence[Heading]
) -> tuple[list[Heading], list[Heading]]:
    """Return the columns that could be imported instead of ``own_name``, and the preferred columns.

    A preferred heading names the kind of person that is imported. If the importer knows the heading
    志愿者姓名 (volunteer's name), then 结对志愿者 (paired volunteer) is preferred to a bare 姓名.
    """
    kinds = tuple(word.removesuffix("姓名") for word in column.also if word.endswith("姓名"))
    preferred = [
        heading
        for heading in (own_name, *others)
        if join_heading(heading).removesuffix("姓名").endswith(kinds)
    ]
    matched = layout.headings_of(column.name)
    rivals = [
        heading
        for heading in others
        if heading in matched or (heading in preferred and own_name not in preferred)
    ]
    # Preferring anyone but a relative or contact is a guess, which the uploader confirms.
    if not preferred:
        preferred = [
            heading for heading in (own_name, *rivals) if not CONTACTS.search(heading.label)
        ]
    return rivals, preferred


def _drop_rival_groups(layout: Layout, own_name: Heading, rivals: list[Heading]) -> list[Heading]:
    """Stop using the columns under a rival's upper heading, and return the remaining rivals.

    Beside 执委 / 姓名 (committee member / name), nothing under 联系户 (assigned household) is used.
    """
    have_upper_headings = all(len(heading.parts) > 1 for heading in (own_name, *rivals))
    if not have_upper_headings:
        return rivals
    groups = {heading.parts[0] for heading in rivals} - {own_name.parts[0]}
    for heading in layout.headings:
        if heading.parts and heading.parts[0] in groups:
            layout.assign(heading, "")
    return [heading for heading in rivals if heading.parts[0] not in groups]


def ask_who(layout: Layout, field: str, rivals: Sequence[Heading]) -> Question:
    """Ask which name is the row's. The details before it then belong to the others."""
    options = []
    for chosen in rivals:
        fields = {heading.name: field if heading == chosen else "" for heading in rivals}
        before = (heading for heading in rivals if heading.position < chosen.position)
        details = {f"details after {heading.name}": SOMEONE_ELSE for heading in before}
        # Choosing 儿童 / 姓名 also confirms the details under that upper heading: 儿童 / 性别.
        # proposals.py looks these confirmations up by the heading's label, and does not ask again.
        for heading in layout.headings:
            is_in_group = len(heading.parts) > 1 and heading.parts[:-1] == chosen.parts[:-1]
            if (
                is_in_group
                and heading.name in layout.fields
                and DETAIL.fullmatch(heading.parts[-1])
            ):
                details[heading.label] = layout.fields[heading.name]
        label = quote_column(layout, chosen)
        options.append(Option(label, label, Choices(fields, confirmed=details)))
    listed = ", ".join(f"“{heading.label}”" for heading in rivals)
    zh = f"{listed}写的是不同的人。要导入的是哪一位？"
    en = f"{'Several' if rivals[2:] else 'Two'} columns name people: {listed}. Whom is a row about?"
    return Question("person of " + ", ".join(item.name for item in rivals), zh, en, options)
