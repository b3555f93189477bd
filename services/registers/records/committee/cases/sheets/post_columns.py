"""Read a committee's sheet that has a column for each post, with the names below it.

    主席    联系电话      副主席    执委
    韩梅    13800138000   陶兰      沈菊、顾竹

Each name becomes a row with its post. The details after a column of names belong to that column.

A *holder* is a person named under a post. One column of names, ``first``, is mapped to the field
"name", and every generated row carries its name there.
"""

import re
from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from services.registers.records.committee import domain
from shared.imports.columns import Column, has_text, text_up_to
from shared.imports.layout import Heading, Layout
from shared.imports.place_names import name_key
from shared.imports.reading.lines import sort_again
from shared.imports.reading.name_cells import split_names, split_phone
from shared.imports.rows import Row, Share
from shared.parsing.cells import split_list
from shared.people.names import is_full_name
from shared.refusal import Invalid

# These two fields only mark columns as used. ``_list_holders`` moves their texts to real fields.
_HOLDER = Column(
    "holder",
    "担任表头职务的人",
    "Holders of the post in the heading",
    parse=text_up_to(2000),
    listed=False,
    repeats=True,
)
_DETAIL = replace(
    _HOLDER, name="holder_detail", zh="左侧人员的资料", en="Detail of the holder", secret=True
)
HOLDER_COLUMNS = (_HOLDER, _DETAIL)
_PERSONAL = (*domain.PERSONAL_DETAILS, "job", "village_ids")
# The text around a post in a heading: 村妇联副主席姓名 and 副主席(2人) both leave 副主席.
_AROUND_POST = re.compile(r"^(?:[村镇乡]|社区|街道)?妇联|(?:姓名|名单)?(?:\(共?\w+[人名]\)|\d+)?$")
_VACANT = re.compile("[暂空]?[无缺]|空|待[定补]")


class DetailOfSeveral(Invalid):
    zh = "左边一格里有几个人，无法确定这项资料是谁的。请按姓名的顺序每人写一项，或清空此格。"
    en = (
        "The cell to the left names several people. Give one value for each, in the same order, "
        "or empty this cell."
    )


class _Post(NamedTuple):
    label: str
    names: Heading
    details: dict[str, Heading]
    """By field, the columns between this post and the next."""


def read_post_columns(layout: Layout, columns: Sequence[Column]) -> int:
    """Have such a table read as one row for each name, and return how many chairs it names."""
    headings = [heading for heading in layout.headings if _holds_post(layout, heading)]
    named = layout.headings_of("name")
    # Leave an ordinary list alone: one with a single name column such as 执委姓名, with a column of
    # posts, or with names under a heading that is no post.
    is_plain_list = len(headings) == 1 and named and not _find_groups(layout)
    if not headings or is_plain_list or layout.headings_of("post") or set(named) - set(headings):
        return 0
    first = next(filter(layout.is_chosen, named), headings[0])
    ends = [*(heading.position for heading in headings[1:]), layout.headings[-1].position + 1]
    posts = [
        _Post(_post_in(layout, heading), heading, _find_details(layout, heading, end))
        for heading, end in zip(headings, ends, strict=True)
    ]
    for post in posts:
        layout.fields[post.names.name] = "name" if post.names == first else _HOLDER.name
        layout.needs_no_proposal.add(post.names.name)
        for heading in post.details.values():
            layout.fields[heading.name] = _DETAIL.name
            layout.needs_no_proposal.add(heading.name)
    layout.stated.pop("post", None)
    layout.section_fields.discard("post")
    layout.split_row = partial(_split_row, posts, first)
    # Decide again which lines are records, now that more columns hold names.
    sort_again(layout, columns)
    chairs = (post.names for post in posts if domain.parse_seat(post.label).post == "chair")
    return sum(has_text(text) for heading in chairs for text in layout.texts(heading))


def _find_groups(layout: Layout) -> dict[int, str]:
    """Return by position the posts in a line above the header, if it names several."""
    cells = enumerate(layout.above[-1].cells if layout.above else ())
    groups = {
        at: text for at, text in cells if domain.is_post(_AROUND_POST.sub("", name_key(text)))
    }
    return groups if len(groups) > 1 else {}


def _post_in(layout: Layout, heading: Heading) -> str:
    """Return the post in 妇联主席, 副主席（2人）, 执委1 or 主席 over 姓名, or else ""."""
    parts = (_find_groups(layout).get(heading.position, ""), *heading.parts)
    labels = [_AROUND_POST.sub("", name_key(part)) for part in parts]
    label = next(filter(None, reversed(labels)), "")
    # 兼职 under the upper heading 副主席 means 兼职副主席.
    if label in ("专职", "兼职", "挂职"):
        label += "".join(labels[-2:-1])
    return label if domain.is_post(label) else ""


def _holds_post(layout: Layout, heading: Heading) -> bool:
    chosen = layout.choices.headings.get(heading.name, _HOLDER.name)
    if chosen not in ("name", _HOLDER.name) or not _post_in(layout, heading):
        return False
    # A line with one name may not count as a record until its column is known.
    texts = filter(has_text, map(heading.text_in, layout.below))
    names = (split_phone(name)[0] for text in texts for name in split_names(text))
    return any(is_full_name(re.sub(r"\s|[(（].*", "", name)) for name in names)


def _find_details(layout: Layout, names: Heading, end: int) -> dict[str, Heading]:
    details: dict[str, Heading] = {}
    for heading in layout.headings:
        field = layout.fields.get(heading.name, "")
        if not field and re.search("(?:电话|手机号?码?|联系方式)$", "".join(heading.parts)):
            is_own = heading.name.startswith(_post_in(layout, names)) and not layout.is_chosen(
                heading
            )
            field = "phone" if is_own else ""
        if names.position < heading.position < end and field in _PERSONAL:
            details.setdefault(field, heading)
    return details


def _split_row(posts: Sequence[_Post], first: Heading, row: Row) -> Iterator[Row]:
    people = [person for post in posts for person in _list_holders(post, first, row)]
    for position, person in enumerate(people):
        person.share = Share(position, len(people))
        yield person


def _list_holders(post: _Post, first: Heading, row: Row) -> Iterator[Row]:
    """Yield rows whose name stands under ``first``, but is reported at its own cell."""
    text = row.cells[post.names.name]
    # A name in a cell that is merged over several rows counts only once.
    if not has_text(text) or post.names.name in row.origins:
        return
    names = split_names(text)
    # {"in": heading} is the mapping's notation for "read this field from that column".
    sources = {field: [{"in": heading.name}] for field, heading in post.details.items()}
    field_map = replace(
        row.field_map,
        fields={**row.field_map.fields, **sources},
        headings={**row.field_map.headings, first.name: post.names},
        stated=row.field_map.stated | {"post"},
    )
    for index, name in enumerate(names):
        if _VACANT.fullmatch(name):
            continue
        person = copy(row)
        person.field_map = field_map
        person.cells = row.cells | {first.name: name}
        person.origins = {key: at for key, at in row.origins.items() if key != first.name}
        person.stated = {**row.stated, "post": post.label}
        # Two names need two phone numbers, in the same order. Any other count is an error on the
        # row, unless the cell is empty.
        shared_details = list(post.details.values()) if len(names) > 1 else []
        for heading in shared_details:
            values = split_list(row.cells[heading.name])
            person.cells[heading.name] = values[index] if len(values) == len(names) else ""
            if len(values) != len(names) and has_text(row.cells[heading.name]):
                person.doubt(DetailOfSeveral(), (heading.name,))
        yield person
