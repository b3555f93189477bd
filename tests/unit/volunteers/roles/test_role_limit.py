"""As many roles as somebody can hold, she can sign in with: as a program, and on the pages."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from services.volunteers.people.domain.attributes import MAX_CHILDREN
from services.volunteers.people.domain.roles import TooManyRoles, with_role
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.security.tokens import compress_token, sign

HEADER = 8_190  # bytes that nginx and gunicorn take
COOKIE = 4_096  # bytes that a browser keeps (RFC 6265, 6.1)


def role(number: int, levels: int) -> dict[str, str]:
    """One that shares no organisation above with the others."""
    ids = [id_from(str(number), str(level)) for level in range(levels)]
    path = f"/{'/'.join(ids)}/"
    return {"role": "coordinator", "organisation_id": ids[-1], "organisation_path": path}


@pytest.mark.parametrize(("levels", "most"), [(1, 113), (4, 42), (12, 15)])
def test_all_roles_fit_a_header_and_a_cookie(
    token_keys: tuple[str, str], levels: int, most: int
) -> None:
    held: list[dict[str, str]] = []
    for _ in range(most):
        held = with_role(held, role(len(held), levels))
    with pytest.raises(TooManyRoles):
        with_role(held, role(len(held), levels))
    assert len(with_role(held, held[0])) == len(held), "given again it is no more"
    grants = tuple(Grant(one["role"], one["organisation_path"]) for one in held)
    ids = (id_from("her"), id_from("session"))
    name = "".join(chr(0x20000 + 797 * index) for index in range(50))
    her = Identity(ids[0], "KH12345678", grants, provisional=True, session_id=ids[1], name=name)
    children = tuple(id_from("child", str(number)) for number in range(MAX_CHILDREN))
    token = sign(
        replace(her, child_ids=children),
        token_keys[0],
        at=datetime(2026, 11, 21, tzinfo=UTC),
        minutes=15,
    )
    assert len(f"Authorization: Bearer {token}") <= HEADER
    assert len(f"session={compress_token(token)}") <= COOKIE
