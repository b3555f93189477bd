"""The outline of a written plan: its blocks in order, and the proposals read from them.

The blocks hold every character of the input in order, except white space: blank lines and the
spaces around a block or its marker are dropped, tabs between pasted cells become a table, and lines
that were wrapped are joined. ``clean_text`` first removes invisible and control characters.
Proposals only point into the blocks. A coordinator confirms them before they become records.
"""

from decimal import Decimal
from typing import Literal, NamedTuple

from shared.refusal import Invalid

MAX_CHARACTERS = 100_000
MAX_BLOCKS = 3_000
MAX_TITLE_LENGTH = 60

BlockKind = Literal[
    "title",
    "addressee",
    "introduction",
    "heading",
    "prose",
    "schedule",
    "table",
    "signature",
    "date",
]
Bound = Literal["exact", "at_least", "at_most", "about"]


class PlanUnreadable(Invalid):
    """Raised when a text or file cannot be read as a plan. The facts say why and what to do."""

    zh = "无法读取这份计划：{zh}。"
    en = "This plan cannot be read: {en}."


def too_long(field: str) -> PlanUnreadable:
    """Build the error for a plan over the limits."""
    return PlanUnreadable(
        field=field,
        zh=f"篇幅超过 {MAX_CHARACTERS} 字或 {MAX_BLOCKS} 个段落或目标，请删去附件或分成几份",
        en=f"it has more than {MAX_CHARACTERS:,} characters or {MAX_BLOCKS:,} paragraphs or "
        "targets; remove its annexes or split it",
    )


class Cell(NamedTuple):
    """A table cell. A merged cell holds its text once, at its top left; the rest are empty."""

    text: str
    columns: int = 1
    rows: int = 1


Rows = tuple[tuple[Cell, ...], ...]


class Block(NamedTuple):
    """A paragraph, a part of a paragraph or a table, which reads as ``marker`` + ``text``.

    A numbered paragraph that has no heading of its own is prose with a marker and a level.
    """

    kind: BlockKind
    text: str  # empty for a table; may hold line feeds in a title
    marker: str = ""  # the numbering as typed: 一、 （一） 1. 一是
    level: int = 0  # 1 is the outermost; 0 for a block that is neither a heading nor numbered
    is_run_in: bool = False  # whether it continues the paragraph of the block before it
    rows: Rows = ()  # a table's full grid: every row has a cell for every column


class Source(NamedTuple):
    """The words behind a proposal. They begin at ``start`` in the text of a block or its cell."""

    block: int  # an index into Outline.blocks
    start: int
    words: str
    cell: tuple[int, int] | None = None  # the row and column in a table


class Years(NamedTuple):
    """The year of a plan, or its first and last year."""

    first: int
    last: int
    source: Source


class Months(NamedTuple):
    """The months that a schedule states. 年底前 states no first month, and 3月起 no last."""

    first: int | None
    last: int | None
    source: Source
    year: int | None = None  # only if the words state it: 2026年3月
    ends_next_year: bool = False  # 11月至次年1月


class ItemProposal(NamedTuple):
    """A piece of work. Its text stays whole in the blocks; ``title`` is a short cut of it."""

    title: str
    source: Source
    last_block: int  # the item's text runs from source.block to this block
    section: int | None = None  # the block of the outermost heading above it
    months: Months | None = None


class TargetProposal(NamedTuple):
    """A number that the plan sets out to reach."""

    amount: Decimal  # 12000 for 1.2万; the lower end of a range
    unit: str  # as typed: 期, 人次, 元; "%" for a percentage; may be empty in English
    subject: str  # the thing counted, in the plan's words: 培训班
    source: Source  # the clause that states it
    item: int | None = None  # an index into Outline.items
    upper: Decimal | None = None  # 5 for 3-5个
    bound: Bound = "exact"
    qualifiers: tuple[str, ...] = ()  # as typed: 力争, 不少于, 每年, 每村, 到2025年
    is_yearly: bool = False  # 每年
    by_year: int | None = None  # 到2025年
    quantity: str = ""  # the number and unit as typed: 1.2万人次


class Outline(NamedTuple):
    """A plan as it was understood."""

    blocks: tuple[Block, ...]
    years: Years | None = None
    items: tuple[ItemProposal, ...] = ()
    targets: tuple[TargetProposal, ...] = ()
    notes: tuple[tuple[str, str], ...] = ()  # in Chinese and English: pictures left out, and so on


class Paragraph(NamedTuple):
    """A line of pasted text, or a paragraph or table of a file, before it is understood."""

    text: str
    level: int = 0  # the level of its heading style
    is_title: bool = False  # whether it has the title style
    rows: Rows = ()
