"""Authorise and log reads of a person's hours (order 67, article 17).

Order 67 is China's regulation on volunteer service records and certificates.
"""

from collections.abc import Iterable

from services.hours.context import Context
from services.hours.domain.refusals import NoSuchVolunteer
from shared.auth import Identity


def authorise_read(volunteer_id: str, by: Identity, *, context: Context) -> None:
    """Admit the owner and the owner's coordinators, and log a coordinator's read.

    Raises NoSuchVolunteer, OutOfScope.
    """
    if volunteer_id == by.volunteer_id:
        return
    person = context.store.copies.person(volunteer_id)
    if person is None:
        raise NoSuchVolunteer
    by.must_reach("coordinator", person["organisation_path"])
    log_read([volunteer_id], by, context=context)


def log_read(volunteer_ids: Iterable[str], by: Identity, *, context: Context) -> None:
    """Log an authorised read before its response goes out. The owner's own reads are left out."""
    if others := sorted(set(volunteer_ids) - {by.volunteer_id}):
        context.store.reads.add(by.volunteer_id, others, context.clock())
