"""Find the columns that group rows into households: a shared 序号, a size or a hamlet."""

import re
from itertools import pairwise

from shared.imports.headings import is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.questions import ask_to_choose

# The heading of a household's size: 家庭人口 or 全家人数, but not 人数.
_SIZE = re.compile("(?:家庭|户籍?|全家)总?(?:人口数?|人数|成员数)|人口数?|householdsize")
_HAMLET = re.compile("组别?|村民小组|村组|自然村|小组")


def assign_household_columns(layout: Layout) -> None:
    unused = layout.headings_of("")
    serials = [heading for heading in unused if is_serial_heading(heading.name)]
    if serials and not layout.headings_of("household") and not layout.is_chosen(serials[0]):
        _assign_serial(layout, serials[0])
    fields_of_people = {"household", "head", "member", "relation", "relative_name"}
    lists_people = not fields_of_people.isdisjoint(layout.fields.values())
    for heading in unused:
        title = normalise_heading(heading.name)
        texts = layout.texts(heading)
        if _SIZE.fullmatch(title) and (lists_people or (any(texts) and not all(texts))):
            layout.assign(heading, "size")
        elif _HAMLET.fullmatch(title) and lists_people and not layout.headings_of("hamlet"):
            layout.assign(heading, "hamlet")


def _assign_serial(layout: Layout, heading: Heading) -> None:
    """Recognise a 序号 that counts households: it is merged, left blank or repeated."""
    texts = layout.texts(heading)
    numbered = [(at, int(text)) for at, text in enumerate(texts) if text.isdecimal()]
    steps = pairwise([*numbered, (len(texts), 0)])
    # In "1, blank, 2" the first number spans two rows. In "1, blank, 3" a number was left out.
    spans = [
        next_row > row + 1 and next_number <= number + 1
        for (row, number), (next_row, next_number) in steps
    ]
    repeats = any(first == second for (_, first), (_, second) in pairwise(numbered))
    names_heads = layout.headings_of("relation") or layout.headings_of("head")
    # At least a quarter of the cells are blank or, for ``is_shared``, repeat another cell.
    is_sparse = numbered and 4 * texts.count("") >= len(texts)
    is_shared = repeats and 4 * len(set(texts)) <= 3 * len(texts)
    if layout.merges_in(heading) or is_sparse or (is_shared if names_heads else any(spans)):
        layout.assign(heading, "household")
    elif repeats and not names_heads and all(b <= a + 1 for (_, a), (_, b) in pairwise(numbered)):
        name = heading.name
        labels = {"household": ("是，同号为一户", "Yes, one household")}
        labels[""] = "不是，每行一户", "No, each row is a family"
        zh = f"“{name}”相同的行是同一户吗？"
        en = f"Are rows with the same “{name}” one household?"
        layout.ask(ask_to_choose(f"households by {name}", zh, en, labels, ("headings", name)))
