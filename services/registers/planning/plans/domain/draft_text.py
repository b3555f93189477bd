"""Positions in a draft's text. Repairs never change that text, so a position stays valid.

A position does not count white space, which browsers and clipboards change. In "1. Hold talks",
"Hold" is at position 2 and "talks" at 6.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate

from services.registers.planning.plans.domain.document import (
    TextBlock,
    compact,
    full_text,
    index_of,
    new_block,
)
from services.registers.planning.plans.domain.outline import Source
from services.registers.planning.plans.domain.outline_dates import has_period, is_schedule
from services.registers.planning.plans.domain.review import Draft
from shared.refusal import Invalid

_SENTENCE_ENDS = "。；！？"


class WordsNotFound(Invalid):
    zh = "这一段里没有这些文字。请照原文选取，不要改写。"
    en = "These words are not in this paragraph. Use them as they are written."


class WordsRepeated(Invalid):
    zh = "这些文字在这一段里出现了{count}次，请多选几个字。"
    en = "These words occur {count} times in this paragraph. Include a few more."


class DraftText:
    """Converts between blocks, words and positions."""

    def __init__(self, blocks: Sequence[TextBlock]) -> None:
        self.blocks = blocks
        texts = [compact(full_text(block)) for block in blocks]
        self.starts = [0, *accumulate(map(len, texts))]
        """The position of each block, and of the text's end."""
        self._characters = "".join(texts)

    def index_at(self, position: int) -> int:
        """Return the index of the block that holds a position. The text's end is in the last."""
        return min(bisect_right(self.starts, position), len(self.blocks)) - 1

    def after_marker(self, position: int) -> int:
        """Move a position within a block's number to the start of its words."""
        index = self.index_at(position)
        marker = self.blocks[index]["marker"] if self.blocks[index]["text"] else ""
        return max(position, self.starts[index] + len(compact(marker)))

    def position_of(self, source: Source, first_block: int = 0) -> int:
        """Convert an offset in a block or its (row, column) cell to a position.

        ``source.start`` counts white space but not the marker. ``source.block`` is counted from
        ``first_block``, where the range that was read begins.
        """
        index = first_block + source.block
        block = self.blocks[index]
        before = block["marker"]
        own = block["text"]
        if source.cell:
            top, left = source.cell
            rows = [*block["rows"][:top], block["rows"][top][:left]]
            before = "".join(cell["text"] for row in rows for cell in row)
            own = block["rows"][top][left]["text"]
        return self.starts[index] + len(compact(before + own[: source.start]))

    def find(self, block_id: str, words: str, occurrence: int | None) -> range:
        """Return the positions of words that begin in a block, and may run on into the next.

        Raises NoSuchBlock, WordsNotFound, WordsRepeated.

        ``occurrence`` counts from 1. With None, the words must occur only once.
        """
        index = index_of(self.blocks, block_id)
        wanted = compact(words)
        start = self.starts[index]
        end = self.starts[index + 1]
        positions = [at for at in range(start, end) if self._characters.startswith(wanted, at)]
        if not wanted or len(positions) < (occurrence or 1):
            raise WordsNotFound(field="words")
        if len(positions) > 1 and not occurrence:
            raise WordsRepeated(field="words", count=len(positions))
        position = positions[(occurrence or 1) - 1]
        return range(position, position + len(wanted))

    def occurrence_at(self, position: int, words: str) -> int:
        """Return the number that makes ``find`` choose the words at this position."""
        positions = range(self.starts[self.index_at(position)], position + 1)
        wanted = compact(words)
        return sum(self._characters.startswith(wanted, at) for at in positions)

    def schedule_at(self, position: int) -> str:
        """Return the words that date a position: its line or table row, or a schedule above it.

        A schedule is a line that only names a time, such as 3月：. The search goes up through
        parents and unnumbered lines, as far as a top heading. A line such as 完成时限：6月 dates
        the work above it, so it ends the search with "".
        """
        index = self.index_at(position)
        block = self.blocks[index]
        start = self.starts[index]
        line = full_text(block).split("\n")[self.words(start, position + 1).count("\n")]
        if block["rows"] or has_period(line):
            return line
        level = block["level"] or float("inf")
        for above in reversed(self.blocks[:index]):
            is_parent = 0 < above["level"] < level
            if is_parent or not above["level"]:
                is_label = above["text"].startswith((*"（(", "完成", "时"))  # of the text before it
                if is_schedule(above["text"]):
                    return "" if is_label else above["text"]
                if above["kind"] in ("title", "heading") and above["level"] <= 1:
                    break
                level = above["level"] or level
        return ""

    def words(self, start: int, end: int) -> str:
        """Return the text between two positions as it is written, with a line for each block."""
        lines = []
        for index in range(self.index_at(start), self.index_at(end - 1) + 1):
            text = full_text(self.blocks[index])
            offset = self.starts[index]
            lines.append(text[_index(text, start - offset) : _index(text, end - offset)])
        return "\n".join(lines).strip()


def _index(text: str, count: int) -> int:
    """Return the index of the character that has ``count`` visible characters before it."""
    match = re.match(rf"\s*(?:\S\s*){{{max(count, 0)}}}", text)
    return match.end() if match else len(text)


def cut_at_added_items(draft: Draft, keys: Iterable[str], new_ids: Iterator[str]) -> None:
    """Give an item that was added at the start of a sentence a run-in block, as its own text."""
    text = DraftText([*draft["blocks"]])
    items = [draft["items"][key] for key in keys]
    # Go backwards, so that inserting a block does not shift the indexes still to be used.
    for item in sorted(items, key=lambda item: -item["position"]):
        index = text.index_at(item["position"])
        block = draft["blocks"][index]
        cut = _index(block["text"], item["position"] - text.after_marker(text.starts[index]))
        head = block["text"][:cut]
        tail = block["text"][cut:]
        is_body = block["kind"] in ("heading", "prose", "introduction")
        if item["is_added"] and is_body and head and tail and head[-1] in _SENTENCE_ENDS:
            added = new_block(next(new_ids), "prose", tail)
            block["text"] = head
            added["is_run_in"] = True
            draft["blocks"].insert(index + 1, added)
            # ``last`` is the index of the last block that counts as the plan.
            draft["last"] += 1
            for other in items:
                if other["block"] == block["id"] and other["position"] >= item["position"]:
                    other["block"] = added["id"]
