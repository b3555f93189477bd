"""Carry out one write to a case: authorise it, validate it, run the hooks and save it.

A typical write has four phases:

1. ``_begin_change`` builds the ``CaseChange`` that the hooks edit. 2. ``_complete_change`` updates
what depends on it, such as the deadlines. 3. ``_append_history`` adds the history entry, and puts
the history's length in the record. 4. ``_save`` stores the case with its events.

The hooks of a locked case get it without its encrypted values.
"""

from collections.abc import Mapping, Sequence
from copy import deepcopy
from datetime import timedelta
from typing import Any

from pymongo.client_session import ClientSession

from shared.cases import retention
from shared.cases.attachments import MAX_FILES, CaseFiles, StoredFile
from shared.cases.authoriser import Authoriser, Match
from shared.cases.case_type import CaseType
from shared.cases.changes import CaseChange, Hook
from shared.cases.children import refuse_stranding
from shared.cases.context import CaseContext, Record, is_empty
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.dating import CHANGED_ON, NothingToDate, check_changed_on
from shared.cases.deadlines import update_deadlines
from shared.cases.events import check_no_free_text
from shared.cases.fields import CaseField, walk_values
from shared.cases.indexes import ACCESS_REQUESTS, HISTORY_LENGTH
from shared.cases.policy import Access
from shared.cases.principals import Principal, actor_id
from shared.cases.refusals import CaseLocked, FieldMissing, TooManyAttachments
from shared.cases.retries import Retries
from shared.cases.storage import FILES, CaseStorage, without_encrypted_values
from shared.cases.transitions import Transition
from shared.cases.views import Action, HistoryEntry, mask_values
from shared.cases.write_checks import WriteChecks
from shared.conditions import require
from shared.parsing.phones import parse_phone
from shared.sole_decisions.waivers import decide_alone
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry

ACCESS_REQUEST_DURATION = timedelta(hours=1)
# A uniqueness key that a type may store. It is removed in a final state, so that it can be reused.
_UNIQUE_WHILE_OPEN = "standing"


