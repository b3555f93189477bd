"""What events say that the shifts of an activity give."""

from services.activities.programme.domain.role_credits import credit_types_by_shift

SERVES, LEARNS = {"name": "志愿者"}, {"name": "学员", "gives": "training"}


def test_a_helper_among_lessons_is_told_apart() -> None:
    both = {"shift_id": "a", "roles": [SERVES, LEARNS]}
    alone = {"shift_id": "b", "roles": [SERVES]}
    assert credit_types_by_shift([alone]) == {"b": {}}
    assert credit_types_by_shift([both, alone]) == {
        "a": {"gives": ["service", "training"]},
        "b": {"gives": ["service"]},
    }
