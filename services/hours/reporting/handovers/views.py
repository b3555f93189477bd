"""Find the certificates and hand-overs that a correction of some attendances would outdate."""

from collections import Counter
from collections.abc import Collection
from typing import NamedTuple

from services.hours.context import Context
from services.hours.core.ledger.domain.merges import last_journals
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity


class Consequences(NamedTuple):
    certificates: dict[str, int]  # how many must be issued again, by their holder's name
    handed_over: list[str]  # the names of those whose hours another platform already has


def find_consequences(
    attendance_ids: Collection[str], *, by: Identity, context: Context
) -> Consequences:
    """Return the consequences for those of the attendances that are in the caller's scope."""
    store = context.store
    journals = {
        key: last
        for key, last in last_journals(store.journals.chains(attendance_ids)).items()
        if last["kind"] == "credit" and by.reaches("organiser", store.replicas.path_of(last))
    }
    if not journals:
        return Consequences({}, [])
    people = store.replicas.people({credit["volunteer_id"] for credit in journals.values()})
    namesakes = Namesakes(people.values())
    names = {
        key: namesakes.label(people[credit["volunteer_id"]])
        for key, credit in journals.items()
        if credit["volunteer_id"] in people
    }
    holders = Counter(
        next(names[key] for key in certificate["attendances"] if key in names)
        for certificate in store.certificates.issued.list_for_attendances(names)
        if not certificate.get("revoked")
    )
    # The other platform knows a person and a shift, whichever attendance gave her the hours.
    seats = store.handovers.find_seats(
        {credit["volunteer_id"] for credit in journals.values()},
        {credit["shift_id"] for credit in journals.values()},
    )
    handed_over = {
        name
        for key, name in names.items()
        if (journals[key]["volunteer_id"], journals[key]["shift_id"]) in seats
    }
    return Consequences(dict(holders), sorted(handed_over))
