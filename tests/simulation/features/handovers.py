"""Coordinators hand hours over to another platform, undo that, and deal with corrections.

Checks that the receiver agrees (laws/receiver.py), that the preview is the file, and that each undo
restores.
"""

from io import BytesIO

from shared.spreadsheets import read_sheets
from shared.time.periods import last_day
from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.laws import receiver
from tests.simulation.violations import Violation

feature = Feature(needs=["hours", "corrections", "attendance"])

_TEMPLATE = "编号,服务日期,开始时间,结束时间,服务时长（分钟）\n".encode()


def _call(county, method, template, suffix, **body):
    route = f"{method} records/templates/{template.id}/{suffix}"
    return county.call(county.administrator, route, **body)


def _corrections(county, template, state="open"):
    return _call(county, "GET", template, f"corrections?state={state}&limit=200")["items"]


@feature.action()
def add_template(county, turn):
    actor = county.administrator
    row_unit = turn.pick("rows", ("service", "person"))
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
        columns=[{"holds": holds} for holds in receiver.COLUMNS],
        row_unit=row_unit,
        includes_minors=turn.pick("minors", ("yes", "no")) == "yes",
    )
    county.add("template", template_id, platform=receiver.Platform(row_unit))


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
    minutes = sum(int(line.cells[-1]) for line in read_sheets("", file)[0].lines[1:])
    if not before["minutes"] == handover["minutes"] == minutes:
        detail = f"The preview has {before['minutes']} minutes, and the file {minutes}."
        county.report(Violation("The preview is the effect", "a hand-over differs", detail))
    if is_rejected:
        county.call(county.administrator, f"POST {path}/undo")
        if _call(county, "GET", template, "pending") != before:
            county.report(Violation("Undo restores", "an undone hand-over loses hours"))
    else:
        template.facts["platform"].take_file(county, handover["handover_id"], file)
        county.add("hand-over", handover["handover_id"], template_id=template.id)


@feature.action(weight=0.5)
def fill_month(county, turn):
    template = turn.pick("template", county.things("template"))
    month = today(county)[:7]
    turn.say(f"{template} is filled with {month}")
    county.bus.settle()
    pending = _call(county, "GET", template, "pending")
    preview = _call(county, "GET", template, f"month?month={month}")
    file = _call(county, "POST", template, "month/file", month=month)
    minutes = sum(int(line.cells[-1]) for line in read_sheets("", file)[0].lines[1:])
    days = f"from={month}-01&to={last_day(month)}&scope=hosted"
    route = f"GET hours/by-person?organisation_id={county.organisations[0].id}&{days}"
    in_table = county.call(county.administrator, route)["total"]["minutes"]
    if not preview["minutes"] == minutes == in_table - preview["omitted_minutes"]:
        detail = f"Preview {preview['minutes']} minutes, file {minutes}, table {in_table}."
        county.report(Violation("The preview is the effect", "a month's form differs", detail))
    if _call(county, "GET", template, "pending") != pending:
        county.report(Violation("The preview is the effect", "a month's form hands hours over"))


@feature.action(weight=0.7)
def withdraw_handover(county, turn):
    platforms = {template.id: template.facts["platform"] for template in county.things("template")}
    handover = turn.pick("hand-over", county.things("hand-over"))
    turn.say(f"the platform deletes the rows of {handover}, which is undone")
    county.call(county.administrator, f"POST records/handovers/{handover.id}/undo")
    platforms[handover.facts["template_id"]].delete_file(handover.id)
    county.things("hand-over").remove(handover)


@feature.action(weight=2)
def settle_corrections(county, turn):
    template = turn.pick("template", county.things("template"))
    county.bus.settle()
    before = _corrections(county, template)
    share = turn.pick("share", ("all", "the first", "the last") if before else ())
    turn.say(f"{share} of the corrections of {template}: dealt with, reopened and dealt with again")
    chosen = {"all": before, "the first": before[:1], "the last": before[-1:]}[share]
    ids = [row["correction_id"] for row in chosen]
    _call(county, "POST", template, "corrections/settle", correction_ids=ids)
    _call(county, "POST", template, "corrections/reopen", correction_ids=ids)
    if _corrections(county, template) != before:
        county.report(Violation("Undo restores", "reopened corrections differ"))
    _call(county, "POST", template, "corrections/settle", correction_ids=ids)
    for correction in chosen:
        template.facts["platform"].correct(county, correction)


@feature.check
def receiver_agrees(county):
    for template in county.things("template") if county.token(county.administrator) else ():
        try:
            pending = _call(county, "GET", template, "pending")
        except Refused:  # the administrator has lost her role
            return
        corrections = _corrections(county, template)
        yield from receiver.check(county, template.facts["platform"], corrections, pending)