class CaseWriter:
    """One attempt at a transaction. The public methods return the stored document.

    ``CaseRepository`` documents the operations and turns their results into views.
    """

    def __init__(
        self,
        case_type: CaseType,
        context: CaseContext,
        session: ClientSession,
        by: Principal,
        uploads: Mapping[str, StoredFile],
    ) -> None:
        self._type = case_type
        self._context = context
        self._session = session
        self._principal = by
        self._actor = actor_id(by)
        self._uploads = uploads
        self._storage = CaseStorage(case_type, context, session)
        self._now = context.clock()
        self.authoriser = Authoriser(case_type, context, self._storage, by)
        self.retries = Retries(case_type, self._storage)
        self._checks = WriteChecks(case_type, context, session, self.authoriser)

    def create(self, case_id: str, values: Record, *, check_people: bool) -> Document:
        case_type = self._type
        if stored := self._storage.find([{"_id": case_id}], 1):
            return self._authorise_retry(stored[0])
        self._checks.check_declared(case_type.fields, values)
        change = self._begin_change({}, case_type.fields, values)
        change.record |= {"_id": case_id, **case_type.discriminator, "by": self._actor}
        change.record |= deepcopy(change.values)
        change.record |= {"at": self._now, "status": case_type.initial_state}
        change.record |= dict.fromkeys(case_type.summaries)
        if case_type.on_create and (existing := case_type.on_create(change)):
            return self._storage.find([{"_id": existing["_id"]}], 1)[0]
        organisation = case_type.organisation
        if organisation.path in change.record:  # copied from a record that may predate a move
            change.record[organisation.path] = organisation.current_path(
                change.record, self._context
            )
        else:
            change.move_to(change.record[organisation.id])
        self.authoriser.check(
            case_type.policy.check_create, self._storage.clear_values(change.record)
        )
        if case_type.number_prefix:
            change.record["number"] = self._storage.next_number(change.today.year)
        self._merge_custom_values(change)
        self._checks.check_links(case_type.input_fields, change)
        self._complete_change(change, case_type.on_save)
        if check_people:
            self._checks.check_people(case_type.input_fields, change)
        return self._storage.insert(change.record, change.events)

    def edit(self, case_id: str, values: Record) -> Document:
        case_type = self._type
        match = self.authoriser.load(case_id)
        self.authoriser.check_edit(match)
        document = match.document
        command = self.retries.command_id("edit", values)
        if self.retries.is_retry(document, command):
            return document
        if case_type.is_final(case_type.state_of(document)):
            raise self._checks.already_decided(match)
        values = dict(values)
        changed_on = values.pop(CHANGED_ON.name, None) if case_type.dating else None
        check_changed_on(changed_on, self._context.today)
        self._checks.check_declared(case_type.editable_fields, values)
        change = self._begin_change(
            document, case_type.fields, self._without_masks(document, values)
        )
        change.changed_on = changed_on
        self._checks.check_people(case_type.editable_fields, change)
        change.record |= deepcopy(change.values)
        self._merge_custom_values(change)
        if case_type.on_edit:
            case_type.on_edit(change)
        self._complete_change(change, case_type.on_save)
        refuse_stranding(case_type.children, change)
        new, previous = self._edited_values(change)
        if CHANGED_ON.name in previous:
            self._require_change_to_date(document["_id"])
        if new:
            self._append_history(change, "edit", command, values=new, previous=previous)
        return self._save(document, change)

    def apply(self, case_id: str, transition: Transition, values: Record) -> Document:
        match = self.authoriser.load(case_id)
        waiver = self.authoriser.check_transition(transition, match)
        document = match.document
        command = self.retries.command_id(f"apply {transition.name}", values)
        if self.retries.is_retry(document, command):
            return document
        if not self._type.is_applicable(transition, document):
            raise self._checks.already_decided(match, transition)
        if transition.defaults:
            defaults = transition.defaults(document, self._context)
            values = {**values, **{name: values.get(name) or defaults[name] for name in defaults}}
        for field in transition.inputs:
            if field.required and values.get(field.stored_name) in (None, ""):
                raise field.missing_error(field=field.name)
        change = self._begin_change(document, transition.inputs, values)
        if transition.conditions:
            require(transition.conditions(change.before, self._context, self._session))
        self._checks.check_people(transition.inputs, change)
        self._checks.check_links(transition.inputs, change)
        inputs = {
            field.stored_name: change.values.get(field.stored_name, field.blank)
            for field in transition.inputs
        }
        # A waiver lets someone decide despite a conflict of interest, as no colleague could. That
        # is logged, and the summary gets {"decided_alone": True}.
        sole_decision = decide_alone(
            waiver, self._type.collection, self._type.id_of(document), self._session
        )
        self._enter_state(change, transition, {**deepcopy(inputs), **sole_decision})
        if transition.on_apply:
            transition.on_apply(change)
        self._complete_change(change, self._type.on_save)
        refuse_stranding(self._type.children, change)
        logged = inputs if transition.logs_inputs else {}
        self._append_history(
            change, "transition", command, transition=transition.name, values=logged
        )
        return self._save(document, change)

    def correct(self, case_id: str, sequence: int, text: str) -> Document:
        match = self.authoriser.load_readable(case_id, Access.CONTENT)
        document = match.document
        if not 0 < sequence <= document.get(HISTORY_LENGTH, 0):
            raise self._type.not_found_error
        [entry] = self._storage.history(document["_id"], 1, before=sequence + 1)
        if not self.authoriser.caller.is_person(entry.by):
            self.authoriser.check(self._type.policy.check_edit, document)
        values = _required_text("text", text)
        command = self.retries.command_id(f"correct {sequence}", values)
        if self.retries.is_retry(document, command):
            return document
        change = self._begin_change(document, (), values)
        self._append_history(change, "correction", command, corrects=sequence, values=values)
        return self._save(document, change)

    def request_access(self, case_id: str, reason: str) -> Document:
        match = self.authoriser.load(case_id)
        self.authoriser.check_access_request(match)
        if match.access >= Access.READ_ONLY:
            return match.document
        change = self._begin_change(match.document, (), _required_text("reason", reason))
        requests = change.record.get(ACCESS_REQUESTS, ())
        change.record[ACCESS_REQUESTS] = [
            *(request for request in requests if request["until"] > self._now),
            {"by": self._actor, "until": self._now + ACCESS_REQUEST_DURATION},
        ]
        self._complete_change(change, self._type.on_access_request)
        self._append_history(change, "access_request", values=change.values)
        return self._save(match.document, change)

    def decide_retention(self, case_id: str, values: Record) -> Document:
        match = self.authoriser.load(case_id)
        name = values["decision"]
        self.authoriser.check_retention(match)
        document = match.document
        command = self.retries.command_id("retention", values)
        if self.retries.is_retry(document, command):
            return document
        _required_text("reason", values["reason"])
        person_ids = self.authoriser.caller.person_ids
        if refusal := retention.obstacle(name, document, person_ids, self._context):
            raise refusal
        # The only decisions on a locked case, "cancel" and "hold", both unlock it.
        document = self._set_locked(document, locked=False)
        change = self._begin_change(document, (), values)
        retention.decide(self._type.retention, name, change)
        self._complete_change(change, None)
        self._append_history(change, "retention", command, values=change.values)
        return self._save(document, change)

    def enforce_retention(self, case_id: str) -> Document:
        """Lock or destroy a case if that is still due: a hold may have been placed meanwhile."""
        document = self._load_as_system(case_id).document
        if self._storage.count([{"_id": case_id}, retention.expired_filter(self._context)]):
            return self._set_locked(document, locked=True, stage="locked")
        if self._storage.count([{"_id": case_id}, retention.destruction_filter(self._context)]):
            return self.destroy(case_id)
        return document

    def update(self, case_id: str, hook: Hook | None) -> Document:
        document = self._load_as_system(case_id).document
        change = self._begin_change(document, (), {})
        if hook:
            hook(change)
        self._complete_change(change, None)
        return self._save(document, change)

    def discard(self, case_id: str, hook: Hook) -> list[OutboxEntry]:
        change = self._begin_change(self._load_as_system(case_id).document, (), {})
        hook(change)
        return [*self._storage.delete(case_id, self._now), *change.events]

    def set_locked(self, case_id: str, *, locked: bool) -> Document:
        return self._set_locked(self._load_as_system(case_id).document, locked=locked)

    def _set_locked(
        self, document: Document, *, locked: bool, stage: retention.Stage | None = None
    ) -> Document:
        if locked == bool(document.get("locked_at")):
            return document
        if document.get("destroyed_at"):
            raise CaseLocked
        change = self._begin_change(document, (), {})
        change.record["locked_at"] = self._now if locked else None
        if stage:
            retention.set_stage(change, stage)
        self._complete_change(change, None)
        self._append_history(change, "lock" if locked else "unlock")
        saved = self._save(document, change)
        if locked:
            return saved
        resumed = self._begin_change(saved, (), {})
        self._complete_change(resumed, None)  # restarts the deadlines
        return self._save(saved, resumed)

    def destroy(self, case_id: str) -> Document:
        document = self._load_as_system(case_id).document
        if document.get("destroyed_at"):
            return document
        if not (self._type.confidential and document.get("locked_at")):
            raise self._type.wrong_state_error
        files = self._storage.decrypt(document).get(FILES, {})
        change = self._begin_change(document, (), {})
        retention.record_destruction(self._type.retention, change)
        self._append_history(change, "destroy")
        self._storage.destroy_content(document["_id"], change.at)
        saved = self._save(document, change)
        # Deleting files is not transactional. After the write above, no unlock can overtake it.
        for file in files.values():
            CaseFiles(self._context).delete(file)
        return saved

    # The phases of a write.

    def _load_as_system(self, case_id: str) -> Match:
        self.authoriser.check_system()
        return self.authoriser.load(case_id)

    def _begin_change(
        self, document: Record, fields: Sequence[CaseField], values: Record
    ) -> CaseChange:
        """Build the change, with its phone numbers parsed and its files' references filled in."""
        if document.get("locked_at"):
            before = without_encrypted_values(document)
        else:
            before = self._storage.decrypt(document)
        record = deepcopy(before)
        values = deepcopy(dict(values))
        for item in walk_values(fields, values):
            name = item.field.stored_name
            if item.field.kind == "phone":
                item.holder[name] = parse_phone(item.value, "CN", field=item.input_name)
            elif item.field.kind == "file":
                item.holder[name] = self._uploads[name]["reference"]
                files = record.setdefault(FILES, {})
                files[item.holder[name]["attachment_id"]] = self._uploads[name]
        return CaseChange(
            record=record,
            before=before,
            values=values,
            principal=self._principal,
            at=self._now,
            context=self._context,
            session=self._session,
            collection=self._type.collection,
            confidential=self._type.confidential,
            organisation=self._type.organisation,
            deadlines=self._type.deadlines,
        )

    def _enter_state(self, change: CaseChange, transition: Transition, inputs: Document) -> None:
        """Store the transition's summary, without its encrypted inputs, and set the new state."""
        case_type = self._type
        record = change.record
        source = case_type.state_of(record)
        for field in filter(case_type.is_encrypted, transition.inputs):
            del inputs[field.stored_name]
        if transition.reopens:
            record |= dict.fromkeys(case_type.summaries_leading_to(source))
        record[transition.stored_name] = {"by": self._actor, "at": self._now, **inputs}
        record["status"] = transition.target or source
        change.transition = transition.name
        if case_type.is_final(record["status"]):
            record.pop(_UNIQUE_WHILE_OPEN, None)

    def _merge_custom_values(self, change: CaseChange) -> None:
        if self._type.load_form_settings:
            path = self._type.organisation.current_path(change.record, self._context)
            change.record[CUSTOM_VALUES] = self._type.form_settings(path, self._context).merge(
                change.values.get(CUSTOM_VALUES), change.before.get(CUSTOM_VALUES) or {}
            )

    def _complete_change(self, change: CaseChange, last_hook: Hook | None) -> None:
        """Update the deadlines, run the last hook, and check and link what the hooks produced."""
        case_type = self._type
        record = change.record
        if case_type.deadlines and not change.before.get("locked_at"):
            update_deadlines(
                case_type.deadlines, record, change.transition, self._now, self._context
            )
            if case_type.is_final(record["status"]) or record.get("locked_at"):
                record["next_due"] = None
        if last_hook:
            last_hook(change)
        if case_type.confidential:
            check_no_free_text(change.events)
            state = record["status"]
            is_closed = case_type.is_final(state) or state in case_type.retention.closed_in
            retention.track_closure(case_type.retention, change, is_closed=is_closed)
            # The ETag would otherwise be a digest of the view, which misses masked values.
            record["revision"] = change.before.get("revision", 0) + 1
        files = record.get(FILES, {})
        if len(files) > MAX_FILES:
            raise TooManyAttachments(limit=MAX_FILES)
        for attachment_id in files.keys() - change.before.get(FILES, {}).keys():
            CaseFiles(self._context).link(files[attachment_id], self._session)

    def _append_history(
        self, change: CaseChange, action: Action, command: str = "", **details: Any
    ) -> None:
        is_from_earlier_release = HISTORY_LENGTH not in change.record
        if is_from_earlier_release and not self._storage.last_sequence(change.record["_id"]):
            for earlier in _history_from_summaries(self._type, change.before):
                self._storage.append_history(change.record, earlier)
        state = self._type.state_of(change.record)
        entry = HistoryEntry(action=action, by=self._actor, at=self._now, state=state, **details)
        self._storage.append_history(change.record, entry, command)

    def _save(self, document: Document, change: CaseChange) -> Document:
        return self._storage.update(document, change.record, change.events)

    # Edits.

    def _without_masks(self, document: Record, values: Record) -> Record:
        """Drop the masks that a client sends back unchanged, which would overwrite the values."""
        record = self._storage.decrypt(document)
        shown = mask_values(self._type, record)
        return {
            name: value
            for name, value in values.items()
            if shown.get(name) == record.get(name) or value != shown[name]
        }

    def _edited_values(self, change: CaseChange) -> tuple[Document, Document]:
        """Return the new and the previous values of the fields that an edit changed."""
        new = {}
        previous = {}
        for name in (*(field.stored_name for field in self._type.editable_fields), CUSTOM_VALUES):
            value = change.record.get(name)
            earlier = change.before.get(name)
            if value != earlier and not (is_empty(value) and is_empty(earlier)):
                new[name] = value
                previous[name] = earlier
        if change.changed_on:
            # An edit that gives only a date is recorded as an edit of that date.
            previous = previous or {CHANGED_ON.name: None}
            new[CHANGED_ON.name] = change.changed_on
        return new, previous

    def _require_change_to_date(self, case_id: str) -> None:
        dating = self._type.dating
        history = self._storage.histories([case_id])[case_id]
        if not (dating and any(dating.is_changed_in(entry.previous) for entry in history)):
            raise NothingToDate(field=CHANGED_ON.name)

    def _authorise_retry(self, document: Document) -> Document:
        """Check a repeated creation. For a concealed case, the view is limited instead."""
        if not self._type.policy.conceals_cases:
            if not self.authoriser.access_to(document):
                raise self._type.not_found_error
            self.authoriser.check(self._type.policy.check_create, document)
        return document


def _history_from_summaries(case_type: CaseType, record: Record) -> list[HistoryEntry]:
    """Reconstruct the history of a case from a release that stored only the summaries."""
    entries = []
    state = case_type.state_of(record)
    for name, transitions in case_type.summaries.items():
        if len(transitions) > 1:
            candidates = [candidate for candidate in transitions if candidate.target == state]
        else:
            candidates = transitions
        summary = record.get(name)
        if summary and "at" in summary and len(candidates) == 1:
            [transition] = candidates
            names = (field.stored_name for field in transition.inputs)
            entry = HistoryEntry(
                action="transition",
                transition=transition.name,
                by=summary.get("by"),
                at=summary["at"],
                state=transition.target or state,
                values={name: summary.get(name) for name in names},
            )
            entries.append(entry)
    return sorted(entries, key=lambda entry: entry.at)


def _required_text(name: str, text: str) -> Record:
    if not text.strip():
        raise FieldMissing(field=name)
    return {name: text}
