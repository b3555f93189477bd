"""Mark certificates as superseded when one of their credits is reversed, and notify the holder.

This consumes the service's own events about reversals, so it adds no cost to crediting.
Verification does not depend on it, because that reads the journals directly.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime

from services.hours.domain.certificates.certificate import Certificate, certified_journal_ids
from services.hours.domain.merges import origin_of
from services.hours.operations.certificates.events import certificate_event
from services.hours.store import Store
from shared.context import request_id
from shared.contracts.envelope import Event
from shared.contracts.hours import CertificateSuperseded


def supersede_certificates(events: Sequence[Event], *, store: Store) -> None:
    """Supersede each affected certificate once, at the first reversal received. Idempotent."""
    corrections: defaultdict[str, list[tuple[int, Event]]] = defaultdict(list)
    for event in events:
        for journal in event["data"].get("entries", [event["data"]]):
            attendance, _, entry = journal["journal_id"].rpartition("-")
            corrections[attendance].append((int(entry), event))
    for certificate in store.certificates.issued.list_for_attendances(corrections):
        if later := _later_corrections(certificate, corrections):
            first = min(later, key=lambda event: event["time"])
            request_id.set(first["requestid"])
            since = datetime.fromisoformat(first["time"])
            reason = first["data"]["reason"]
            outbox_event = certificate_event(CertificateSuperseded, certificate, reason, at=since)
            store.certificates.issued.supersede(certificate["_id"], since, outbox_event)


def _later_corrections(
    certificate: Certificate, corrections: Mapping[str, Sequence[tuple[int, Event]]]
) -> list[Event]:
    """Return the corrections that follow one of the certificate's credits in its chain.

    Events can arrive late, so corrections that the certificate already reflects are ignored.
    So are merges that leave the service with the certificate's holder.
    """
    return [
        event
        for key in certified_journal_ids(certificate)
        for entry, event in corrections.get(key.rpartition("-")[0], ())
        if entry > int(key.rpartition("-")[2])
        and origin_of(certificate) not in event["data"].get("merged_ids", ())
    ]
