"""Tickets, which remember a valid check-in code after it has changed.

A code lasts under a minute, but registering or reading an agreement takes longer. A ticket is a
signed note of the shift, the time and the way in which the code was read, and is stored nowhere.

A ticket that was issued to a signed-in volunteer works only in her account. One that was issued to
a visitor works in any, so it never checks anybody in without the organiser.
"""

import hmac
import re
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Literal, cast

from services.activities.attendance.domain.codes import CodeExpired, CodeNotOurs

LIFETIME = timedelta(minutes=30)
Evidence = Literal["qr", "code", "visitor"]
"""The volunteer scanned the QR code, typed its digits, or scanned it before she had a session."""

_TICKET = re.compile(r"([0-9a-f]{24})-([0-9]{1,11})-(qr|code|visitor)([0-9]{0,3})-[0-9a-f]{24}")


@dataclass(frozen=True, slots=True)
class DoorTicket:
    """Evidence that somebody read a shift's valid code ``at`` this time."""

    shift_id: str
    at: datetime
    evidence: Evidence
    screen: int = 0  # as in the code


def sign_ticket(ticket: DoorTicket, volunteer_id: str, secret: bytes) -> str:
    """Encode the ticket for a URL. A visitor's ticket ignores ``volunteer_id``."""
    body = f"{ticket.shift_id}-{int(ticket.at.timestamp())}-{ticket.evidence}{ticket.screen or ''}"
    holder_id = "" if ticket.evidence == "visitor" else volunteer_id
    mac = hmac.new(secret, f"ticket\x1f{body}\x1f{holder_id}".encode(), "sha256")
    return f"{body}-{mac.hexdigest()[:24]}"


def read_ticket(text: str, volunteer_id: str, secret: bytes, now: datetime) -> DoorTicket:
    """Verify and decode a ticket that this volunteer presents. Raises CodeNotOurs, CodeExpired."""
    match = _TICKET.fullmatch(text)
    if match is None:
        raise CodeNotOurs()
    at = datetime.fromtimestamp(int(match[2]), UTC)
    ticket = DoorTicket(match[1], at, cast(Evidence, match[3]), int(match[4] or 0))
    if not hmac.compare_digest(text, sign_ticket(ticket, volunteer_id, secret)):
        raise CodeNotOurs()
    if now - at > LIFETIME:
        raise CodeExpired()
    return ticket
