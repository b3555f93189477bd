"""Rules for granting roles and for ranking their holders."""

import pytest

from services.volunteers.core.people.domain import roles


def grant_of(role: str, path: str) -> dict[str, str]:
    return {"role": role, "organisation_id": path.strip("/")[-1:], "organisation_path": path}


@pytest.mark.parametrize(
    ("own_grant", "role", "path", "allowed"),
    [
        (grant_of("administrator", "/a/"), "administrator", "/a/b/", True),
        (grant_of("administrator", "/a/b/"), "administrator", "/a/", False),
        (grant_of("coordinator", "/a/"), "organiser", "/a/b/", True),
        (grant_of("coordinator", "/a/"), "coordinator", "/a/b/", False),
        (grant_of("coordinator", "/a/b/"), "organiser", "/a/c/", False),
        (grant_of("organiser", "/a/"), "organiser", "/a/", False),
    ],
)
def test_granting_depends_on_role_and_scope(
    own_grant: dict[str, str], role: str, path: str, allowed: bool
) -> None:
    assert roles.can_grant([own_grant], role, path) is allowed


def test_nobody_can_change_an_account_of_higher_rank() -> None:
    coordinator = {"_id": "c", "grants": [grant_of("coordinator", "/a/")]}
    administrator = {"_id": "x", "grants": [grant_of("administrator", "/a/")]}
    roles.check_rank(administrator, coordinator)
    roles.check_rank(coordinator, {"_id": "o", "grants": [grant_of("organiser", "/a/b/")]})
    roles.check_rank(coordinator, coordinator)
    with pytest.raises(roles.RanksAbove):
        roles.check_rank(coordinator, administrator)


def test_role_is_stored_once_and_can_be_removed() -> None:
    grant = grant_of("organiser", "/a/")
    assert roles.with_role([grant], grant) == [grant]
    assert roles.without_role([grant], "organiser", "a") == []
