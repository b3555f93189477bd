"""Tickets that carry ID numbers from the volunteers service to the one file that prints them.

Only the volunteers service can decrypt an ID number, and no event or other database may hold one.
It therefore signs a short-lived ticket, which the browser or program carries in a POST body. The
receiving service calls ``read_ticket``, writes the numbers into the file, and stores none of them.
Its route must be ``@allow(…, secret=True)``, so that no response is stored for retries.

There are two ways to a ticket:

- An administrator gives a reason, as on the page "Move out". That is logged for each person.
- A volunteer types her own number, and gets a ticket only if it is the one on record. No session
  is ever told the number, because its ending is evidence at sign-in.

A page posts a form to ``RELEASE_URL`` with these fields:

purpose          "handover" or "certificate"
volunteer_ids    ids separated by spaces; for her own certificate, the caller's id alone
next             the path that makes the file
carry            any text that ``next`` needs
back             the page to return to
reason           optional, as is ``identity_number``: the volunteers service asks for what it lacks

The response lists who has no ID number, and its button posts ``identity_ticket`` and ``carry`` to
``next``. A program gets the ticket from ``POST /api/v1/volunteers/identity-tickets``.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final, Literal

import jwt

from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.security.tokens import read_claims

Purpose = Literal["handover", "certificate"]
PURPOSES: Final[tuple[Purpose, ...]] = ("handover", "certificate")
RELEASE_URL = "/volunteers/id-numbers"
TICKET_FIELD = "identity_ticket"
TICKET_MINUTES = 10
MAX_PEOPLE = 10_000
"""The most people in one ticket, which then just fits into a request body of 1 MB."""


class IdentityTicketInvalid(Invalid):
    zh = "使用证件号码的申请已失效（{minutes}分钟内有效）。请返回上一页，重新申请。"
    en = (
        "The permission to include ID numbers is not valid; it lasts {minutes} minutes. "
        "Go back and ask for the ID numbers again."
    )


@dataclass(frozen=True, slots=True)
class IdentityNumber:
    """An ID number and the ``kind`` of its document, such as "resident_card" or "passport"."""

    kind: str
    number: str = field(repr=False)


def sign_ticket(
    numbers: Mapping[str, IdentityNumber],
    *,
    purpose: Purpose,
    by: Identity,
    private_key: str,
    at: datetime,
) -> str:
    """Return a ticket for ``numbers``, which are keyed by volunteer id."""
    by_kind: dict[str, dict[str, str]] = {}
    for volunteer_id, document in numbers.items():
        by_kind.setdefault(document.kind, {})[volunteer_id] = document.number
    claims = {
        "aud": _audience(purpose),  # a token with an audience is refused as an access token
        "requested_by": by.volunteer_id,
        "exp": int((at + timedelta(minutes=TICKET_MINUTES)).timestamp()),
        "numbers": by_kind,
    }
    return jwt.encode(claims, private_key, algorithm="EdDSA")


def read_ticket(
    ticket: str, *, purpose: Purpose, by: Identity, public_keys: str, at: datetime
) -> dict[str, IdentityNumber]:
    """Return the ticket's numbers by volunteer id. Raises IdentityTicketInvalid.

    Someone whom the caller asked for is absent if she has no number or is beyond the caller's role.
    """
    refusal = IdentityTicketInvalid(field=TICKET_FIELD, minutes=TICKET_MINUTES)
    try:
        claims = read_claims(ticket, public_keys, _audience(purpose))
    except (jwt.InvalidTokenError, ValueError):
        raise refusal from None
    if claims["requested_by"] != by.own_id or at.timestamp() >= claims["exp"]:
        raise refusal
    return {
        volunteer_id: IdentityNumber(kind, number)
        for kind, numbers in claims["numbers"].items()
        for volunteer_id, number in numbers.items()
    }


def _audience(purpose: Purpose) -> str:
    return f"identity-numbers/{purpose}"
