"""Tickets, which remember a valid check-in code after it has changed.

A code lasts under a minute, but registering or reading an agreement takes longer. A ticket is a
signed note of the shift, the time and the way in which the code was read, and is stored nowhere.

A ticket that was issued to a signed-in volunteer works only in her account. One that was issued to
a visitor works in any, so by itself it never checks anybody in without the organiser.

A visitor's ticket has a ``serial``, which only the browser that scanned can derive from its cookie.
For example, Hu scans at 9:00, registers, and is back in that browser at 9:06. She gets a "returned"
ticket for her account, which is as good as a scan at 9:00. A friend to whom she forwards the link
has no such cookie, and waits for the organiser. So does Hu if she is not back until 9:11.
"""

import hmac
import re
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Literal, cast

from services.activities.core.attendance.domain.codes import CodeExpired, CodeNotOurs

LIFETIME = timedelta(minutes=30)
RETURN_WINDOW = timedelta(minutes=10)
"""A visitor who has registered or signed in this soon after her scan joins like anyone else."""

Evidence = Literal["qr", "code", "visitor", "returned"]
"""The volunteer scanned the QR code, typed its digits, or scanned it before she had a session.

"returned" is a visitor who came back with a session in time, in the browser that scanned.
"""

_TICKET = re.compile(
    r"([0-9a-f]{24})-([0-9]{1,11})-(qr|code|visitor|returned)([0-9]{0,3})"
    r"(?:-([0-9a-f]{16}))?-[0-9a-f]{24}"
)


@dataclass(frozen=True, slots=True)
class DoorTicket:
    """Evidence that somebody read a shift's valid code ``at`` this time."""

    shift_id: str
    at: datetime
    evidence: Evidence
    screen: int = 0  # as in the code
    serial: str = ""  # identifies one scan by one visitor's browser


def bind_to_browser(ticket: DoorTicket, browser_key: str) -> DoorTicket:
    """Return a visitor's ticket with the serial of the browser that has this secret key."""
    scan = f"{ticket.shift_id}-{int(ticket.at.timestamp())}"
    mac = hmac.new(browser_key.encode(), scan.encode(), "sha256")
    return replace(ticket, serial=mac.hexdigest()[:16])


def recognise_return(ticket: DoorTicket, browser_key: str | None, now: datetime) -> DoorTicket:
    """Return a visitor's ticket as "returned" if this browser scanned it just now, or unchanged."""
    if ticket.evidence != "visitor" or not browser_key or now - ticket.at > RETURN_WINDOW:
        return ticket
    if not hmac.compare_digest(ticket.serial, bind_to_browser(ticket, browser_key).serial):
        return ticket
    return replace(ticket, evidence="returned")


def sign_ticket(ticket: DoorTicket, volunteer_id: str, secret: bytes) -> str:
    """Encode the ticket for a URL. A visitor's ticket ignores ``volunteer_id``."""
    body = f"{ticket.shift_id}-{int(ticket.at.timestamp())}-{ticket.evidence}{ticket.screen or ''}"
    if ticket.serial:
        body += f"-{ticket.serial}"
    holder_id = "" if ticket.evidence == "visitor" else volunteer_id
    mac = hmac.new(secret, f"ticket\x1f{body}\x1f{holder_id}".encode(), "sha256")
    return f"{body}-{mac.hexdigest()[:24]}"


def read_ticket(text: str, volunteer_id: str, secret: bytes, now: datetime) -> DoorTicket:
    """Verify and decode a ticket that this volunteer presents. Raises CodeNotOurs, CodeExpired."""
    match = _TICKET.fullmatch(text)
    if match is None:
        raise CodeNotOurs()
    at = datetime.fromtimestamp(int(match[2]), UTC)
    ticket = DoorTicket(match[1], at, cast(Evidence, match[3]), int(match[4] or 0), match[5] or "")
    if not hmac.compare_digest(text, sign_ticket(ticket, volunteer_id, secret)):
        raise CodeNotOurs()
    if now - at > LIFETIME:
        raise CodeExpired()
    return ticket
