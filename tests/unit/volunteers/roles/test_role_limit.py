"""A token with the maximum number of roles fits in a header and in a cookie."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from services.volunteers.core.people.domain.roles import TooManyRoles, with_role
from shared.contracts.volunteer_fields import MAX_LINKED_CHILDREN
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.security.tokens import compress_token, sign

MAX_HEADER_BYTES = 8_190  # the limit of nginx and gunicorn
MAX_COOKIE_BYTES = 4_096  # the limit of browsers (RFC 6265, 6.1)


def role(number: int, levels: int) -> dict[str, str]:
    """Build a role whose path shares no organisation with the others."""
    ids = [id_from(str(number), str(level)) for level in range(levels)]
    path = f"/{'/'.join(ids)}/"
    return {"role": "coordinator", "organisation_id": ids[-1], "organisation_path": path}


@pytest.mark.parametrize(("levels", "max_roles"), [(1, 113), (4, 42), (12, 15)])
def test_all_roles_fit_a_header_and_a_cookie(
    token_keys: tuple[str, str], levels: int, max_roles: int
) -> None:
    held: list[dict[str, str]] = []
    for _ in range(max_roles):
        held = with_role(held, role(len(held), levels))
    with pytest.raises(TooManyRoles):
        with_role(held, role(len(held), levels))
    assert len(with_role(held, held[0])) == len(held), "a repeated role does not count"
    grants = tuple(Grant(grant["role"], grant["organisation_path"]) for grant in held)
    ids = (id_from("her"), id_from("session"))
    name = "".join(chr(0x20000 + 797 * index) for index in range(50))
    identity = Identity(
        ids[0], "KH12345678", grants, provisional=True, session_id=ids[1], name=name
    )
    children = tuple(id_from("child", str(number)) for number in range(MAX_LINKED_CHILDREN))
    token = sign(
        replace(identity, child_ids=children),
        token_keys[0],
        at=datetime(2026, 11, 21, tzinfo=UTC),
        minutes=15,
    )
    assert len(f"Authorization: Bearer {token}") <= MAX_HEADER_BYTES
    assert len(f"session={compress_token(token)}") <= MAX_COOKIE_BYTES
