"""Compare the name of a register's column with a sheet's heading, and rate their likeness.

The caller assigns the best pairs first, by certainty and then by score. Equal results are a tie for
the user to settle, and a negative score stops a group of subheadings from being added up.
"""

import re
from enum import IntEnum
from itertools import pairwise
from typing import NamedTuple

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.domain.definitions import RegisterColumn
from shared.imports.layout import Heading
from shared.imports.place_names import name_key

# A character too common in headings to relate two of them: 发 or 量, but not 米.
_PLAIN_WORD = re.compile("[发放领取慰问物资品数量名称类型别情况人员金额]")


class Certainty(IntEnum):
    UNLIKELY = 0
    """Only listed among the options of a question."""
    UNKNOWN = 1
    """Offered unticked."""
    LIKELY = 2
    """Assigned, for the user to confirm."""
    SURE = 3
    """Preferred to a likely one."""


class Likeness(NamedTuple):
    """The verdict on one column and one heading. A higher ``score`` means a closer match."""

    certainty: Certainty
    score: int


class NamePair:
    """The words of a register's column beside those of a heading."""

    def __init__(self, column: RegisterColumn, heading: Heading) -> None:
        self.column = column
        self.heading = heading
        self.column_name = words.unify(words.subject_of(column["name"]))
        self.parts = [words.unify(words.subject_of(part)) for part in heading.parts]
        self.heading_name = "".join(self.parts)
        column_qualifiers = words.find_all(words.QUALIFIERS, name_key(column["name"]))
        qualifiers = words.find_all(words.QUALIFIERS, name_key("".join(heading.parts)))
        self.shared_qualifiers = (column_qualifiers & qualifiers) - {"part"}
        # The qualifiers that only one of the two names has.
        self.differences = column_qualifiers ^ qualifiers
        if self.shared_qualifiers:  # 其中妇女 is 妇女人数
            self.differences.discard("part")
        self.column_subjects = words.find_all(words.SUBJECTS, self.column_name)
        self.heading_subjects = words.find_all(words.SUBJECTS, self.heading_name)

    @property
    def is_equal(self) -> bool:
        return self.column_name in (self.heading_name, *self.parts[-1:])

    @property
    def is_contained(self) -> bool:
        pairs = (
            sorted((self.column_name, text), key=len)
            for text in (self.heading_name, *self.parts[-1:])
        )
        return any(len(short) > 1 and short in long for short, long in pairs)

    @property
    def is_related(self) -> bool:
        """Whether one name contains the other, or both have a subject in common."""
        return self.is_contained or bool(self.column_subjects & self.heading_subjects)

    @property
    def shared_words(self) -> int:
        """The number of two-character sequences of the column's name that the heading has too."""
        return sum(
            first + second in self.heading_name for first, second in pairwise(self.column_name)
        )

    @property
    def shares_letter(self) -> bool:
        """Whether the names have a telling character in common, as 大米 and 香米 do."""
        return not set(_PLAIN_WORD.sub("", self.column_name)).isdisjoint("".join(self.parts[-1:]))
