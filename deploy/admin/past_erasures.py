"""Remove the people whom releases up to 0.5 erased from the dead letters.

A migration schedules this (shared/privacy/past_erasures.py), and ``kindhours migrate`` runs it.
"""

from collections.abc import Callable

from shared.contracts.catalogue import SERVICES
from shared.privacy.erasure import redact_dead_letters
from shared.privacy.past_erasures import PENDING_CLEANUP
from shared.privacy.redaction import Redactor
from shared.storage import kernel
from shared.storage.mongo import Db


def clean_dead_letters(amqp_uri: str, database_of: Callable[[str], Db]) -> bool:
    """Carry out a scheduled cleanup in every service, and return whether there was one.

    The ids are deleted last, so an interrupted cleanup starts again.
    """
    status = database_of("volunteers")[kernel.BUS_STATUS]
    pending = status.find_one(PENDING_CLEANUP)
    if pending is None:
        return False
    redactor = Redactor(pending["record_ids"], contacts=())  # the erasures did remove those
    for service in SERVICES:
        redact_dead_letters(service, database_of(service), amqp_uri, redactor)
    status.delete_one(PENDING_CLEANUP)
    return True
