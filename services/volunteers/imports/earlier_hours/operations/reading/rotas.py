"""Notice a rota, whose names stand in several columns, so that no column of them is dropped.

For example, 日期 | 白班 | 夜班 | 时长 (date, day shift, night shift, hours) has names under both
shifts. If a row's people share its day and hours, the user may join those columns into one.
Otherwise the table is refused, with a pointer to the import of a duty's rota.
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    holds,
    label,
)
from shared.imports.choices import SKIP, Choices
from shared.imports.columns import has_text
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.imports.reading.name_cells import split_names, split_phone
from shared.people.names import is_full_name
from shared.refusal import Invalid
from shared.rotas import tokens as kinds
from shared.rotas.names import KnownNames
from shared.rotas.tokens import shape_of, tokenise

_ON_DUTY = re.compile(r"(?:值[班勤守](?:人员?|员)|志愿者|[组队]员|人员) ?[\d一二三四甲乙AB]$")
_ANY_NAME = re.compile(r"[^\W\d_]{2,}(?:·[^\W\d_]+)*")
# Headings are tokenised without any volunteers' names to recognise.
_NOBODY = KnownNames(())


class SheetIsRota(Invalid):
    zh = (
        "这是一张值班表，“{columns}”各列都是姓名。请在“排班 › 值班”中打开这项值班，点“导入值班表”。"
        "建立值班以前的服务，请改成每人每班一行（日期、姓名、时长）再导入。"
    )
    en = (
        "This is a rota, with names under “{columns}”. Open its duty under Schedule › Standing "
        "duties and choose Import a rota. For service from before the duty began, give each "
        "person and shift a row with its date, name and hours."
    )


def settle_rota(layout: Layout) -> bool:
    """Return whether the table waits for its columns of names to be joined, or is refused."""
    columns = _find_columns_of_names(layout)
    has_other_name = any(item not in columns for item in layout.headings_of("name", "number"))
    if len(columns) < 2 or has_other_name or layout.is_verbatim:
        return False
    lists = [_list_names(columns, line.cells) for line in layout.data]
    # Someone who is named twice in a row served two shifts, which one cell of names cannot express.
    if _can_join(layout, columns) and all(len(set(names)) == len(names) for names in lists):
        layout.ask(_ask_to_join(layout, columns, lists))
    # The table is also held back while the question is open. Accepting moves all names into one
    # column, so the next reading finds no rota.
    layout.problem = SheetIsRota(field="file", columns=label(columns))
    return True


def _shape(heading: Heading) -> str:
    """Return the kinds of the heading's words as letters, such as "W" for a weekday."""
    return shape_of(tokenise(" ".join(heading.parts), _NOBODY))


def _heads_turns(heading: Heading) -> bool:
    """Check for a shift, a day or a numbered person on duty: 白班, 周一, 值班人员2."""
    shape = _shape(heading)
    is_turn = re.search(f"[{kinds.SHIFT}{kinds.DATE}{kinds.WEEKDAY}]", shape)
    return bool(is_turn or _ON_DUTY.search(heading.label)) and kinds.LEADER not in shape


def _find_columns_of_names(layout: Layout) -> list[Heading]:
    """List the columns of shifts or days whose cells are names.

    Once one of them is known to hold names, the others need not have familiar surnames.
    """
    is_one_chosen = any(map(_heads_turns, layout.headings_of("name")))
    is_name = _ANY_NAME.fullmatch if is_one_chosen else _is_usual_name

    def has_name(text: str) -> bool:
        return any(is_name(split_phone("".join(part.split()))[0]) for part in split_names(text))

    return [
        item for item in layout.headings if _heads_turns(item) and holds(layout, item, has_name)
    ]


def _is_usual_name(word: str) -> bool:
    """Accept four characters too, as in 张杨舒雅."""
    return is_full_name(word) or (len(word) == 4 and is_full_name(word[:3]))


def _can_join(layout: Layout, columns: Sequence[Heading]) -> bool:
    """Check that a row's people share a day and its hours, and have no details of their own."""
    is_dated = any(re.search(f"[{kinds.DATE}{kinds.WEEKDAY}]", _shape(item)) for item in columns)
    hours = [item for item in layout.headings if re.search("时[长数]|小时", item.label)]
    hours += layout.headings_of(*DURATION_FIELDS)
    details = [
        item for item in layout.headings_of("phone", "identity_number") if filled(layout, item)
    ]
    is_merged = any(map(layout.merges_in, columns))
    return len(set(hours)) == 1 and not (is_dated or details or is_merged)


def _list_names(columns: Sequence[Heading], cells: Sequence[str]) -> list[str]:
    texts = (cells[item.position] for item in columns if item.position < len(cells))
    return [name for text in filter(has_text, texts) for name in split_names(text)]


def _ask_to_join(
    layout: Layout, columns: Sequence[Heading], lists: Sequence[list[str]]
) -> Question:
    first, *others = columns
    rows = list(zip(layout.data, lists, strict=True))
    edits = {
        layout.address(line.number, item.position): "、".join(names) if item is first else ""
        for line, names in rows
        for item in columns
    }
    joined = Choices(
        headings={first.name: "name"} | {item.name: "" for item in others},
        cells=edits,
        rows={layout.reference(line.number): SKIP for line, names in rows if not names},
    )
    names = label(columns)
    return Question(
        f"rota in {layout.key}",
        f"“{names}”各列都是值班的人，是否都计入时长？已建立值班的，也可在该值班中点“导入值班表”。",
        f"“{names}” all name people on duty. Do they all get the row's hours? "
        "For a standing duty, you can use its Import a rota instead.",
        [Option("各列的人都计入", "Yes, everyone in these columns", joined)],
    )
