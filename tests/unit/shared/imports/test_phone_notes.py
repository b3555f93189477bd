"""A phone with a note may be somebody else's, and is stored only after an answer."""

import pytest

from shared.imports.parsing import RowParser
from tests.unit.shared.imports.likely_answers_helpers import (
    COMMITTEE,
    FAMILIES,
    PEOPLE,
    PHONE,
    first_round,
)


def parse(importer, cell, choices=None):
    table = f"姓名,电话,职务,类别,建档依据|王兰,{cell.format(PHONE)},执委,低保,本人同意"
    row, problems = RowParser(importer[0]).parse(first_round(importer, table, choices)[0].rows[0])
    return row.values["phone"], [q for error, _ in problems for q in error.questions]


@pytest.mark.parametrize("importer", [PEOPLE, COMMITTEE, FAMILIES])
@pytest.mark.parametrize("cell", ["{}（儿子）", "老伴：{}", "{}非本人", "{} son", "{}(家)"])
def test_a_phone_with_a_note_is_left_out_or_confirmed(importer, cell):
    phone, [question] = parse(importer, cell)
    leave_out, keep = (option.choices for option in question.options)
    assert (phone, parse(importer, cell, leave_out)) == (None, (None, []))
    assert parse(importer, cell, keep)[0].endswith(PHONE)
    assert parse(importer, "{}（邻居）", keep)[1]
    assert PHONE not in str(question)


@pytest.mark.parametrize(
    "cell",
    ["{}（微信同号）", "本人手机{}", "{} 短号661234", "{} 办0575-85561234", "1.3800138000E+10"],
)
def test_a_harmless_note_needs_no_answer(cell):
    assert PHONE in parse(PEOPLE, cell)[0]
