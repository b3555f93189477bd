"""Load the people whom a coordinator has ticked, and those of a commendation."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from services.hours.benefits.commendations.domain import NoSuchCommendation, Terms
from services.hours.benefits.recognition.views import read_stars
from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR, log_read
from services.hours.core.replicas.domain import NoSuchVolunteer
from shared.people.shared_names import is_left_off, may_be_named
from shared.refusal import NotYet
from shared.replicas.moves import with_current_paths
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE


class Recipient(NamedTuple):
    honour_id: str
    volunteer_id: str
    name: str
    """Empty if her account was deleted."""
    number: str
    organisation: str
    is_named: bool
    """Whether a list that is shared may name her."""
    is_age_unknown: bool
    """Whether she is unnamed only because nobody has confirmed that she is an adult."""
    is_revoked: bool


@dataclass(frozen=True, slots=True)
class Commendation:
    terms: Terms
    recipients: list[Recipient]
    """By organisation and volunteer number."""

    @property
    def commendation_id(self) -> str:
        return self.terms.commendation_id

    @property
    def holders(self) -> list[Recipient]:
        """The recipients who get a certificate."""
        return [row for row in self.recipients if row.name and not row.is_revoked]


class StarHolder(NamedTuple):
    volunteer_id: str
    name: str
    number: str
    star: int
    minutes: int
    is_active: bool

    @property
    def gets_certificate(self) -> bool:
        return self.is_active and self.star > 0


def load_chosen(volunteer_ids: Sequence[str], *, by: Identity, context: Context) -> list[Document]:
    """Return each person once, in the given order. Raises NoSuchVolunteer, OutOfScope.

    A profile that was merged after it was ticked stands for the profile that was kept.
    """
    replicas = context.store.replicas
    ticked = replicas.people(volunteer_ids)
    kept_ids = [ticked.get(key, {}).get("merged_into") or key for key in volunteer_ids]
    people = ticked | replicas.people(set(kept_ids) - ticked.keys())
    if not people.keys() >= set(kept_ids):
        raise NoSuchVolunteer(field="volunteer_ids")
    chosen = [people[key] for key in dict.fromkeys(kept_ids)]
    for person in chosen:
        by.must_reach(COORDINATOR, person["organisation_path"])
    return chosen


def find_office(
    people: Sequence[Document], *, by: Identity, context: Context
) -> OrganisationReplica:
    """Return the caller's own office. Of several, it is the highest that has one of the people."""
    homes = [person["organisation_path"] for person in people]
    paths = [path for path in by.paths(COORDINATOR) if any(home.startswith(path) for home in homes)]
    office = context.store.replicas.highest(paths)
    if office is None:
        raise NotYet
    return office


def list_honours(commendation_id: str, *, by: Identity, context: Context) -> list[Document]:
    """Return its honours that the caller's organisations recorded. Raises NoSuchCommendation."""
    store = context.store
    recorded = with_current_paths(store.database, store.honours.of_commendation(commendation_id))
    honours = [row for row in recorded if by.reaches(COORDINATOR, row["organisation_path"])]
    if not honours:
        raise NoSuchCommendation
    return honours


def read_commendation(commendation_id: str, *, by: Identity, context: Context) -> Commendation:
    """Return a commendation, and log the read. Raises NoSuchCommendation."""
    commendation = load_commendation(commendation_id, by=by, context=context)
    log_read((row.volunteer_id for row in commendation.recipients), by, context=context)
    return commendation


def load_commendation(commendation_id: str, *, by: Identity, context: Context) -> Commendation:
    """Return a commendation as the response to a change, which its honours already record."""
    store = context.store
    today = context.today
    honours = list_honours(commendation_id, by=by, context=context)
    # A merge, or commending her again after a revocation, gives one person several honours. The
    # valid ones come last, and so replace the others.
    valid_last = sorted(honours, key=lambda row: not row.get("revoked"))
    by_person = {row["volunteer_id"]: row for row in valid_last}
    people = store.replicas.people(by_person)
    organisations = store.replicas.organisations({row["organisation_id"] for row in honours})
    left_off_ids = store.left_off_names.ids()

    def describe(person: Document) -> Recipient:
        honour = by_person[person["_id"]]
        is_erased = person.get("closed") == "erased"
        is_named = not is_erased and may_be_named(person, left_off_ids, today)
        is_protected = is_left_off(person, left_off_ids) or age_of(person, today).is_under(
            ADULT_AGE
        )
        organisation = organisations.get(honour["organisation_id"])
        return Recipient(
            honour_id=honour["_id"],
            volunteer_id=person["_id"],
            name="" if is_erased else person["name"],
            number=person["number"],
            organisation=organisation["name"] if organisation else "",
            is_named=is_named,
            is_age_unknown=not (is_named or is_erased or is_protected),
            is_revoked=bool(honour.get("revoked")),
        )

    ordered = sorted(
        people.values(), key=lambda row: (by_person[row["_id"]]["organisation_path"], row["number"])
    )
    terms = Terms(*(honours[0][name] for name in Terms._fields))
    return Commendation(terms, [describe(person) for person in ordered])


def read_star_holders(
    people: Sequence[Document], *, by: Identity, context: Context
) -> list[StarHolder]:
    """Return today's star rating of each person from ``load_chosen``, and log the read."""
    ratings = read_stars({row["_id"]: row["organisation_path"] for row in people}, context)
    log_read(ratings, by, context=context)
    return [
        StarHolder(
            volunteer_id=person["_id"],
            name=person["name"],
            number=person["number"],
            star=ratings[person["_id"]].star,
            minutes=ratings[person["_id"]].minutes,
            is_active=person["status"] == "active",
        )
        for person in people
    ]
