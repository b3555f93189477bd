"""Turn a row of a list of people into a registration, asking about what it leaves open."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import date
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.people.domain import documents
from services.volunteers.core.people.domain.documents import (
    GuardianNeeded,
    IdentityDocument,
    placeholder_document,
)
from services.volunteers.core.people.domain.volunteers import ConsentMissing
from services.volunteers.core.registration.operations.cells import parse_phones
from services.volunteers.core.registration.operations.register import Registration
from shared.contracts.volunteer_fields import FIELDS
from shared.imports.births import BirthCell, parse_birth
from shared.imports.columns import CellMissing
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.questions import Question, answer
from shared.parsing.dates import DayUnclear
from shared.parsing.phones import PhoneUnreadable
from shared.refusal import Invalid, Refusal
from shared.time.births import is_full_date

LEAVE_OUT = "leave out"
AGES = Question(
    "ages",
    "出生日期一栏有的填的是年龄。年龄不能换算成出生日期，这些人的出生日期是否暂不填写？",
    "Some birth dates are given as ages, which are not turned into dates. Leave those empty?",
    [answer("ages", LEAVE_OUT, "暂不填写，以后补填", "Leave them empty for now")],
)
LANDLINES = Question(
    "landlines",
    "有的座机号没有区号，无法保存。可以在单元格里补上区号，或者先不填这些电话。",
    "Some landline numbers lack an area code and cannot be stored. Add it, or leave them out.",
    [answer("landlines", LEAVE_OUT, "不填这些电话", "Leave these numbers out")],
)


class AgeIsNoBirthDate(Invalid):
    zh = "这是年龄，不是出生日期。"
    en = "This is an age, not a date of birth."


class Doubts:
    """The open questions of one row, collected so that all are asked at once."""

    def __init__(self) -> None:
        self.errors: list[Refusal] = []

    @contextmanager
    def collecting(self) -> Iterator[None]:
        """Keep an error that comes with a question, and go on."""
        try:
            yield
        except Refusal as error:
            if not error.questions:
                raise
            self.errors.append(error)

    def attached_to(self, error: Refusal) -> Refusal:
        questions = (question for each in (error, *self.errors) for question in each.questions)
        return error.asking(*{question.key: question for question in questions}.values())


def leave_out_ages(layout: Layout) -> None:
    """Ignore ages in the birth date column, without asking.

    The question would have only one answer, so the review lists it as an assumption instead.
    """
    headings = layout.headings_of("birth_date")
    for text in (text for heading in headings for text in layout.texts(heading)):
        with suppress(Invalid):
            if 0 < len(text) <= len("100周岁") and parse_birth(text).age is not None:
                zh = f"出生日期写的是年龄的（如“{text}”）→ 不填，以后可补填"
                en = f"An age as the birth date, such as “{text}” → left empty, to be added later"
                layout.assume(AGES.key, LEAVE_OUT, (zh, en))
                return


def read_document(values: Mapping[str, Any]) -> IdentityDocument | None:
    if not values["identity_number"]:
        return None
    return documents.parse_document(
        values["identity_kind"] or documents.RESIDENT_CARD,
        values["identity_number"],
        values["identity_country"] or "",
    )


def read_phones(row: ParsedRow, region: str, doubts: Doubts) -> list[str]:
    """Return the row's phone numbers, of which the first is stored. Raises PhoneUnreadable."""
    text = row.values["phone"]
    phones = parse_phones(text, region) if text else []
    # A cell that parses but gives no number is a landline without its area code.
    if text and not phones and row.answers.get(LANDLINES.key) != LEAVE_OUT:
        doubts.errors.append(PhoneUnreadable(field="phone").asking(LANDLINES))
    return phones


def read_birth_date(
    row: ParsedRow, document: IdentityDocument | None, today: date, doubts: Doubts
) -> str:
    """Return the birth date as precisely as it is given, or "".

    The full date in an ID number wins over a cell such as 1979.08, but must agree with it.

    A cell's ``readings`` are the dates that it may mean: 1979.1 could be January or October. If
    several are plausible, the user is asked.
    """
    cell: BirthCell = row.values["birth_date"] or BirthCell()
    if from_id := document and document.birth_date():
        if cell.readings and not str(from_id).startswith(cell.readings):
            raise documents.BirthDateDiffers(field="birth_date")
        return str(from_id)
    if cell.age is not None and row.answers.get(AGES.key) != LEAVE_OUT:
        doubts.errors.append(AgeIsNoBirthDate(field="birth_date").asking(AGES))
    readings = cell.plausible(today)
    if len(readings) < 2:
        return "".join(readings)
    key = f"birth date: {' or '.join(readings)}"
    zh = f"{row.values['name']}的出生日期是哪一个？"
    en = f"When was {row.values['name']} born?"
    error = DayUnclear(field="birth_date", first=readings[0], second=readings[1])
    return row.choose(error, key, (zh, en), {text: text for text in readings})


def build_registration(
    row: ParsedRow,
    document: IdentityDocument | None,
    placeholder_key: str,
    details: tuple[Sequence[str], str, str],
    area: str | None,
    context: Context,
) -> Registration:
    """Build the registration from a row and its phones, birth date and sex.

    ``area`` is the default residence for those with a document; without it, that stays unknown.
    The caller asks about consent if the list has no such column. Raises ConsentMissing,
    CellMissing, GuardianNeeded.
    """
    values = row.values
    settings = context.settings
    (phones, born, sex) = details
    if values["consent"] is False:
        raise ConsentMissing(field="consent", version=settings.consent_version)
    if values["consent"] is None and "consent" in row.present:
        raise CellMissing(field="consent")
    guardian = _parse_guardian(values)
    if not (born or guardian) and gives_age_under(settings.guardian_age, values):
        raise GuardianNeeded(field="guardian", below=settings.guardian_age)
    # Such a profile counts as complete (not ``by_name_only``) even without an ID document.
    is_known_elsewhere = has_external_id(values) and sex and is_full_date(born)
    return Registration(
        name=values["name"],
        sex=sex,
        birth_date=born,
        phone=next(iter(phones), None),
        has_phone=bool(phones),
        email=values["email"],
        # This and ``organisation_id`` stay blank: the document is already parsed, and the caller
        # passes the organisation to ``build_person`` itself.
        identity={},
        document=document or placeholder_document(placeholder_key),
        residence_code=values["residence_code"] or (area if document else None),
        organisation_id="",
        consent_version=settings.consent_version,
        wants_email=bool(values["wants_email"]),
        language=values["language"] or "zh",
        **{field.name: values[field.name] for field in FIELDS if values.get(field.name)},
        guardian=guardian,
        by_name_only=not (document or is_known_elsewhere),
    )


def gives_age_under(limit: int, values: Mapping[str, Any]) -> bool:
    ages = (values["age"], values["birth_date"] and values["birth_date"].age)
    return any(age and age < limit for age in ages)


def has_external_id(values: Mapping[str, Any]) -> bool:
    """Check for an ID from another system. Without a source, it is only a serial number."""
    return bool(values["number"] or (values["source"] and values["external_id"]))


def _parse_guardian(values: Mapping[str, Any]) -> dict[str, Any] | None:
    if not (values["guardian_name"] or values["guardian_phone"]):
        return None
    return {
        "name": values["guardian_name"] or "",
        "relation": values["guardian_relation"] or "other",
        "phone": values["guardian_phone"] or "",
        "accompanies": values["guardian_accompanies"],
    }
