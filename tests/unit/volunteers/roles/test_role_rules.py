"""Rules for granting roles and for ranking their holders."""

import pytest

from services.volunteers.people.domain import roles


def held(role: str, path: str) -> dict[str, str]:
    return {"role": role, "organisation_id": path.strip("/")[-1:], "organisation_path": path}


@pytest.mark.parametrize(
    ("mine", "role", "path", "may"),
    [
        (held("administrator", "/a/"), "administrator", "/a/b/", True),
        (held("administrator", "/a/b/"), "administrator", "/a/", False),
        (held("coordinator", "/a/"), "organiser", "/a/b/", True),
        (held("coordinator", "/a/"), "coordinator", "/a/b/", False),
        (held("coordinator", "/a/b/"), "organiser", "/a/c/", False),
        (held("organiser", "/a/"), "organiser", "/a/", False),
    ],
)
def test_who_gives_which_role(mine: dict[str, str], role: str, path: str, may: bool) -> None:
    assert roles.can_grant([mine], role, path) is may


def test_nobody_touches_an_account_above_her() -> None:
    coordinator = {"_id": "c", "grants": [held("coordinator", "/a/")]}
    administrator = {"_id": "x", "grants": [held("administrator", "/a/")]}
    roles.check_rank(administrator, coordinator)
    roles.check_rank(coordinator, {"_id": "o", "grants": [held("organiser", "/a/b/")]})
    roles.check_rank(coordinator, coordinator)
    with pytest.raises(roles.RanksAbove):
        roles.check_rank(coordinator, administrator)


def test_a_role_stands_once() -> None:
    one = held("organiser", "/a/")
    assert roles.with_role([one], one) == [one]
    assert roles.without_role([one], "organiser", "a") == []
