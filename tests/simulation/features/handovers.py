"""Coordinators hand hours over to another platform, undo that, and deal with corrections.

Checks that the platform's minutes, the corrections and what is still new add up to the ledger's,
that the preview is the file, and that each undo restores.
"""

from io import BytesIO

from services.hours.ledger.domain.journals import minutes_of
from shared.spreadsheets import read_sheets
from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.violations import Violation

feature = Feature(needs=["hours", "corrections"])

_TEMPLATE = "姓名,服务日期,服务时长（分钟）\n".encode()


def _call(county, method, template, suffix, **body):
    route = f"{method} records/templates/{template.id}/{suffix}"
    return county.call(county.administrator, route, **body)


def _corrections(county, template, state="open"):
    return _call(county, "GET", template, f"corrections?state={state}&limit=200")["items"]


@feature.action()
def add_template(county, turn):
    actor = county.administrator
    turn.say(f"{actor} uploads template {county.step_number}")
    form = {"organisation_id": county.organisations[0].id, "name": "省平台"}
    route = "POST records/templates"
    reply = county.send(actor, route, data=form | {"file": (BytesIO(_TEMPLATE), "a.csv")})
    if not reply.ok:
        raise Refused(route, reply)
    template_id = reply.data["template_id"]
    county.call(
        actor,
        f"PUT records/templates/{template_id}",
        name="省平台",
        since=today(county, -800),
        columns=[{"holds": column["holds"]} for column in reply.data["columns"]],
        row_unit=turn.pick("rows", ("service", "person")),
        includes_minors=turn.pick("minors", ("yes", "no")) == "yes",
    )
    county.add("template", template_id)


@feature.action(weight=5)
def hand_over(county, turn):
    template = turn.pick("template", county.things("template"))
    is_rejected = turn.pick("platform", ("accepts", "accepts too", "rejects")) == "rejects"
    turn.say(f"the new hours go into {template}{', and that is undone' if is_rejected else ''}")
    county.bus.settle()
    before = _call(county, "GET", template, "pending")
    handover = _call(county, "POST", template, "handovers", fingerprint=before["fingerprint"])
    path = f"records/handovers/{handover['handover_id']}"
    file = county.call(county.administrator, f"POST {path}/file")
    minutes = sum(int(line.cells[2]) for line in read_sheets("", file)[0].lines[1:])
    if not before["minutes"] == handover["minutes"] == minutes:
        detail = f"The preview has {before['minutes']} minutes, and the file {minutes}."
        county.report(Violation("The preview is the effect", "a hand-over differs", detail))
    if is_rejected:
        county.call(county.administrator, f"POST {path}/undo")
        if _call(county, "GET", template, "pending") != before:
            county.report(Violation("Undo restores", "an undone hand-over loses hours"))


@feature.action(weight=2)
def settle_corrections(county, turn):
    template = turn.pick("template", county.things("template"))
    county.bus.settle()
    before = _corrections(county, template)
    turn.pick("state", ["open"] if before else [])
    turn.say(f"the corrections of {template} are dealt with, reopened and dealt with again")
    ids = [row["correction_id"] for row in before]
    _call(county, "POST", template, "corrections/settle", correction_ids=ids)
    _call(county, "POST", template, "corrections/reopen", correction_ids=ids)
    if _corrections(county, template) != before:
        county.report(Violation("Undo restores", "reopened corrections differ"))
    _call(county, "POST", template, "corrections/settle", correction_ids=ids)


@feature.check
def every_minute_is_accounted_for(county):
    database = county.db.hours
    for template in county.things("template")[:2] if county.token(county.administrator) else ():
        try:
            pending = _call(county, "GET", template, "pending")
        except Refused:  # the administrator has lost her role
            return
        lines = database["handover_lines"].find({"template_id": template.id})
        handed = sum((line.get("settled") or [line])[-1]["minutes"] for line in lines)
        corrections = _corrections(county, template)
        corrected = sum(row["after"]["minutes"] - row["before"]["minutes"] for row in corrections)
        new = pending["minutes"] + sum(row["minutes"] for row in pending["waiting"])
        journals = database["journals"].find({"kind": {"$in": ["credit", "reversal"]}})
        ledger = sum(map(minutes_of, journals))
        if handed + corrected + new != ledger:
            detail = f"{handed} handed over, {corrected} corrected, {new} new; {ledger} in all."
            yield Violation("Exact", "a template loses or doubles minutes", detail)
