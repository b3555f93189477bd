"""Generated people are valid, distinct and the same each time."""

from datetime import date
from random import Random

from deploy.county.people import identity_number, make_people, phone_of
from services.volunteers.core.people.domain.documents import check_matches_holder, parse_document
from services.volunteers.core.records.domain.formats import parse_name
from shared.parsing.phones import parse_phone

TODAY = date(2026, 3, 1)
DISTRICTS = ("330726", "330702")
PEOPLE = make_people(3_000, DISTRICTS, TODAY)


def test_id_numbers_match_their_holders() -> None:
    for person in PEOPLE:
        profile = person.profile
        document = parse_document(profile["identity"]["kind"], profile["identity"]["number"])
        check_matches_holder(document, date.fromisoformat(profile["birth_date"]), profile["sex"])
        assert parse_name(profile["name"]) == profile["name"]


def test_documents_and_phones_are_distinct_and_names_nearly_so() -> None:
    assert len({person.profile["identity"]["number"] for person in PEOPLE}) == len(PEOPLE)
    assert len({person.phone for person in PEOPLE}) == len(PEOPLE)
    assert len({person.profile["name"] for person in PEOPLE}) > 2_500
    assert len({phone_of(index) for index in range(100_000)}) == 100_000


def test_phone_numbers_are_valid() -> None:
    assert all(parse_phone(person.phone, "CN") == f"+86{person.phone}" for person in PEOPLE[:200])


def test_generation_is_reproducible() -> None:
    assert make_people(50, DISTRICTS, TODAY) == PEOPLE[:50]


def test_children_come_with_a_guardian() -> None:
    children = [person for person in PEOPLE if person.profile["birth_date"] > "2012-03-01"]
    assert children
    assert all(person.profile["guardian"]["accompanies"] for person in children)


def test_an_id_number_gets_the_standards_check_character() -> None:
    """The example in GB 11643, the ID number standard: 11010519491231002 ends in X."""

    class Fixed(Random):
        def randrange(self, *_: object) -> int:
            return 1

    assert identity_number("110105", date(1949, 12, 31), "female", Fixed())[:17] == (
        "11010519491231002"
    )
    assert identity_number("110105", date(1949, 12, 31), "female", Fixed())[17] == "X"
