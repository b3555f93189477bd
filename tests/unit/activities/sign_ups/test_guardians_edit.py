"""A guardian's edit replaces what she gave for her child, and nothing of a merged profile's."""

import pytest

from services.activities.core.sign_ups.domain import originals
from services.activities.core.sign_ups.domain.guardian_responses import carry_edit


def responses(diet, contact):
    return {
        "answers": [{"question_id": "diet", "question": "饮食禁忌？", "answer": diet}],
        "emergency_contact": contact and {"name": contact, "phone": "13800001111"},
    }


def edit_merged_child(duplicates_author, mothers_contact):
    """Return the child's answers and contacts after her mother has changed both."""
    given = responses("不吃辣", mothers_contact)
    parts = [
        {"origin": "child", "signed_up_by": "mother", **given},
        {"origin": "duplicate", "signed_up_by": duplicates_author, **responses("花生过敏", "外婆")},
    ]
    family = {"guardian_id": "mother", "signed_up_by": "mother"}
    mother = {"volunteer_id": "mother", **family, **given}
    child = {"volunteer_id": "child", "originals": parts, **family}
    child |= originals.combine_responses(parts)
    child |= carry_edit(mother, responses("素食", "舅舅"), child)
    return (
        [answer["answer"] for answer in child["answers"]],
        [contact["name"] for contact in originals.list_contacts(child)],
    )


@pytest.mark.parametrize("author", ["duplicate", "father"])
@pytest.mark.parametrize("mothers_contact", ["爷爷", None])
def test_what_somebody_else_gave_stays_listed(author, mothers_contact):
    assert edit_merged_child(author, mothers_contact) == (["素食", "花生过敏"], ["舅舅", "外婆"])


def test_what_the_guardian_gave_for_either_profile_is_replaced():
    assert edit_merged_child("mother", None) == (["素食"], ["舅舅"])
