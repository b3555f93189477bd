"""Let a volunteer answer the tablet's question without entering her code again.

A kiosk asks when a scan is ambiguous, as when it could be an arrival or a departure. She types the
number of an answer, or scans the same code again to give the answer in ``rescan_choice``.

The page holds a ticket: her code and the choices, encrypted for that kiosk and valid for a minute.
"""

import json
from typing import NamedTuple

from cryptography.exceptions import InvalidTag

from services.activities.context import Context
from services.activities.core.attendance.domain.scan_answers import ChoiceNotOffered
from services.activities.core.attendance.domain.scan_readings import ScanChoice
from services.activities.on_site.kiosks.operations.scans import Confirmation, record_scan
from shared.parsing.text import clean_code
from shared.security.keyring import decrypt, encrypt, keyed_hash

_TICKET_SECONDS = 60
_READING_SECONDS = 3  # a scan sooner than this was made before she could read the question


class KioskPrompt(NamedTuple):
    code: str
    choices: list[ScanChoice]
    rescan_choice: ScanChoice | None
    asked_at: float  # Unix time


def submit_input(
    token: str, text: str, ticket: str, *, context: Context
) -> tuple[Confirmation, str]:
    """Record a code, or the number of an answer. Also return a ticket if a question remains.

    Raises the errors of record_scan.
    """
    now = context.clock().timestamp()
    code, choice = _interpret(text, ticket, open_question(ticket, token, context), now)
    confirmation = record_scan(token, code, choice, context=context)
    if not confirmation["choices"]:
        return confirmation, ""
    question = KioskPrompt(code, confirmation["choices"], confirmation["rescan_choice"], now)
    return confirmation, encrypt(_get_key(context), json.dumps(question).encode(), token).hex()


def _interpret(
    text: str, ticket: str, question: KioskPrompt | None, now: float
) -> tuple[str, ScanChoice | None]:
    """Return the volunteer's code and her answer, if any. One character is an answer's number."""
    typed = clean_code(text)
    if ticket and len(typed) == 1:
        for number, choice in enumerate(question.choices if question else (), 1):
            if question and typed == str(number):
                return question.code, choice
        raise ChoiceNotOffered
    if question and typed == clean_code(question.code):
        return text, question.rescan_choice if now - question.asked_at >= _READING_SECONDS else None
    return text, None


def open_question(ticket: str, token: str, context: Context) -> KioskPrompt | None:
    """Return the ticket's question, unless it has expired or is not this kiosk's."""
    if not ticket:
        return None
    try:
        question = KioskPrompt(
            *json.loads(decrypt(_get_key(context), bytes.fromhex(ticket), token))
        )
    except (InvalidTag, ValueError):
        return None
    return question if context.clock().timestamp() - question.asked_at < _TICKET_SECONDS else None


def _get_key(context: Context) -> bytes:
    return bytes.fromhex(keyed_hash(context.settings.code_keys[0], "kiosk question"))
