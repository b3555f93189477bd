"""Resend the events that failed because release 0.9's one list of left-off names was too long.

They were only partly applied: a suspension withdrew nobody, and an erasure did not finish. The
activities service's migration schedules this, and ``kindhours migrate`` runs it.
"""

import re
import sys
from collections.abc import Callable

from services.activities.store.left_off_migrations import PENDING_RESEND
from shared.contracts.catalogue import handlers_of
from shared.contracts.envelope import ContractError, parse_body
from shared.health import bus_store
from shared.messaging import dead_letters
from shared.messaging.connection import connection_to
from shared.storage import kernel
from shared.storage.mongo import Db

# A letter that was set aside keeps only the error's type, so this cannot be narrower. An event
# that fails for another contract becomes a dead letter again.
_REASON = re.compile(f"^{ContractError.__name__}")


def resend_failed_events(amqp_uri: str, database_of: Callable[[str], Db]) -> int:
    """Carry out a scheduled resend, and return the number of letters. Raises BeingRead.

    The marker is deleted last, so an interrupted resend starts again.
    """
    database = database_of("activities")
    if database[kernel.BUS_STATUS].find_one(PENDING_RESEND) is None:
        return 0
    sent = sum(_resend_queued(database, amqp_uri, name) for name in handlers_of("activities"))
    sent += _resend_set_aside(database, amqp_uri)
    database[kernel.BUS_STATUS].delete_one(PENDING_RESEND)
    return sent


def _resend_queued(database: Db, amqp_uri: str, handler: str) -> int:
    sent = 0
    with dead_letters.open_dead_letters(database, amqp_uri, handler, sys.maxsize) as entries:
        for letter, message in entries:
            if _REASON.match(letter.reason):
                dead_letters.send(connection_to(amqp_uri), handler, letter.events)
                message.ack()
                sent += 1
    return sent


def _resend_set_aside(database: Db, amqp_uri: str) -> int:
    """Include the letters that an administrator set aside, as no resend could clear them."""
    letters = list(database[bus_store.ASIDE].find({"reason": _REASON}))
    for letter in letters:
        dead_letters.send(connection_to(amqp_uri), letter["handler"], [parse_body(letter["body"])])
        bus_store.delete_set_aside(database, [letter])
    return len(letters)
