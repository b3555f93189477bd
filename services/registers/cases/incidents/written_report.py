"""The written report (书面报告) on an incident, as a Word document.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from collections.abc import Iterable, Iterator

from services.registers.cases.desk_policy import own_desks
from services.registers.cases.incidents import INCIDENTS
from services.registers.cases.paper_text import (
    export_case,
    export_footer,
    field_lines,
    full_history,
    local_time,
)
from services.registers.context import Context
from services.registers.domain.alerts import alerts_of
from services.registers.domain.help_requests import needs_police_report
from services.registers.views.alerts import alert_statuses
from services.registers.views.papers.word import OfficialDocument
from shared.auth import Identity
from shared.cases import CaseRepository, Record
from shared.cases.display import Names, entry_fields
from shared.cases.views import HistoryEntry
from shared.pages import t
from shared.web.problems import language

# Notes, exclusions, the safety plan and the reporter stay out of a paper that leaves the desk.
_FACTS = ("what", "dangers", "place_id", "occurred_at", "source", "persons", "measures")
_ACTION = ("四、处置情况", "4. Action taken")
_CHAPTERS = {
    ("三、表明态度情况", "3. Position taken"): ("state_position",),
    _ACTION: ("police_report", "act"),
    ("五、处理结果", "5. Outcome"): ("close", "void", "reopen"),
}


def write_report(case_id: str, reason: str, *, by: Identity, context: Context) -> bytes:
    """Write the report from the caller's desk to the organisation above it, and log the export."""
    cases, copies = CaseRepository(INCIDENTS, context), context.store.copies
    case = export_case(cases, case_id, reason, by)
    history, names = full_history(cases, case_id, by), Names(INCIDENTS, [case], context)
    desks = own_desks(by, context)
    issuer = next((desk for desk in desks if desk.id in alerts_of(case)), desks[0])
    document = OfficialDocument(
        t(f"关于{case['number']}号事件的情况报告", f"Report on incident {case['number']}")
    )
    document.footer(export_footer(INCIDENTS, by, context))
    parent = copies.organisation(copies.known_organisation(issuer.id).get("parent_id") or "")
    document.addressee(
        (parent["name"] if parent else t("上级妇联", "To the federation above")) + t("：", ":")
    )
    document.paragraph(t("现将有关情况报告如下。", "We report the following."))
    chapters: dict[tuple[str, str], Iterable[str]] = {
        ("一、基本情况", "1. The incident"): field_lines(
            [field for field in INCIDENTS.fields if field.name in _FACTS], case, names, context
        ),
        ("二、上报情况", "2. Reporting"): _alert_paragraphs(case, context),
        **{
            heading: _history_paragraphs(history, steps, names, context)
            for heading, steps in _CHAPTERS.items()
        },
    }
    if needs_police_report(case):
        missing = t("尚未向公安机关报案。", "This has not yet been reported to the police.")
        chapters[_ACTION] = [missing, *chapters[_ACTION]]
    for heading, paragraphs in chapters.items():
        document.heading(t(*heading))
        document.paragraph("\n".join(paragraphs) or t("尚无记录。", "Nothing recorded yet."))
    document.sign(issuer.name, context.today, language())
    return document.to_bytes()


def _alert_paragraphs(case: Record, context: Context) -> Iterator[str]:
    yield t("%s接到报告。", "The report was received on %s.") % local_time(case["at"], context)
    for status in alert_statuses(case, context):
        desk, sent, moment = (
            status["desk"],
            local_time(status["sent_at"], context),
            status["acknowledged_at"],
        )
        result = (
            t("%s确认知悉。", "acknowledged on %s.") % local_time(moment, context)
            if moment
            else t("尚未确认。", "not yet acknowledged.")
        )
        yield t(f"{sent}报{desk}，{result}", f"Sent to {desk} on {sent}; {result}")


def _history_paragraphs(
    history: list[HistoryEntry], transitions: tuple[str, ...], names: Names, context: Context
) -> Iterator[str]:
    for entry in history:
        if entry.transition in transitions:
            step = INCIDENTS.transition(entry.transition)
            details = t("；", "; ").join(
                field_lines(entry_fields(INCIDENTS, entry), entry.values, names, context)
            )
            at = local_time(entry.at, context)
            yield t(f"{at}{step.zh}。{details}", f"{at} ({step.en}). {details}")
            chain = {entry.sequence}  # a correction can itself be corrected
            for later in history:
                if later.corrects in chain:
                    chain.add(later.sequence)
                    yield (
                        t("%s更正：", "Corrected on %s: ") % local_time(later.at, context)
                        + later.values["text"]
                    )
