"""Find the desks that need a member, and tell the coordinators who can appoint one.

A desk has a *vacancy* while it has no member and no staffed desk above it, so that new requests are
refused. It also has one while an unfinished case of it is *unattended*: no member there or above
may read it. Both follow from the present state, whatever led to it.

Each coordinator is told what she would be told if the cases that exclude her did not exist. For
example, the county's desk is empty, and its only request excludes Zhou. Wu learns that requests
wait, and the day on which the first is due. Zhou learns only that the desk is empty.

While a move or merger is on hold, the desks of the new position cannot read the cases. Confirming
the hand-over lets them, so the coordinators of the former position are told too.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, tzinfo

from services.registers.casework.rights_desk.cases.exclusions import must_not_know
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from services.registers.casework.rights_desk.cases.policy import exclusion_filters
from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree, Person, ids_on_path
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository, CaseView
from shared.cases.context import Filter
from shared.contracts.registers import DeskVacated
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.outbox import OutboxEntry, outbox_entry


@dataclass(frozen=True, slots=True)
class Vacancy:
    """A desk that needs a member, with its unattended cases."""

    desk: Desk
    refuses_requests: bool
    """Whether the desk's organisation is open, and no desk at or above it has a member."""
    cases: Sequence[CaseView]
    open_organisations: Sequence[OrganisationReplica]
    """The open organisations in which a new member would end the vacancy, nearest first."""
    hand_over_organisations: Sequence[OrganisationReplica]
    """While a move or merger keeps cases on hold: the others at and above either position."""

    @property
    def offices(self) -> list[OrganisationReplica]:
        """The organisations whose coordinators are told. A hand-over matters only for cases."""
        if not self.cases:
            return [*self.open_organisations]
        return [*self.open_organisations, *self.hand_over_organisations]

    def can_be_filled_by(self, user: Identity) -> bool:
        return any(user.reaches("coordinator", row["path"]) for row in self.open_organisations)

    def as_known_to(self, person: Person) -> "Vacancy | None":
        """Leave out the cases that the person must not know of. Return None if nothing remains."""
        cases = [case for case in self.cases if _may_know(person, case)]
        return replace(self, cases=cases) if cases or self.refuses_requests else None

    def due_days(self, zone: tzinfo) -> list[date]:
        """Return the days of the running deadlines, in order. A time could betray a danger."""
        deadlines = (state for case in self.cases for state in case["deadlines"].values())
        running = (state["due"] for state in deadlines if state["met_at"] is None)
        return sorted({due.astimezone(zone).date() for due in running})


def list_vacancies(by: Identity, context: Context) -> list[Vacancy]:
    """List the vacancies that concern the caller, as far as she may know of them."""
    desks = context.store.desks
    tree = desks.tree()
    # Every Today asks, so the cases are read only if a desk is deserted or the job found a vacancy.
    is_all_staffed = all(tree.chain(desk.path) for desk in tree.by_id.values())
    if not by.holder_id or (is_all_staffed and not desks.vacancy_notices()):
        return []
    known = (
        vacancy.as_known_to(desks.person(by.holder_id)) for vacancy in _find_vacancies(context)
    )
    return [
        vacancy
        for vacancy in known
        if vacancy and any(by.reaches("coordinator", row["path"]) for row in vacancy.offices)
    ]


def announce_vacancies(*, context: Context) -> None:
    """Send one message for each vacancy, and another when its deadlines change. Safe to rerun."""
    desks = context.store.desks
    earlier = desks.vacancy_notices()
    vacancies = {vacancy.desk.id: vacancy for vacancy in _find_vacancies(context)}
    for desk_id in sorted(earlier.keys() - vacancies.keys()):
        # Forget a vacancy that was filled, so that the desk's next one is announced again.
        desks.replace_vacancy_notices(desk_id, earlier[desk_id], {}, [])
    for desk_id, vacancy in vacancies.items():
        _announce(vacancy, earlier.get(desk_id, {}), context)


