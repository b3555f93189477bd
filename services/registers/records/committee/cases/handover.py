"""Change of term (换届): end one term and begin the next, in one transaction.

A continuing member gets a new record with the same ``holder_id``, which ties her terms together. A
newcomer's ``holder_id`` is her first record's id.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.records.committee import domain
from services.registers.records.committee.cases.fields import TERM_FIELDS
from services.registers.records.committee.cases.records import MEMBERS, TERMS
from services.registers.records.committee.store import add_members, move_later_duties
from shared.cases import CaseRepository, CaseView, Record
from shared.ids import command_id, id_from
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.storage.mongo import Document

_CARRIED_OVER = (
    "title",
    "holder_id",
    "village_ids",
    "post",
    "is_delegate",
    *domain.PERSONAL_DETAILS,
)


def blank_member(term_id: str) -> Document:
    return {field.stored_name: field.blank for field in MEMBERS.input_fields} | {"term_id": term_id}


def hand_over(term_id: str, values: Record, *, by: Identity, context: Context) -> CaseView:
    """Return the new term, which has the members in ``continuing`` and ``newcomers``.

    Their duties since the election pass into it. Restoring the old term undoes this. Raises
    StepTaken if a colleague was first, NotInOffice and DutiesOutsideOffice.
    """
    new_id = command_id()

    def work(session: ClientSession) -> CaseView:
        terms, members = (CaseRepository(kind, context, session) for kind in (TERMS, MEMBERS))
        old = terms.get(term_id, by=by)
        if retried := terms.find_by_id(new_id, by=by):
            return retried
        seats = {row["_id"]: row for row in members.iterate({"term_id": term_id}, by=by)}
        new = {field.name: values[field.name] for field in TERM_FIELDS}
        new |= {"organisation_id": old["organisation_id"], "previous_id": term_id}
        new_seats = {
            choice["member_id"]: _seat_id(new_id, position)
            for position, choice in enumerate(values["continuing"])
        }
        move_later_duties(context.store.database, {**new, "_id": new_id}, new_seats, session)
        try:
            terms.apply(term_id, "end", {"day": values["starts"]}, by=by)
        except Invalid as error:
            # The old term's end date was entered as the new term's start.
            error.field = "starts"
            raise
        term = terms.create(new, by=by, case_id=new_id)
        entries = [_continue(seats, choice) for choice in values["continuing"]]
        elected = _elect(term, [*entries, *values["newcomers"]])
        add_members(context.store.database, elected, session)
        # The bulk insert runs no hooks, so the statistics' fact rows are written here.
        context.store.lines.put({}, domain.seat_rows(*elected), session)
        return term

    return context.store.transaction(work)


def _seat_id(term_id: str, position: int) -> str:
    return id_from(term_id, str(position))


def _continue(seats: dict[str, CaseView], choice: Record) -> Document:
    """Copy a member for the new term. She keeps the parts of her seat that ``choice`` omits."""
    seat = seats.pop(choice["member_id"], None)
    if seat is None or seat["status"] != "open" or seat["until"]:
        raise domain.NotInOffice
    return {name: choice.get(name, seat[name]) for name in _CARRIED_OVER}


def _elect(term: Record, entries: Sequence[Record]) -> list[Document]:
    """Build the new term's member records. Raises PostMissing, AlreadyOnRoster."""
    filing = {name: term[name] for name in ("organisation_id", "organisation_path", "by", "at")}
    filing |= {"status": "open", "since": term["starts"], "until": None, "died_on": None}
    filing |= dict.fromkeys(MEMBERS.summaries)
    members: list[Document] = []
    for position, entry in enumerate(entries):
        key = _seat_id(term["_id"], position)
        member = blank_member(term["_id"]) | filing | {"_id": key, "holder_id": key, **entry}
        if not (member["post"] or member["is_delegate"]):
            raise domain.PostMissing
        namesakes = (other for other in members if other["title"] == member["title"])
        if member["holder_id"] == key and any(
            domain.may_be_same(member, other) for other in namesakes
        ):
            raise domain.AlreadyOnRoster(name=member["title"])
        members.append(member | {"position": position})
    return members
