"""The credit types that events report for each shift.

A role's credit type (``gives``) says what its volunteers earn; the default is service hours.
"""

from services.activities.core.programme.domain.role_credits import credit_types_by_shift

SERVICE_ROLE, TRAINING_ROLE = {"name": "志愿者"}, {"name": "学员", "gives": "training"}


def test_credit_types_are_listed_only_when_a_role_is_not_service() -> None:
    both = {"shift_id": "a", "roles": [SERVICE_ROLE, TRAINING_ROLE]}
    alone = {"shift_id": "b", "roles": [SERVICE_ROLE]}
    assert credit_types_by_shift([alone]) == {"b": {}}
    assert credit_types_by_shift([both, alone]) == {
        "a": {"gives": ["service", "training"]},
        "b": {"gives": ["service"]},
    }
