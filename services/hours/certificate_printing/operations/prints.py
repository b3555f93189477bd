"""Read a print: a batch of certificates that a coordinator issued together.

Only that coordinator may read its summary or download its PDF.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import TypedDict

from services.hours.access.operations import count_attempt
from services.hours.certificate_printing.domain import NoSuchPrint, Print
from services.hours.certificates.domain.certificate import Certificate
from services.hours.certificates.domain.lines import stated_period
from services.hours.certificates.domain.rate_limits import ISSUE_LIMIT
from services.hours.certificates.domain.refusals import CertificateNoLongerValid
from services.hours.certificates.operations.verification import (
    current_state,
    is_valid,
    withhold_shelters,
)
from services.hours.context import Context
from services.hours.replicas.domain import NoSuchVolunteer
from shared.security.auth import Identity
from shared.storage.mongo import Document


class PrintedRow(TypedDict):
    number: str
    volunteer_id: str
    name: str
    first: str
    last: str
    served: list[str]
    minutes: int
    issuer: str
    state: str


class SkippedRow(TypedDict):
    volunteer_id: str
    name: str
    reason: str


class PrintSummary(TypedDict):
    print_id: str
    at: datetime
    items: list[PrintedRow]
    skipped: list[SkippedRow]


def load_people(volunteer_ids: Sequence[str], *, by: Identity, context: Context) -> list[Document]:
    """Return each volunteer once, in the given order. Raises NoSuchVolunteer, OutOfScope."""
    ids = list(dict.fromkeys(volunteer_ids))
    people = context.store.copies.people(ids)
    if len(people) < len(ids):
        raise NoSuchVolunteer
    for person in people.values():
        by.must_reach("coordinator", person["organisation_path"])
    return [people[key] for key in ids]


def get_print(print_id: str, coordinator_id: str, *, context: Context) -> Print:
    """Return one of the coordinator's own prints. Raises NoSuchPrint."""
    record = context.store.prints.find(print_id, coordinator_id)
    if record is None:
        raise NoSuchPrint
    return record


def prepare_print(print_id: str, *, by: Identity, context: Context) -> list[Certificate]:
    """Return the print's certificates that are still valid and whose holders are still active.

    Raises NoSuchPrint, OutOfScope, CertificateNoLongerValid (none is left), TooManyCertificates.

    The call counts towards the caller's rate limit and is written to the volunteers' access logs.
    """
    store = context.store
    record = get_print(print_id, by.volunteer_id, context=context)
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=store, at=context.clock())
    certificates = store.certificates.issued.find_many(record["numbers"])
    people = load_people([row["volunteer_id"] for row in certificates], by=by, context=context)
    active = {person["_id"] for person in people if person["status"] == "active"}
    valid = [row for row in certificates if row["volunteer_id"] in active and is_valid(row, store)]
    if not valid:
        raise CertificateNoLongerValid
    if others := sorted({row["volunteer_id"] for row in valid} - {by.volunteer_id}):
        store.reads.add(by.volunteer_id, others, context.clock())
    withhold_shelters(valid, store)
    return valid


def summarise_print(record: Print, *, by: Identity, context: Context) -> PrintSummary:
    """List the certificates and the people left out. Raises OutOfScope."""
    certificates = context.store.certificates.issued.find_many(record["numbers"])
    ids = [row["volunteer_id"] for row in (*certificates, *record["skipped"])]
    names = {row["_id"]: row["name"] for row in load_people(ids, by=by, context=context)}
    items = [
        PrintedRow(
            number=row["_id"],
            volunteer_id=row["volunteer_id"],
            name=names[row["volunteer_id"]],
            first=row["from"],
            last=row["to"],
            served=stated_period(row),
            minutes=row["minutes"],
            issuer=row["issuer"]["name"],
            state=current_state(row, store=context.store)[0],
        )
        for row in certificates
    ]
    skipped = [SkippedRow(**row, name=names[row["volunteer_id"]]) for row in record["skipped"]]
    return {"print_id": record["_id"], "at": record["at"], "items": items, "skipped": skipped}
