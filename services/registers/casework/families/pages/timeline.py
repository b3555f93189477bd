"""Describe visits, gifts and pairings as the events of a timeline.

They are read as in a list, which is not logged. A visit's notes therefore stay on its own page.
"""

from collections.abc import Sequence
from datetime import date, datetime

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.families.cases.helper_names import helper_cells
from services.registers.context import Context
from shared.cases import CaseView, Cell, Record, TimelineEvent
from shared.cases.display import format_state, format_value
from shared.cases.header import state_tone
from shared.cases.names import PageNames
from shared.language.english import agree
from shared.pages import t, words

_USUAL_STATES = ("recorded", "confirmed", "given", "open")


def describe_pairing(pairing: Record, helper: str) -> str:
    days = pairing["every_days"]
    return _join(helper, t(f"每{days}天走访一次", agree(f"a visit every {days} day[s]", days)))


def care_events(path: str, cases: Sequence[CaseView], context: Context) -> list[TimelineEvent]:
    """Describe readable cases of the type at ``/desk/<path>``."""
    case_type = CARE_TYPES[path]
    events = []
    names = PageNames(case_type, cases, context)
    helpers = helper_cells(cases, context) if path == "pairings" else {}
    for case in cases:
        texts = {
            field.name: format_value(field, case.get(field.name), names)
            for field in case_type.fields
        }
        if path == "visits":
            title = _join(t("走访", "Visit"), texts["outcome"].lower())
            text = texts["worries"]
            length = words.minutes(case["minutes"]) if case.get("minutes") else ""
            details = [texts["volunteer_id"], length]
        elif path == "gifts":
            worth = texts["goods_value"] and t("折合", "worth ") + texts["goods_value"]
            title = texts["kind"]
            text = _join(texts["cash"], texts["goods"], worth)
            details = [texts["occasion"], texts["recipient"]]
        else:
            title = t("结对", "Paired")
            text = describe_pairing(case, helpers[case["_id"]].text)
            details = []
        state = Cell(format_state(case_type, case), state_tone(case_type, case["status"]))
        badge = None if case["status"] in _USUAL_STATES else state
        href = f"/desk/{path}/{case['_id']}"
        events.append(TimelineEvent(_time_of(case), title, text, details, href, badge, case["at"]))
    return events


def _time_of(case: Record) -> date:
    """Return when it happened, which may be before it was recorded."""
    if case.get("day") and not case.get("started_at"):
        return date.fromisoformat(case["day"])
    moment: datetime = case.get("started_at") or case["at"]
    return moment


def _join(*texts: str) -> str:
    return t("，", ", ").join(filter(None, texts))
