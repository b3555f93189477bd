"""Decide whom a line of a list means: this woman, a new woman, or a question.

``match_person`` compares a line with records, of which exactly one must agree with all its details.
``decide`` turns that match, and any doubt that the line or the rest of its list raises, into the
``Decision`` that pasted lists, sheets, rotas and the import of people follow. Only an answer from
staff settles a question.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Literal

from shared.json_types import JsonDict
from shared.people.details import PersonDetails, is_age
from shared.refusal import Invalid
from shared.storage.names import normalise_name
from shared.time.births import can_be_same_birth, is_full_date
from shared.time.dates import ADULT_AGE

MAX_CANDIDATES = 20
# Words that say which of two women is meant: the elder, "the mother-in-law", "of the east end".
_NAMESAKE_MARK = re.compile(
    "[大小老甲乙丙一二三A-C]|[大小老高矮]的|年[长轻]的?|[高矮]个子?|[东西南北][头边街院]的?"
    "|婆婆|儿?媳妇?|妈妈?|母亲|女儿|姐姐?|妹妹?|嫂子|弟媳|奶奶|外婆|孙女|老公|丈夫|儿子"
)

Doubt = Literal[
    "cancelled",  # the line reads like a cancellation
    "cancelled_elsewhere",  # another line with her name does
    "mentioned",  # the name may only be part of somebody else's remark
    "repeated",  # another line has the same name
    "on_shift",  # her name was typed for a shift that has her already
    "marked",  # a mark such as （大） says that there is a namesake
    "former",  # the name is that of a woman who has left or died
    "uncertain",  # several people fit, a detail differs, or the name only resembles a known one
    "unknown",  # nobody fits, and the text may not be a new person's name
]


class PersonNotFound(Invalid):
    zh = "没有找到“{text}”，请核对姓名或志愿者编号。"
    en = "No one was found for “{text}”. Check the name or volunteer number."


class PersonUnclear(Invalid):
    zh = "无法确定“{text}”是哪一位，请改填其中一个编号：{candidates}。"
    en = "It is not clear who “{text}” is. Enter one of these numbers: {candidates}."


@dataclass(frozen=True, slots=True)
class Match:
    """The matched ``person``, or else the ``candidates`` that somebody has to choose from."""

    person: JsonDict | None = None
    candidates: Sequence[JsonDict] = ()

    @classmethod
    def among(cls, fitting: Sequence[JsonDict], possible: Sequence[JsonDict] = ()) -> "Match":
        """Match the only one who fits. If nobody does, the ``possible`` people are offered."""
        return cls(fitting[0]) if len(fitting) == 1 else cls(candidates=fitting or possible)

    @property
    def people(self) -> list[JsonDict]:
        return [self.person, *self.candidates] if self.person else [*self.candidates]


@dataclass(frozen=True, slots=True)
class Decision:
    """A known ``person``, or a ``doubt`` with the ``candidates`` to offer, or else a new woman."""

    person: JsonDict | None = None
    doubt: Doubt | None = None
    candidates: Sequence[JsonDict] = ()


def decide(match: Match, doubt: Doubt | None = None) -> Decision:
    """Decide on a line, given its match and any doubt that it or the rest of its list raises.

    >>> fang = {"name": "王芳", "status": "active"}
    >>> decide(Match(fang)).person == fang, decide(Match()) == Decision()
    (True, True)
    >>> decide(Match(fang), "repeated").doubt, decide(Match(fang | {"status": "left"})).doubt
    ('repeated', 'former')
    """
    people = match.people
    if doubt == "unknown" and people:
        doubt = None
    if not doubt and people and all(map(is_former, [match.person] if match.person else people)):
        doubt = "former"
    if not doubt and people and not match.person:
        doubt = "uncertain"
    if doubt:
        return Decision(doubt=doubt, candidates=people)
    return Decision(match.person, candidates=match.candidates)


def is_namesake_mark(word: str) -> bool:
    """Check whether the word tells namesakes apart, as 大 (the elder) does in 刘英（大）."""
    return bool(_NAMESAKE_MARK.fullmatch(word))


def may_live_in(person: Mapping[str, Any], village_paths: Iterable[str]) -> bool:
    """Check her village. Somebody who is filed under a town may live in any of its villages."""
    home: str = person["organisation_path"]
    return any(home.startswith(path) or path.startswith(home) for path in village_paths)


def is_former(person: Mapping[str, object]) -> bool:
    """Check whether she has left or died. A merged duplicate also has the status "left"."""
    return person.get("status") == "left" and not person.get("merged_into")


def are_told_apart(first: PersonDetails, second: PersonDetails, today: date) -> bool:
    """Check whether two lines with one name give details that cannot both be one woman's."""
    pairs = ((first.number, second.number), (first.phone, second.phone), (first.sex, second.sex))
    if any(one and other and one != other for one, other in pairs):
        return True
    one_birth = first.birth_date(today)
    other_birth = second.birth_date(today)
    return bool(one_birth and other_birth and abs(one_birth.year - other_birth.year) > 1)


def only_adds(details: PersonDetails, record: JsonDict, today: date) -> bool:
    """Check whether a line differs from a record only by details that the record lacks.

    A minor's age never fits a record without one, which may be her adult namesake's.
    """
    born = details.birth_date(today)
    is_adult = born is not None and today.year - born.year > ADULT_AGE
    blanks = {name for name in ("phone", "sex") if not record.get(name)}
    if is_adult and not (record.get("birth_date") or record.get("stated_age")):
        blanks.add("birth_date")
    return blanks.issuperset(differences(details, record, today))


def match_person(
    details: PersonDetails,
    records: Sequence[JsonDict],
    today: date,
    duplicates: Sequence[JsonDict] = (),
) -> Match:
    """Pick the only record that agrees; otherwise list the closest first.

    A detail also agrees with a record if it agrees with one of the ``duplicates`` merged into it.
    """

    def count_differences(record: JsonDict) -> int:
        merged = (row for row in duplicates if row.get("merged_into") == record["_id"])
        names = set(differences(details, record, today))
        return len(names.intersection(*(differences(details, row, today) for row in merged)))

    agreeing = [record for record in records if not count_differences(record)]
    if len(agreeing) == 1:
        return Match(agreeing[0])
    return Match(candidates=(agreeing or sorted(records, key=count_differences))[:MAX_CANDIDATES])


def differences(details: PersonDetails, record: JsonDict, today: date) -> list[str]:
    """Name the given details that the record contradicts or cannot confirm."""
    agrees = {
        "name": not details.words or normalise_name(details.name) == normalise_name(record["name"]),
        "number": details.number in (None, record["number"]),
        "phone": details.phone in (None, record.get("phone")),
        "sex": details.sex in (None, record.get("sex")),
        "birth_date": _birth_agrees(details, record, today),
    }
    return [name for name, is_same in agrees.items() if not is_same]


def _birth_agrees(details: PersonDetails, record: JsonDict, today: date) -> bool:
    stored: str = record.get("birth_date", "")
    if not details.born:
        return details.age is None or (bool(stored) and is_age(details.age, stored, today))
    by_name_only = record.get("by_name_only") or not record.get("identified", True)
    if by_name_only and is_estimated_birth(stored, record):
        return abs(int(stored[:4]) - int(details.born[:4])) <= 1
    return bool(stored) and can_be_same_birth(stored, details.born)


def is_estimated_birth(born: str, record: Mapping[str, object]) -> bool:
    """Check whether the birth date of someone entered by name may have been derived from an age.

    An age that is given on site is stored as a birth date on the first of a month.
    """
    return is_full_date(born) and born.endswith("-01") and not record.get("from_list")
