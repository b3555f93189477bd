"""An incident's written report (书面报告), in prose that states only what was recorded.

Notes, exclusions, the safety plan and the reporter stay out of a paper that leaves the desk, and
its title names no person or place.

In an incident, ``what`` is the reporter's account and ``measures`` the first steps taken.
``stated`` is set once the federation has stated its position.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.domain.alerts import alerts_of
from services.registers.casework.rights_desk.domain.help_requests import (
    DANGERS,
    needs_police_report,
)
from services.registers.casework.rights_desk.views import alert_statuses
from services.registers.context import Context
from services.registers.core.documents.cases import export_case, export_footer, full_history
from shared.cases import CaseField, CaseRepository, Record
from shared.cases.names import Names
from shared.cases.schemas import REASON
from shared.cases.views import HistoryEntry
from shared.documents.tables import format_full_date
from shared.documents.word import OfficialDocument
from shared.pages import t
from shared.security.auth import Identity
from shared.web.problems import language

REPORT_INPUTS = (
    replace(REASON, hint=("例如：报送上级妇联。", "For example, to send to the federation above.")),
    CaseField(
        name="next_steps",
        zh="下一步工作",
        en="next steps",
        required=False,
        maximum=2000,
        hint=(
            "所填内容只写进这次下载的报告，下次下载需重新填写。",
            "This goes into this download only. Next time, enter it again.",
        ),
    ),
)
_SUBJECTS = {  # the first that applies is in the title
    "trafficking": ("疑似拐卖", "suspected trafficking"),
    "minor": ("未成年人疑似受侵害", "suspected harm to a child"),
    "incapacity": (
        "无（限制）民事行为能力人疑似受侵害",
        "suspected harm to an adult lacking capacity",
    ),
    "missing": ("失踪失联", "a missing person"),
    "violence": ("涉暴力风险", "violence or threats"),
    "suicide": ("涉轻生风险", "a risk of suicide"),
}
_ANY_SUBJECT = ("涉及妇女儿童权益", "the rights of women or children")
_SOURCES = {
    "request": ("求助", "a help request"),
    "visit": ("走访", "a visit"),
    "media": ("媒体", "the media"),
    "online": ("网络", "the internet"),
    "other": ("其他渠道", "another channel"),
}
# The history knows when a text was recorded, not when the step was taken.
_RECORDED = ("据{day}记录，{text}", "As recorded on {day}: {text}")
_STEPS = {
    "state_position": _RECORDED,
    "act": _RECORDED,
    "close": ("{day}，该事件办结。{text}", "The incident was closed on {day}. {text}"),
    "void": ("{day}，该事件的登记作废，原因是{text}", "The record was voided on {day}: {text}"),
    "reopen": ("{day}，该事件恢复办理，原因是{text}", "The incident was reopened on {day}: {text}"),
}
# One numeral for each part that ``_describe_handling`` can return.
_NUMERALS = "一二三四五"


def write_report(
    case_id: str, reason: str, next_steps: str = "", *, by: Identity, context: Context
) -> bytes:
    """Write the report from the caller's desk to the organisation above it, and log the export."""
    cases = CaseRepository(INCIDENTS, context)
    replicas = context.store.replicas
    case = export_case(cases, case_id, reason, by)
    desks = own_desks(by, context)
    # A caller who sits on several desks writes for one that was alerted to this incident.
    issuer = next((desk for desk in desks if desk.id in alerts_of(case)), desks[0])
    subject = t(
        *next((_SUBJECTS[key] for key in _SUBJECTS if key in case["dangers"]), _ANY_SUBJECT)
    )
    title = t(f"关于一起{subject}事件的报告", f"Report on an incident involving {subject}")
    document = OfficialDocument(f"{issuer.name}\n{title}")
    document.footer(export_footer(INCIDENTS, by, context))
    parent = replicas.organisation(replicas.known_organisation(issuer.id).get("parent_id") or "")
    document.addressee(
        (parent["name"] if parent else t("上级妇联", "To the federation above")) + t("：", ":")
    )
    received = _moment(case["at"], context)
    number = case["number"]
    document.paragraph(
        t(
            f"{received}，妇联接报一起{subject}事件（编号：{number}）。现将有关情况报告如下。",
            f"The federation learned of this incident (no. {number}) on {received}. "
            "We report as follows.",
        )
    )
    document.heading(t("一、基本情况", "1. The incident"))
    document.paragraph("\n".join(_describe_incident(case, context)))
    document.heading(t("二、处置情况", "2. Action taken"))
    parts = _describe_handling(case, issuer.id, full_history(cases, case_id, by), context)
    for index, (heading, text) in enumerate(parts):
        lead = t(f"（{_NUMERALS[index]}）{heading}。", f"({index + 1}) {heading}. ")
        document.paragraph(text, lead if parts[1:] else "", level=2)
    if not parts:
        document.paragraph(t("目前尚无处置记录。", "No action has been recorded yet."))
    document.heading(t("三、下一步工作", "3. Next steps"))
    document.paragraph(f"{_describe_remaining(case)}\n{_sentence(next_steps)}")
    document.paragraph(t("特此报告。", ""))
    document.sign(issuer.name, context.today, language())
    return document.to_bytes()


