"""Erasure finds contact details as people type them, and changes nothing else."""

import pytest

from shared.privacy.redaction import Redactor

REDACTOR = Redactor(["v1"], ["+8613755501234", "lan@example.org"])


@pytest.mark.parametrize(
    "contact",
    [
        "13755501234",
        "137 5550 1234",
        "+86 137-5550-1234",
        "１３７５５５０１２３４",
        "Lan@Example.org",
    ],
)
def test_contacts_are_removed_from_text(contact):
    assert REDACTOR.has_contact(contact)
    assert REDACTOR.redact({"notes": [f"请联系{contact}。"]}) == {"notes": ["请联系***。"]}


@pytest.mark.parametrize(
    "text",
    [
        "913755501234",
        "137555012345",
        "alan@example.org",
        "lan@example.org.cn",
        "abcdef13755501234abcdefa",
    ],
)
def test_similar_values_stay(text):
    assert REDACTOR.redact(text) == text


def test_only_the_owner_of_a_walk_in_event_is_erased():
    def entered(volunteer_id):
        data = {"volunteer_id": volunteer_id, "name": "王兰", "phone": "+8613755501234"}
        return {"type": "activities.person_entered", "data": data}

    erased = REDACTOR.redact_event(entered("v1"))["data"]
    assert erased == {"volunteer_id": "v1", "name": "已注销志愿者", "phone": None}
    assert REDACTOR.redact_event(entered("v2")) == entered("v2")
