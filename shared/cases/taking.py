"""Create, edit and decide cases, each in one transaction.

A case is a record that one person files and another decides by taking a step (a state transition).
In this module ``typed`` is the validated input and ``by`` is the caller. ``context`` is the
service's context, whose ``store`` has ``database``, ``transaction`` and ``copies`` (replicas of
people and organisations).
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
    """A case being changed, as passed to the ``begin`` and ``then`` hooks.

    Changes to ``record`` and the events in ``facts`` are saved in one write. ``rows`` is the case's
    repository, and hooks use ``session`` for any other reads and writes.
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
        """The local date of the change."""
        local_date: date = self.at.astimezone(self.context.zone).date()
        return local_date

    def tell(self, contract: type[Contract], **data: Any) -> None:
        """Add an event to the case's outbox."""
        self.facts.append(outbox_entry(contract, self.record["_id"], data, at=self.at))


def file(kind: Kind, typed: Mapping[str, Any], *, by: Identity, context: Any) -> Document:
    """Create and return a case.

    Raises the errors of ``kind.begin`` or, without that hook, NoSuchOrganisation and OutOfScope.
    """
    key = command_id()

    def write(session: ClientSession) -> Document:
        record = file_in(session, key, kind, typed, by=by, context=context)
        _check_people(kind, kind.asked, typed, {}, by, context)  # a refusal undoes the write
        return record

    saved: Document = context.store.transaction(write)
    return saved


def file_in(
    session: ClientSession,
    key: str,
    kind: Kind,
    typed: Mapping[str, Any],
    *,
    by: Identity,
    context: Any,
) -> Document:
    """Create a case with the id ``key`` in an open transaction.

    A ``by`` value in the input records someone other than the caller as the submitter.
    """
    rows, at = rows_of(kind, context), context.clock()
    if before := rows.find(key, session):
        return before
    record = {"_id": key, **kind.alike, "by": by.volunteer_id, **typed, "at": at}
    record |= {"status": kind.first, **dict.fromkeys(kind.marks())}
    case = Case(record, typed, by, at, context, session, rows)
    if kind.begin is None:
        organisation = context.store.copies.known_organisation(record[f"{kind.place}_id"])
        by.must_reach(kind.files, organisation["path"])
        record[f"{kind.place}_path"] = organisation["path"]
    elif existing := kind.begin(case):
        return dict(existing)
    case.record |= kept(kind, typed, case.record[f"{kind.place}_path"], context)
    kind.then(case)
    outbox = {FIELD: case.facts} if case.facts else {}
    return rows.add({**case.record, **outbox, **command_id_field()}, session)


def change(
    kind: Kind, key: str, typed: Mapping[str, Any], *, by: Identity, context: Any
) -> Document:
    """Edit a case and return the updated record.

    Raises OutOfScope, or the kind's not-found or already-decided error.
    """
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
        custom_values = kept(kind, typed, path, context, before)
        case = Case(
            {**before, **typed, **custom_values}, typed, by, context.clock(), context, session, rows
        )
        kind.then(case)
        writes = _writes(before, case)
        return (rows.save(before["_id"], writes, session) if writes else None) or before

    saved: Document = context.store.transaction(write)
    return saved


def take(
    step: Step, key: str, typed: Mapping[str, Any], *, kind: Kind, by: Identity, context: Any
) -> Document:
    """Apply a state transition and return the updated case.

    Raises OutOfScope, the kind's not-found or already-decided error, a required field's ``missing``
    error, and the errors of ``step.never`` and ``step.then``.
    """
    rows = rows_of(kind, context)

    def write(session: ClientSession) -> Document:
        before = found(kind, key, context, session, kind.readable(by))
        must_be_hers(step, before, kind=kind, by=by, context=context)
        if is_retry(before):
            return before
        if kind.state_of(before) not in kind.since(step):
            raise kind.settled
        for definition in step.asks:
            if definition.needed and typed.get(definition.kept) in (None, ""):
                raise definition.missing(field=definition.name)
        _check_people(kind, step.asks, typed, {}, by, context)
        case = Case(dict(before), typed, by, context.clock(), context, session, rows)
        values = {
            definition.kept: typed.get(definition.kept, definition.blank)
            for definition in step.asks
        }
        case.record[step.kept] = {"by": by.volunteer_id, "at": case.at, **values}
        case.record["status"] = step.to
        if kind.ended(step.to):
            case.record.pop("standing", None)
        if step.undo:
            undone = (earlier.kept for earlier in kind.steps if earlier.to == kind.state_of(before))
            case.record |= dict.fromkeys(undone)
        if step.then:
            step.then(case)
        kind.then(case)
        return rows.save(before["_id"], _writes(before, case), session) or before

    saved: Document = context.store.transaction(write)
    return saved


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
    """Build the MongoDB update that saves the changed fields and the new events."""
    after = case.record
    changed = {name: value for name, value in after.items() if before.get(name) != value}
    removed = dict.fromkeys(set(before) - set(after), "")
    outbox = {FIELD: {"$each": case.facts}} if case.facts else {}
    writes = {"$set": changed, "$unset": removed, "$push": {**outbox, **push_command_id()}}
    return {operator: operand for operator, operand in writes.items() if operand}
