"""Erasure finds contact details as people type them, and changes nothing else.

REDACTOR erases the volunteer "v1", who has the given phone number and e-mail address.
"""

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


def test_a_walk_in_event_is_redacted_only_if_it_is_about_the_erased_volunteer():
    def make_person_entered_event(volunteer_id):
        data = {"volunteer_id": volunteer_id, "name": "王兰", "phone": "+8613755501234"}
        return {"type": "activities.person_entered", "data": data}

    erased = REDACTOR.redact_event(make_person_entered_event("v1"))["data"]
    assert erased == {"volunteer_id": "v1", "name": "已注销志愿者", "phone": None}
    assert REDACTOR.redact_event(make_person_entered_event("v2")) == make_person_entered_event("v2")


def test_a_dead_letter_with_a_whole_batch_is_redacted_event_by_event():
    def entered(volunteer_id, name):
        data = {"volunteer_id": volunteer_id, "name": name, "phone": None}
        return {"type": "activities.person_entered", "data": data}

    batch = REDACTOR.redact_event([entered("v1", "王兰"), entered("v2", "李梅")])
    assert batch == [entered("v1", "已注销志愿者"), entered("v2", "李梅")]
