"""Whose answer is whose when a sign-up of three merged profiles is edited and then separated."""

from itertools import product

from services.activities.core.sign_ups.domain.originals import combine_responses, separate

PROFILES = ("holder", "first duplicate", "second duplicate")
PLACE = {"status": "accepted", "queue": None, "reason": None, "emergency_contact": None}


def answers_with(size):
    return [{"question_id": "vest", "answer": size}] if size else []


def test_an_edit_is_the_holders_unless_it_repeats_what_only_another_profile_answered():
    """The form shows the others' answers too, so saving one again must not make it hers."""
    for *given, edit in product((None, "S", "M", "L"), repeat=4):
        originals = [
            {**PLACE, "origin": origin, "answers": answers_with(size)}
            for origin, size in zip(PROFILES, given, strict=True)
        ]
        row = {**PLACE, "volunteer_id": "holder", "originals": originals}
        row |= combine_responses(originals) | {"answers": answers_with(edit)}

        parts = separate(row)

        own, *others = given
        expected = [own if edit and edit in others else edit, *others]
        assert [parts[origin]["answers"] for origin in PROFILES] == [*map(answers_with, expected)]