def _announce(vacancy: Vacancy, before: dict[str, str], context: Context) -> None:
    """Tell the coordinators for whom there is news. ``before`` has their last fingerprints."""
    desks = context.store.desks
    after = {}
    events = []
    office_ids = {key for row in vacancy.offices for key in ids_on_path(row["path"])}
    for person in desks.coordinators(sorted(office_ids)):
        known = vacancy.as_known_to(person)
        if known and any(person.can_serve(row["path"]) for row in known.offices):
            after[person.id] = _fingerprint(known, context)
            if person.id not in before or (known.cases and after[person.id] != before[person.id]):
                events.append(_build_message(person.id, known, context))
    if after != before:
        desks.replace_vacancy_notices(vacancy.desk.id, before, after, events)


def _find_vacancies(context: Context) -> Iterator[Vacancy]:
    """Yield the vacancies of all desks, with cases that not every coordinator may know of."""
    replicas = context.store.replicas
    tree = context.store.desks.tree()
    unattended = list(_find_unattended(tree, context))
    for desk in tree.by_id.values():
        cases = [case for case in unattended if case["organisation_id"] == desk.id]
        is_deserted = not tree.chain(desk.path)
        if not (cases or is_deserted):
            continue
        # While a move is on hold, ``desk.path`` is the former path. Roles follow the present one.
        path = replicas.known_organisation(desk.id)["path"]
        ids = ids_on_path(path)
        former_ids = ids_on_path(desk.path)
        rows = replicas.organisations({*ids, *former_ids})
        open_ids = [key for key in ids if key in former_ids and rows[key]["status"] == "active"]
        hand_over_ids = [] if path == desk.path else sorted(rows.keys() - set(open_ids))
        is_open = rows[desk.id]["status"] == "active"
        refuses_requests = is_deserted and is_open and not tree.chain(path)
        if cases or refuses_requests:
            yield Vacancy(
                desk,
                refuses_requests,
                cases,
                [rows[key] for key in open_ids],
                [rows[key] for key in hand_over_ids],
            )


def _find_unattended(tree: DeskTree, context: Context) -> Iterator[CaseView]:
    """Yield the unfinished help requests and incidents that no desk may read.

    Such a case excludes every member of the highest staffed desk over it, if there is one. The
    query asks for that, so that it does not fetch all the cases that are in hand.
    """
    ids_by_highest = defaultdict(list)
    for desk in tree.by_id.values():
        chain = tree.chain(desk.path) or [desk]
        ids_by_highest[chain[-1].id].append(desk.id)
    alternatives: list[Filter] = []
    for highest_id, desk_ids in ids_by_highest.items():
        members = tree.by_id[highest_id].members
        excludes_each = [{"$or": exclusion_filters(member)} for member in members]
        alternatives.append({"$and": [{"organisation_id": {"$in": desk_ids}}, *excludes_each]})
    if not alternatives:
        return
    for case_type in (HELP_REQUESTS, INCIDENTS):
        # Lists disclose an encrypted field only if ``list_fields`` names it.
        cases = CaseRepository(replace(case_type, list_fields=("keep_from",)), context)
        unfinished = [state for state in case_type.states if not case_type.is_final(state)]
        where = {"$or": alternatives, "status": {"$in": unfinished}, "locked_at": None}
        if cases.exists(where, by=SYSTEM):
            yield from (case for case in cases.iterate(where, by=SYSTEM) if not tree.handling(case))


def _may_know(person: Person, case: CaseView) -> bool:
    """Also check ``keep_from``, which becomes an exclusion only for a member or adviser."""
    return not (person.is_excluded(case) or must_not_know(person.name, case))


def _fingerprint(vacancy: Vacancy, context: Context) -> str:
    """Return a text that changes with the first deadline, and whenever a deadline's day comes."""
    if not vacancy.cases:
        return "empty"
    days = vacancy.due_days(context.zone)
    latest_reached = max((day for day in days if day <= context.today), default=None)
    return f"first {min(days, default=None)}, reached {latest_reached}"


def _build_message(person_id: str, vacancy: Vacancy, context: Context) -> OutboxEntry:
    data = {"volunteer_id": person_id, "organisation": vacancy.desk.name}
    if days := vacancy.due_days(context.zone):
        data["state"] = "due" if days[0] <= context.today else "waiting_until"
        data["last_day"] = days[0].isoformat()
    else:
        data["state"] = "waiting" if vacancy.cases else "empty"
    return outbox_entry(DeskVacated, vacancy.desk.id, data, at=context.clock())
