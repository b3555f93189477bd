"""Identity documents: formats, check characters, and the details that a number encodes.

``card(birth, place=area code)`` makes a valid 18-character number. ``DocumentMisspelt`` means a
wrong format, and ``DocumentMistyped`` a wrong check character or an impossible birth date.
Documents with the same ``key()`` count as the same document.
"""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.volunteers.core.people.domain import documents
from services.volunteers.core.people.domain.documents import (
    BirthDateDiffers,
    DocumentMisspelt,
    DocumentMistyped,
    SexDiffers,
    UnknownDocumentKind,
    check_matches_holder,
    parse_document,
)
from shared.parsing.identity_numbers import check_character
from tests.unit.volunteers.samples import card

VALID_NUMBER = "11010519491231002X"  # the example of GB 11643-1999


def test_example_from_the_standard_is_parsed() -> None:
    document = parse_document("resident_card", VALID_NUMBER)
    assert document.number == VALID_NUMBER
    assert (document.birth_date(), document.sex()) == (date(1949, 12, 31), "female")


@pytest.mark.parametrize(
    "spelling",
    [
        "11010519491231002x",
        "１１０１０５１９４９１２３１００２Ｘ",
        " 110105 19491231 002X ",
        "110105-19491231-002x",
    ],
)
def test_number_is_normalised(spelling: str) -> None:
    assert parse_document("resident_card", spelling).number == VALID_NUMBER


@pytest.mark.parametrize("place", ["110102", "320502", "422129", "513721"])
def test_abolished_districts_stay_valid(place: str) -> None:
    """320502 (沧浪区), 422129 and 513721 were abolished, but cards issued there stay valid."""
    assert parse_document("resident_card", card(place=place)).kind == "resident_card"


@given(
    st.integers(0, 16),
    st.integers(1, 9),
    st.dates(date(1900, 1, 1), date(2026, 1, 1)),
    st.integers(0, 499),
)
def test_any_single_wrong_digit_is_detected(
    place: int, step: int, birth: date, sequence: int
) -> None:
    number = card(birth.strftime("%Y%m%d"), sequence=sequence)
    mistyped = number[:place] + str((int(number[place]) + step) % 10) + number[place + 1 :]
    with pytest.raises((DocumentMistyped, DocumentMisspelt)):
        parse_document("resident_card", mistyped)


@pytest.mark.parametrize(
    "number",
    [
        "",
        "110105491231002",
        "1101051949123100",
        "11010519491231002A",
        "X10105194912310021",
        "９" * 30,
    ],
)
def test_malformed_number_is_refused(number: str) -> None:
    with pytest.raises(DocumentMisspelt):
        parse_document("resident_card", number)


def test_impossible_birth_date_is_refused() -> None:
    with pytest.raises(DocumentMistyped):
        parse_document("resident_card", card("19800230"))


@pytest.mark.parametrize(
    ("kind", "number"),
    [
        ("passport", "EA1234567"),
        ("passport", "g12345678"),
        ("passport", "C01X00T47"),
        ("hk_macau_permit", "H1234567801"),
        ("hk_macau_permit", "m12345678"),
        ("taiwan_permit", "12345678"),
        ("residence_permit", card(place="810000", sequence=1)),
        ("residence_permit", card(place="830000", sequence=1)),
        ("foreigner_card", card(place="911840", sequence=1)),
        ("foreigner_card", "USA311234567890"),
    ],
)
def test_each_document_kind_accepts_its_format(kind: str, number: str) -> None:
    assert parse_document(kind, number).kind == kind


@pytest.mark.parametrize(
    ("kind", "number"),
    [
        ("passport", "E123"),
        ("passport", "EA123456789"),
        ("hk_macau_permit", "K12345678"),
        ("taiwan_permit", "1234567"),
        ("residence_permit", card(sequence=1)),
        ("resident_card", card(place="810000", sequence=1)),
        ("resident_card", card(place="911840", sequence=1)),
        ("foreigner_card", card(sequence=1)),
        ("foreigner_card", "US3112345678901"),
    ],
)
def test_number_in_another_kinds_format_is_refused(kind: str, number: str) -> None:
    with pytest.raises(DocumentMisspelt):
        parse_document(kind, number)


def test_an_unknown_kind_is_refused() -> None:
    with pytest.raises(UnknownDocumentKind):
        parse_document("library_card", VALID_NUMBER)


def test_a_passport_belongs_to_its_country() -> None:
    chinese, french = (
        parse_document("passport", "12AB34567"),
        parse_document("passport", "12AB34567", "fra"),
    )
    assert chinese.key() != french.key()
    with pytest.raises(DocumentMisspelt):
        parse_document("passport", "12AB34567", "France")


def test_renewals_of_a_permit_are_one_document() -> None:
    first, renewed = (parse_document("hk_macau_permit", f"H12345678{end}") for end in ("", "02"))
    assert first.key() == renewed.key()


def test_birth_date_and_sex_must_match_the_number() -> None:
    document = parse_document("resident_card", VALID_NUMBER)
    check_matches_holder(document, date(1949, 12, 31), "female")
    with pytest.raises(BirthDateDiffers):
        check_matches_holder(document, date(1949, 12, 30), "female")
    with pytest.raises(SexDiffers):
        check_matches_holder(document, date(1949, 12, 31), "male")
    check_matches_holder(parse_document("passport", "EA1234567"), date(2000, 1, 1), "male")


def test_repr_hides_the_number() -> None:
    assert VALID_NUMBER not in repr(parse_document("resident_card", VALID_NUMBER))


def test_every_check_character_occurs() -> None:
    characters = {check_character(f"{number:017d}") for number in range(40)}
    assert characters == set("0123456789X")
    assert set(documents.KINDS) >= {"resident_card", "foreigner_card"}
