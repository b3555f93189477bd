"""Match entered details to a person. Exactly one record must agree with all the details."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from shared.people.details import PersonDetails, is_age
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.time.births import can_be_same_birth, is_full_date

MAX_CANDIDATES = 20


class PersonNotFound(Invalid):
    zh = "没有找到“{text}”，请核对姓名或志愿者编号。"
    en = "No one was found for “{text}”. Check the name or volunteer number."


class PersonUnclear(Invalid):
    zh = "无法确定“{text}”是哪一位，请改填其中一个编号：{candidates}。"
    en = "It is not clear who “{text}” is. Enter one of these numbers: {candidates}."


@dataclass(frozen=True, slots=True)
class Match:
    """The matched ``person``, or else the ``candidates`` that somebody has to choose from."""

    person: Document | None = None
    candidates: Sequence[Document] = ()


def match_person(
    details: PersonDetails,
    records: Sequence[Document],
    today: date,
    duplicates: Sequence[Document] = (),
) -> Match:
    """Pick the only record that agrees; otherwise list the closest first.

    A detail also agrees with a record if it agrees with one of the ``duplicates`` merged into it.
    """

    def count_differences(record: Document) -> int:
        merged = (row for row in duplicates if row.get("merged_into") == record["_id"])
        names = set(differences(details, record, today))
        return len(names.intersection(*(differences(details, row, today) for row in merged)))

    agreeing = [record for record in records if not count_differences(record)]
    if len(agreeing) == 1:
        return Match(agreeing[0])
    return Match(candidates=(agreeing or sorted(records, key=count_differences))[:MAX_CANDIDATES])


def differences(details: PersonDetails, record: Document, today: date) -> list[str]:
    """Name the given details that the record contradicts or cannot confirm."""
    agrees = {
        "name": not details.words or normalise_name(details.name) == normalise_name(record["name"]),
        "number": details.number in (None, record["number"]),
        "phone": details.phone in (None, record.get("phone")),
        "sex": details.sex in (None, record.get("sex")),
        "birth_date": _birth_agrees(details, record, today),
    }
    return [name for name, is_same in agrees.items() if not is_same]


def _birth_agrees(details: PersonDetails, record: Document, today: date) -> bool:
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
