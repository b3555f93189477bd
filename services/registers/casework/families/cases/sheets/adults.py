"""Let the uploader of a family list state that the people in a column are adults.

A person of unknown age counts as a child, so the stricter rules for visiting children apply. For a
list of names without ages, the review page therefore offers a checkbox (``Tick``) for each name
column. It starts unticked, so that only the uploader can make that statement.

``findings`` is the text of a table's titles and headings, which ties each answer to its table.

CHILD_TYPES are the types of need that imply a child, such as "orphan". A ``family`` holds its main
person's details at the top level, and the others in ``members``.
"""

import re
from collections.abc import Iterator, Sequence

from services.registers.casework.families.cases.sheets.relations import (
    HEAD,
    is_head_word,
    is_likely_adult,
)
from services.registers.casework.families.domain import CHILD_TYPES, is_age_given
from shared.imports.choices import Choices, digest
from shared.imports.columns import has_text
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.questions import Tick
from shared.imports.reading.person_headings import quote_column
from shared.storage.mongo import Document

# The fields of name columns: the row's own person (the first two) and the head of household.
_NAMES = ("name", "member", "head")


def is_about_children(layout: Layout) -> bool:
    texts = (layout.sheet_name, *layout.titles, *(h.label for h in layout.headings_of(*_NAMES)))
    return bool(re.search("童|孤儿|孩|学生|未成年|child", " ".join(texts), re.I))


def offer_adults(layout: Layout) -> Iterator[Tick]:
    """Yield the checkboxes, unless the table is about children or says who is an adult."""
    if is_about_children(layout) or layout.headings_of("age_group"):
        return
    ages = layout.headings_of("age", "birth_date", "identity_number")
    consents = {text for h in layout.headings_of("consent") for text in layout.texts(h)}
    is_known = all(any(has_text(h.text_in(line)) for h in ages) for line in layout.data)
    # Someone who gave her own consent (本人同意) already counts as an adult.
    is_known |= consents == {"本人同意"} and not layout.headings_of("relation")
    # A row's age is that of its own person, so it says nothing about the head named beside her.
    for heading in layout.headings_of(*(["head"] if is_known else _NAMES)):
        key = _key(layout.fields[heading.name], layout.label, layout.findings)
        if key not in layout.answers:
            label = quote_column(layout, heading)
            zh = f"{label}：此列没写年龄的都已满18周岁（写明是子女、在读或儿童的除外）"
            en = f"{label}: all without an age are adults, unless listed as a child or pupil"
            on, off = (Choices(answers={key: value}) for value in ("adult", "unknown"))
            yield Tick(zh, en, on, off, is_on=False)


def flag_adults(family: Document, rows: Sequence[ParsedRow]) -> None:
    """Apply the statements, except to anyone whom the table suggests to be a child."""
    names = {
        row.values[field]
        for row in rows
        for field in _NAMES
        if row.answers.get(_key(field, row.sheet, row.findings)) == "adult"
    }
    has_child = not CHILD_TYPES.isdisjoint(family["types"])
    # If the family's type is about a child, the person who names the record may be that child.
    candidates = family["members"] if has_child else (family, *family["members"])
    for person in candidates:
        # Someone without a stated relation counts as the head, unless the type is about a child.
        relation = person["relation"] or HEAD * (not has_child)
        may_be_adult = is_head_word(relation) or is_likely_adult(relation)
        may_be_adult &= not person["schooling"]
        if person["name"] in names and may_be_adult and not is_age_given(person):
            person["age_group"] = "adult"


def _key(field: str, sheet: str, header: object) -> str:
    return f"adults in {field} {digest(sheet, str(header))}"
