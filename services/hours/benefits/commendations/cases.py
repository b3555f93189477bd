"""Record or revoke all the honours of a commendation, or none."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.benefits.commendations.domain import AlreadyCommended, Terms, read_title
from services.hours.benefits.commendations.views.recipients import (
    find_office,
    list_honours,
    load_chosen,
)
from services.hours.benefits.recognition.cases.honours import HONOURS, LEVELS
from services.hours.benefits.recognition.domain import year_of_honour
from services.hours.context import Context
from shared.cases import CaseRepository
from shared.cases.batches import CaseBatch, Write, retry_outdated
from shared.conditions import VolunteerErased
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.mongo import Document


class CommendationRequest(NamedTuple):
    volunteer_ids: Sequence[str]
    title: str
    for_year: int
    date: str | None = None
    unit: str | None = None
    level: str | None = None


def commend(request: CommendationRequest, *, by: Identity, context: Context) -> str:
    """Record the honour for each volunteer who lacks it, and return the commendation's id.

    Sending the same request again adds nothing. An honour may be posthumous. Raises
    NoSuchVolunteer, OutOfScope, VolunteerErased, TitleNamesOtherYear, AlreadyCommended, and what
    recording a single honour raises.
    """
    people = load_chosen(request.volunteer_ids, by=by, context=context)
    for person in people:
        if person.get("closed") == "erased":
            raise VolunteerErased(field="volunteer_ids", number=person["number"])
    office = find_office(people, by=by, context=context)
    terms = Terms(
        title=read_title(request.title, request.for_year),
        for_year=request.for_year,
        unit=request.unit or office["name"],
        date=request.date or context.today.isoformat(),
    )
    level = request.level
    if not level and terms.unit == office["name"] and office["level"] in LEVELS:
        level = office["level"]
    values = {**terms._asdict(), "level": level, "commendation_id": terms.commendation_id}

    def record() -> None:
        new_ids = _choose_honour_ids(terms, people, context)
        writes: dict[str, Write] = {
            honour_id: partial(
                CaseRepository.create,
                values={**values, "volunteer_id": volunteer_id},
                by=by,
                case_id=honour_id,
            )
            for volunteer_id, honour_id in new_ids.items()
        }
        _write_all(writes, new_ids.get(by.volunteer_id), context)

    retry_outdated(record)
    return terms.commendation_id


def _choose_honour_ids(
    terms: Terms, people: Sequence[Document], context: Context
) -> dict[str, str]:
    """Return the id of the new honour by volunteer, for those who are not in the commendation.

    Two requests that arrive together choose the same ids, so only one of them is stored. Raises
    AlreadyCommended if somebody got this year's honour from the same giver on another occasion.
    """
    names = {person["_id"]: person["name"] for person in people}
    held = [
        row
        for row in context.store.honours.of_volunteers(names)
        if not row.get("revoked")
        and (row["title"], row["unit"]) == (terms.title, terms.unit)
        and year_of_honour(row) == terms.for_year
    ]
    key = terms.commendation_id
    included = {row["volunteer_id"] for row in held if row.get("commendation_id") == key}
    if others := {row["volunteer_id"] for row in held} - included:
        listed = "、".join(name for person_id, name in names.items() if person_id in others)
        raise AlreadyCommended(field="volunteer_ids", names=listed, year=terms.for_year)
    # A revoked honour keeps its id, so commending her again needs the next one.
    taken = {row["_id"] for row in context.store.honours.of_commendation(key)}
    new_ids = {}
    for volunteer_id in names:
        if volunteer_id not in included:
            honour_id = id_from(key, volunteer_id)
            while honour_id in taken:
                honour_id = id_from(honour_id)
            new_ids[volunteer_id] = honour_id
    return new_ids


def revoke_commendation(
    commendation_id: str, reason: str, *, by: Identity, context: Context
) -> None:
    """Revoke its honours in the caller's organisations. Raises NoSuchCommendation, AboutOneself.

    Honours that are revoked already keep their first reason.
    """

    def revoke() -> None:
        honours = list_honours(commendation_id, by=by, context=context)
        # A repeat goes first, since revoking the honour that it repeats would revoke it too.
        valid = [row for row in honours if not row.get("revoked")]
        valid.sort(key=lambda row: "repeats" not in row)
        writes: dict[str, Write] = {
            row["_id"]: partial(
                CaseRepository.apply,
                case_id=row["_id"],
                name="revoke",
                values={"reason": reason},
                by=by,
            )
            for row in valid
        }
        own_ids = (row["_id"] for row in valid if row["volunteer_id"] == by.volunteer_id)
        _write_all(writes, next(own_ids, None), context)
        # An equal honour from another occasion now counts by itself.
        context.store.merges.follow(row["volunteer_id"] for row in valid)

    retry_outdated(revoke)


def _write_all(writes: Mapping[str, Write], own_id: str | None, context: Context) -> None:
    """Make all the writes in one transaction. ``own_id`` is that of the caller's own honour."""
    others = {key: write for key, write in writes.items() if key != own_id}
    batch = CaseBatch(HONOURS, context, others)

    def commit(session: ClientSession) -> None:
        if own_id:  # it logs a sole decision, which the batch's rehearsal would roll back
            writes[own_id](CaseRepository(HONOURS, context, session))
        if others:
            batch.commit(session)

    context.store.transaction(commit)
