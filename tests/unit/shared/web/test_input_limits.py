"""Oversized or unstorable input is refused before it is processed."""

from typing import Any

import pytest
from marshmallow import ValidationError, fields, validate

from shared.web.schemas import Input, PastedText, Text


class Word(Text):
    """A field that counts how many values it has validated."""

    looked = 0

    def _deserialize(self, *given: Any, **more: Any) -> str:
        type(self).looked += 1
        return super()._deserialize(*given, **more)


class Person(Input):
    skills = fields.List(Word(max=5), validate=validate.Length(max=3))
    name = Text(required=True)


class Team(Input):
    people = fields.List(
        fields.Nested(Person()), data_key="members", validate=validate.Length(1, 2)
    )


@pytest.mark.parametrize(
    ("schema", "body", "where"),
    [
        (Person(), {"skills": [""] * 30_000}, {"skills": ["Longer than maximum length 3."]}),
        (Team(), {"members": [{}] * 3}, {"members": ["Longer than maximum length 2."]}),
        (
            Team(),
            {"members": [{"skills": ["a"] * 4}]},
            {"members": {0: {"skills": ["Longer than maximum length 3."]}}},
        ),
    ],
)
def test_a_lists_length_is_checked_before_its_items(schema: Input, body: Any, where: Any) -> None:
    Word.looked = 0
    with pytest.raises(ValidationError) as no:
        schema.load(body)
    assert (no.value.messages, Word.looked) == (where, 0)


def test_a_list_within_the_limit_is_accepted() -> None:
    assert Person().load({"name": "王", "skills": ["急救"] * 3})["skills"] == ["急救"] * 3
    with pytest.raises(ValidationError) as no:
        Person().load({"skills": ["far too long"]})
    assert set(no.value.messages) == {"skills", "name"}


@pytest.mark.parametrize("sign", ["\x00", "\x1b", "\x85", "\ufffe", "\uffff"])
def test_characters_that_documents_cannot_hold_are_refused(sign: str) -> None:
    """One such character in a title would break the plan's Word download."""
    with pytest.raises(ValidationError) as no:
        Text().deserialize(f"a{sign}b")
    assert no.value.messages == ["Contains characters that cannot be saved."]


def test_a_pasted_table_is_refused_with_the_line_of_its_control_character() -> None:
    with pytest.raises(ValidationError) as no:
        PastedText().deserialize("3月2日 王芳\r\n3月3日 李\x02梅")
    assert no.value.messages == ["Line 2 contains characters that cannot be saved."]


def test_line_breaks_pasted_from_word_are_kept() -> None:
    assert Text().deserialize("第一行\v第二行\f") == "第一行\n第二行"
