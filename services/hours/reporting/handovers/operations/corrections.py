"""List the corrections to what was handed over, and settle them: mark them as dealt with."""

from collections.abc import Sequence
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.reporting.handovers.domain.corrections import Correction, Credit
from services.hours.reporting.handovers.domain.refusals import CorrectionChanged
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.templates import get_template
from shared.context import command_key
from shared.security.auth import Identity


class NamedCredit(Credit):
    name: str
    number: str


class CorrectionRow(TypedDict):
    correction_id: str
    handover_id: str
    kind: str
    shift_id: str
    activity_title: str
    before: NamedCredit
    after: NamedCredit


def describe_corrections(
    corrections: Sequence[Correction], context: Context
) -> list[CorrectionRow]:
    people = context.store.replicas.people(
        {credit["volunteer_id"] for row in corrections for credit in (row.before, row.after)}
    )

    def name(credit: Credit) -> NamedCredit:
        person = people.get(credit["volunteer_id"], {})
        return {**credit, "name": person.get("name", ""), "number": person.get("number", "")}

    return [
        CorrectionRow(
            correction_id=correction.key,
            handover_id=correction.lines[0]["handover_id"],
            kind=correction.kind,
            shift_id=correction.lines[0]["shift_id"],
            activity_title=correction.lines[0]["activity_title"],
            before=name(correction.before),
            after=name(correction.after),
        )
        for correction in corrections
    ]


def set_corrections_settled(
    template_id: str, keys: Sequence[str], *, is_settled: bool, by: Identity, context: Context
) -> None:
    """Settle open corrections, or reopen settled ones; all or none. Raises CorrectionChanged."""
    store = context.store
    template = get_template(template_id, by=by, context=context)
    owner_ids = [template_id, *store.handover_templates.list_deleted_ids()]
    if (command := command_key.get()) and store.handovers.has_settled(owner_ids, command):
        return
    comparison = compare(template, context)
    candidates = comparison.corrections if is_settled else comparison.settled
    wanted = set(keys)
    chosen = [correction for correction in candidates if correction.key in wanted]
    if len(chosen) != len(wanted):
        raise CorrectionChanged

    def write(session: ClientSession) -> None:
        if not store.handover_templates.lock(template, session):
            raise CorrectionChanged
        if not store.handovers.set_settled(chosen, session, is_settled=is_settled):
            raise CorrectionChanged

    store.transaction(write)