def _describe_incident(case: Record, context: Context) -> Iterator[str]:
    setting = []
    details = []
    if case.get("occurred_at"):
        moment = _moment(case["occurred_at"], context)
        setting.append(t(f"事件发生于{moment}。", f"The incident took place on {moment}."))
    if case.get("place_id"):
        place = Names(INCIDENTS, [case], context).organisation(case["place_id"])
        setting.append(t(f"事发地属{place}辖区。", f"It happened in the area of {place}."))
    if case.get("source"):
        source = t(*_SOURCES[case["source"]])
        setting.append(t(f"线索来自{source}。", f"It became known through {source}."))
    # Mark the account as hearsay, unless its first clause already does: 邻居反映，….
    hearsay = "" if "反映" in case["what"].partition("，")[0] else "据反映，"
    yield _join([*setting, t(hearsay, "The account is as follows: ") + _sentence(case["what"])])
    if case.get("persons"):
        details.append(t("事件涉及", "It involves ") + _sentence(case["persons"]))
    if dangers := t("、", "; ").join(t(*DANGERS[key]).lower() for key in case["dangers"]):
        details.append(t(f"所反映的情况中有{dangers}的情形。", f"The account indicates {dangers}."))
    yield _join(details)


def _describe_handling(
    case: Record, issuer_id: str, history: Sequence[HistoryEntry], context: Context
) -> list[tuple[str, str]]:
    """Return the heading and text of each part for which something was recorded."""

    def steps(*transitions: str) -> str:
        return _join([*_describe_steps(history, transitions, context)])

    parts = {
        t("先期处置", "First steps"): _sentence(case.get("measures") or ""),
        t("逐级上报", "Reporting"): _join([*_describe_alerts(case, issuer_id, context)]),
        t("表明态度", "Position"): steps("state_position"),
        t("采取行动", "Action"): steps("police_report", "act"),
        t("处理结果", "Outcome"): steps("close", "void", "reopen"),
    }
    return [(heading, text) for heading, text in parts.items() if text]


def _describe_alerts(case: Record, issuer_id: str, context: Context) -> Iterator[str]:
    """State which other desks were informed. The issuer does not report to itself."""
    for status in alert_statuses(case, context):
        if status["desk_id"] == issuer_id:
            continue
        desk = status["desk"]
        sent = _moment(status["sent_at"], context)
        result = t("尚未确认收悉。", "which has not yet acknowledged it.")
        if moment := status["acknowledged_at"]:
            result = t("已于%s确认收悉。", "which acknowledged it on %s.") % _moment(
                moment, context
            )
        yield t(f"{sent}报{desk}，{result}", f"On {sent} it was sent to {desk}, {result}")


def _describe_steps(
    history: Sequence[HistoryEntry], transitions: Sequence[str], context: Context
) -> Iterator[str]:
    for entry in history:
        if not entry.transition or entry.transition not in transitions:
            continue
        if entry.transition == "police_report":
            yield _describe_police_report(entry.values, context)
        else:
            text = _sentence(entry.values.get("text") or entry.values["reason"])
            yield t(*_STEPS[entry.transition]).format(day=_day(entry.at, context), text=text)
        chain = {entry.sequence}  # a correction can itself be corrected
        for later in history:
            if later.corrects in chain:
                chain.add(later.sequence)
                corrected = t("此项于%s更正：", "This was corrected on %s: ")
                yield corrected % _day(later.at, context) + _sentence(later.values["text"])


def _describe_police_report(values: Record, context: Context) -> str:
    moment = _moment(values["reported_at"], context)
    reporter = values["reporter"]
    station = values["station"]
    text = t(
        f"{moment}，{reporter}向{station}报案", f"On {moment}, {reporter} reported it to {station}"
    )
    if reference := values.get("reference"):
        text += t(f"，接报回执编号为{reference}", f", under reference {reference}")
    return _sentence(text)


def _describe_remaining(case: Record) -> str:
    """State the duties that the record shows as open. Plans are for the writer to add."""
    if case["status"] == "closed":
        return t("该事件已办结。", "The incident is closed.")
    if case["status"] == "void":
        return t("该事件的登记已作废。", "The record of this incident is void.")
    sentences = [t("该事件尚未办结。", "The incident is still open.")]
    if needs_police_report(case):
        sentences.append(
            t(
                "目前尚未向公安机关报案，须立即报案。",
                "It has not yet been reported to the police, which must be done at once.",
            )
        )
    if not case.get("stated"):
        sentences.append(t("妇联尚需表明态度。", "The federation has yet to state its position."))
    return _join(sentences)


def _sentence(text: str) -> str:
    """End typed text with a full stop unless it has one."""
    text = text.strip().rstrip("，,；;、")
    is_ended = not text or text.rstrip("”’\"'）)").endswith((*"。！？….!?",))
    return text if is_ended else text + t("。", ".")


def _join(sentences: Sequence[str]) -> str:
    return t("", " ").join(sentences)


def _day(moment: datetime, context: Context) -> str:
    return format_full_date(moment.astimezone(context.zone).date(), language())


def _moment(moment: datetime, context: Context) -> str:
    local = moment.astimezone(context.zone)
    return _day(moment, context) + t(f"{local.hour}时{local:%M}分", f" at {local:%H:%M}")
