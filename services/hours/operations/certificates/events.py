"""Build the event that notifies a holder that their certificate is no longer valid."""

from datetime import datetime

from services.hours.domain.certificates.certificate import Certificate
from shared.contracts.envelope import Contract
from shared.storage.outbox import OutboxEntry, outbox_entry


def certificate_event(
    contract: type[Contract], certificate: Certificate, reason: str, *, at: datetime
) -> OutboxEntry:
    """Return the outbox event for a superseded or revoked certificate, with the reason."""
    data = {
        "certificate_number": certificate["_id"],
        "volunteer_id": certificate["volunteer_id"],
        "issuer_id": certificate["issuer_id"],
        "issuer": certificate["issuer"]["name"],
        "first_day": certificate["from"],
        "last_day": certificate["to"],
        "issued_on": certificate["issued_on"],
        "reason": reason,
    }
    return outbox_entry(contract, certificate["_id"], data, at=at)
