"""File a case, and take a step with one: the same for all kinds.

``context`` is the service's: its ``store`` has ``database``, ``transaction`` and ``copies`` of
people and organisations.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from pymongo.client_session import ClientSession

from shared.auth import Identity
from shared.cases.kind import Field, Kind, Record, Step
from shared.cases.own import kept
from shared.cases.refusals import UnknownPerson
from shared.cases.standing import found, must_be_hers, place_of, rows_of
from shared.contracts.envelope import Contract
from shared.ids import command_id
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry
from shared.storage.repeats import command_id_field, is_retry, push_command_id
from shared.storage.rows import Rows


@dataclass
class Case:
    """A case while it changes: what is set in ``record`` and told is written in one write.

    ``typed``: what was asked for; ``rows``: all of its kind; ``session``: what else is read and
    written within ``begin`` and ``then``.
    """

    record: Document
    typed: Mapping[str, Any]
    by: Identity
    at: datetime
    context: Any
    session: ClientSession
    rows: Rows
    facts: list[OutboxEntry] = field(default_factory=list)

    @property
    def today(self) -> date:
        """The local day."""
        found: date = self.at.astimezone(self.context.zone).date()
        return found

    def tell(self, contract: type[Contract], **data: Any) -> None:
        """An event about it."""
        self.facts.append(outbox_entry(contract, self.record["_id"], data, at=self.at))


def file(kind: Kind, typed: Mapping[str, Any], *, by: Identity, context: Any) -> Document:
    """Return the new case. Raises what ``kind.begin`` raises, else NoSuchOrganisation and
    OutOfScope."""
    key = command_id()

    def write(session: ClientSession) -> Document:
        record = file_in(session, key, kind, typed, by=by, context=context)
        _check_people(kind, kind.asked, typed, {}, by, context)  # a refusal undoes the write
        return record

    done: Document = context.store.transaction(write)
    return done


def file_in(
    session: ClientSession,
    key: str,
    kind: Kind,
    typed: Mapping[str, Any],
    *,
    by: Identity,
    context: Any,
) -> Document:
    """As ``file``, in the open transaction; ``key``: the id of the new case. ``typed`` may say that
    somebody else files it."""
    rows, at = rows_of(kind, context), context.clock()
    if before := rows.find(key, session):
        return before
    start = {"_id": key, **kind.alike, "by": by.volunteer_id, **typed, "at": at}
    start |= {"status": kind.first, **dict.fromkeys(kind.marks())}
    case = Case(start, typed, by, at, context, session, rows)
    if kind.begin is None:
        home = context.store.copies.known_organisation(start[f"{kind.place}_id"])
        by.must_reach(kind.files, home["path"])
        start[f"{kind.place}_path"] = home["path"]
    elif standing := kind.begin(case):
        return dict(standing)
    case.record |= kept(kind, typed, case.record[f"{kind.place}_path"], context)
    kind.then(case)
    facts = {FIELD: case.facts} if case.facts else {}
    return rows.add({**case.record, **facts, **command_id_field()}, session)


def change(
    kind: Kind, key: str, typed: Mapping[str, Any], *, by: Identity, context: Any
) -> Document:
    """Return the case as it is with what is said anew. Raises as ``take``, but nothing of steps."""
    rows = rows_of(kind, context)

    def write(session: ClientSession) -> Document:
        before = found(kind, key, context, session, kind.readable(by))
        path = place_of(kind, before, context)
        by.must_reach(kind.files, path)
        if is_retry(before):
            return before
        if kind.ended(kind.state_of(before)):
            raise kind.settled
        _check_people(kind, kind.changed, typed, before, by, context)
        own = kept(kind, typed, path, context, before)
        case = Case({**before, **typed, **own}, typed, by, context.clock(), context, session, rows)
        kind.then(case)
        writes = _writes(before, case)
        return (rows.save(before["_id"], writes, session) if writes else None) or before

    done: Document = context.store.transaction(write)
    return done


def take(
    step: Step, key: str, typed: Mapping[str, Any], *, kind: Kind, by: Identity, context: Any
) -> Document:
    """Return the case as it is after the step.

    Raises ``kind.missing``, OutOfScope, what ``step.never`` names, ``kind.settled``, what a field
    is missed by, and what ``step.then`` raises.
    """
    rows = rows_of(kind, context)

    def write(session: ClientSession) -> Document:
        before = found(kind, key, context, session, kind.readable(by))
        must_be_hers(step, before, kind=kind, by=by, context=context)
        if is_retry(before):
            return before
        if kind.state_of(before) not in kind.since(step):
            raise kind.settled
        for asked in step.asks:
            if asked.needed and typed.get(asked.kept) in (None, ""):
                raise asked.missing(field=asked.name)
        _check_people(kind, step.asks, typed, {}, by, context)
        case = Case(dict(before), typed, by, context.clock(), context, session, rows)
        said = {one.kept: typed.get(one.kept, one.blank) for one in step.asks}
        case.record[step.kept] = {"by": by.volunteer_id, "at": case.at, **said}
        case.record["status"] = step.to
        if kind.ended(step.to):
            case.record.pop("standing", None)
        if step.undo:
            undone = (one.kept for one in kind.steps if one.to == kind.state_of(before))
            case.record |= dict.fromkeys(undone)
        if step.then:
            step.then(case)
        kind.then(case)
        return rows.save(before["_id"], _writes(before, case), session) or before

    done: Document = context.store.transaction(write)
    return done


def _check_people(
    kind: Kind, fields: Iterable[Field], values: Record, before: Record, by: Identity, context: Any
) -> None:
    """Raise UnknownPerson unless each newly named person is the caller or in the caller's scope.

    A case shows the names of its people. Its subject is left to ``kind.begin``, if there is one.
    """
    for definition in fields:
        if definition.kind != "person" or (kind.begin and definition.kept == kind.hers):
            continue
        person_id = values.get(definition.kept)
        if person_id and person_id not in (by.volunteer_id, before.get(definition.kept)):
            person = context.store.copies.person(person_id)
            if person is None or not by.reaches("organiser", person["organisation_path"]):
                raise UnknownPerson(field=definition.name)


def _writes(before: Record, case: Case) -> Document:
    """What has changed."""
    now = case.record
    changed = {name: value for name, value in now.items() if before.get(name) != value}
    gone = dict.fromkeys(set(before) - set(now), "")
    told = {FIELD: {"$each": case.facts}} if case.facts else {}
    writes = {"$set": changed, "$unset": gone, "$push": {**told, **push_command_id()}}
    return {sign: what for sign, what in writes.items() if what}
