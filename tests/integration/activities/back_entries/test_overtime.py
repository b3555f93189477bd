"""A volunteer asks for time outside her shift, and a coordinator decides.

Mei was checked in for the whole shift on the 11th, 09:00 to 11:30. The cadre checks each request,
and Lan, once appointed, decides it.
"""

from io import BytesIO

import pytest

from shared.spreadsheets import read_sheets
from tests.integration.activities.back_entries.held_activity import ROUTE, Held, text
from tests.integration.activities.back_entries.overtime import (
    MERGE,
    WORK,
    accept,
    ask,
    attend,
    join_and_leave,
    last_journal,
    open_form,
    roster_minutes,
)
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at
from tests.simulation.county import Refused
from tests.simulation.laws import receiver


def certified_minutes(town, person):
    signatories = {"responsible": "陈月华", "handler": "李敏", "contact": "人民路 12 号"}
    town.call(f"PUT certificates/issuers/{town.county.organisation('East Town').id}", **signatories)
    period = {"from": "2026-03-01", "to": "2026-03-31"}
    return sum(row["minutes"] for row in town.call("POST certificates", person, **period)["items"])


def handed_over_rows(town):
    """Return the start, end and minutes of each row of a first hand-over."""
    headings = "编号,服务日期,开始时间,结束时间,服务时长（分钟）\n".encode()
    form = {"organisation_id": town.county.organisations[0].id, "name": "省平台"}
    form["file"] = (BytesIO(headings), "a.csv")
    reply = town.county.send(town.cadre, "POST records/templates", data=form)
    template = f"records/templates/{reply.data['template_id']}"
    columns = [{"holds": holds} for holds in receiver.COLUMNS]
    settings = {"since": "2026-03-01", "columns": columns, "row_unit": "service"}
    town.call(f"PUT {template}", name="省平台", **settings)
    fingerprint = town.call(f"GET {template}/pending")["fingerprint"]
    handover = town.call(f"POST {template}/handovers", fingerprint=fingerprint)
    file = town.call(f"POST records/handovers/{handover['handover_id']}/file")
    return [tuple(line.cells[2:]) for line in read_sheets("", file)[0].lines[1:]]


def test_she_sees_the_total_asks_and_every_record_states_the_approved_minutes(town):
    approver = town.appoint(town.lan)
    organiser = town.appoint(town.sun, "organiser")
    form = open_form(town, town.mei)
    form["check_out_at"] = "2026-03-11T13:00"

    page = form.submit("step", value="preview")

    page.mustcontain("planned to end at 11:30", "approve the extra 1 h 30 min")
    assert text(page, "#total .duration") == "4 h"
    assert town.county.db.hours["corrections"].count_documents({}) == 0

    form["text"] = WORK
    page = form.submit().follow()
    town.settle()
    key = page.request.path.rpartition("/")[2]
    assert text(page, "#total .duration") == "4 h"
    town.call(f"POST corrections/{key}/check", organiser, finding="属实")
    decision = {"decision": "accept", "reason": "属实"}
    for person in (organiser, town.mei):
        with pytest.raises(Refused):
            town.call(f"POST corrections/{key}/decide", person, **decision)
    page = town.browser(organiser).get(f"/office/corrections/{key}")
    assert text(page, "#deciders").startswith("Who can decide: ")
    assert organiser.name not in text(page, "#deciders")
    town.browser(approver).get(f"/office/corrections/{key}").mustcontain("the extra 1 h 30 min")
    assert key in str(town.tasks("hours", approver))
    assert town.minutes(town.mei) == SHIFT_MINUTES

    town.call(f"POST corrections/{key}/decide", approver, **decision)

    assert town.minutes(town.mei) == roster_minutes(town, town.mei) == 240
    assert certified_minutes(town, town.mei) == 240
    assert handed_over_rows(town) == [("09:00", "13:00", "240")]
    journal = last_journal(town, town.mei)
    assert journal["shift_end"] == at(11, 11, 30)
    town.browser(town.mei).get(f"/hours/{journal['_id']}").mustcontain("approved time outside")
    town.verify()


def test_a_late_check_out_counts_on_the_approvers_word_alone(town):
    approver = town.appoint(town.lan)
    attend(town, town.fang, at(31, 16), at(31, 17, 40).replace(second=20))
    assert town.minutes(town.fang) == 60
    form = open_form(town, town.fang)
    form["text"] = WORK
    key = form.submit(status=303).location.rpartition("/")[2]

    accept(town, f"corrections/{key}", approver)
    assert town.minutes(town.fang) == 100

    town.call(f"POST volunteers/{town.fang.id}/merge", into=approver.id, **MERGE)
    assert town.minutes(approver) == 60
    town.verify()

    town.call(f"POST volunteers/{town.fang.id}/unmerge", reason="不是同一个人")
    assert town.minutes(town.fang) == roster_minutes(town, town.fang) == 100
    town.verify()


def test_correcting_her_departure_does_not_ask_for_an_early_check_in(town):
    attend(town, town.fang, at(31, 15, 10).replace(second=20), at(31, 16, 30))
    town.county.wait_until(at(31, 18))
    form = open_form(town, town.fang)
    form["check_out_at"] = "2026-03-31T17:00"

    page = form.submit("step", value="preview")

    assert text(page, "#effect") == "Total once approved 1 h 15 min"


def test_an_organiser_can_shorten_approved_overtime_but_not_add_to_it(town):
    accept(town, ask(town, town.mei, at(11, 9), at(11, 12)), town.appoint(town.lan))
    route = f"POST attendances/{last_journal(town, town.mei)['attendance_id']}/correct"

    for times in ({"check_out_at": at(11, 12, 30)}, {"check_in_at": at(11, 8)}):
        body = {name: moment.isoformat() for name, moment in times.items()}
        with pytest.raises(Refused, match="overtime-needs-approval"):
            town.call(route, reason="时间有误", **body)

    town.call(route, reason="时间有误", check_out_at=at(11, 11, 50).isoformat())
    assert town.minutes(town.mei) == 170


def test_an_organiser_does_not_bring_back_overtime_that_was_reversed(town):
    approver = town.appoint(town.lan)
    accept(town, ask(town, town.mei, at(11, 9), at(11, 13)), approver)
    journal = last_journal(town, town.mei)
    town.call(f"POST journals/{journal['_id']}/reverse", approver, reason="并未留下")
    assert town.minutes(town.mei) == 0

    route = f"POST attendances/{journal['attendance_id']}/correct"
    town.call(route, reason="时间有误", check_in_at=at(11, 9, 10).isoformat())

    assert town.minutes(town.mei) == 140
    town.verify()


def test_a_later_request_keeps_the_overtime_and_the_decider_can_refuse_it(town):
    approver = town.appoint(town.lan)
    accept(town, ask(town, town.mei, at(11, 9), at(11, 13)), approver)

    accept(town, ask(town, town.mei, at(11, 10), at(11, 13), has_overtime=False), approver)
    assert town.minutes(town.mei) == 180

    request = ask(town, town.mei, at(11, 10), at(11, 14))
    decided = accept(town, request, approver, check_out_at=at(11, 11, 30).isoformat())
    assert (town.minutes(town.mei), decided["has_overtime"]) == (90, False)


def test_a_back_entry_keeps_its_overtime_through_corrections_and_a_voiding(town):
    held = Held(town)
    approver = town.appoint(town.sun)
    accept(town, ask(town, town.fang, at(28, 9), at(28, 14)), approver)
    assert (town.minutes(town.fang), town.minutes(town.lan), held.end()) == (300, 60, at(28, 12))

    batch_id = held.correct(start=at(28, 9, 30), end=at(28, 11), reason="时间有误")
    town.approve(f"back-entries/batches/{batch_id}", approver)
    assert town.minutes(town.fang) == roster_minutes(town, town.fang) == 270

    undoing = town.call(f"{ROUTE}/{batch_id}/undo")
    town.approve(f"back-entries/batches/{undoing['batch_id']}", approver)
    assert town.minutes(town.fang) == 300

    town.call(f"POST activities/{held.id}/void", reason="重复登记")
    assert town.minutes(town.fang) == 0
    town.call(f"POST activities/{held.id}/restore", reason="并未重复")
    assert town.minutes(town.fang) == roster_minutes(town, town.fang) == 300
    town.verify()


def test_a_check_in_keeps_its_overtime_through_a_new_date_and_a_voiding(town):
    approver = town.appoint(town.lan)
    attend(town, town.fang, at(31, 16), at(31, 17))
    town.county.wait_until(at(31, 20))
    accept(town, ask(town, town.fang, at(31, 15), at(31, 19)), approver)
    journal = last_journal(town, town.fang)
    times = {"start": at(29, 16).isoformat(), "end": at(29, 16, 30).isoformat()}

    batch = town.call(ROUTE, shifts=[{"shift_id": journal["shift_id"], **times}], reason="日期有误")
    town.approve(f"back-entries/batches/{batch['batch_id']}", approver)
    assert town.minutes(town.fang) == 240

    town.call(f"POST activities/{journal['activity_id']}/void", reason="重复登记")
    assert town.minutes(town.fang) == 0
    town.call(f"POST activities/{journal['activity_id']}/restore", reason="并未重复")
    assert town.minutes(town.fang) == 240
    town.verify()


def test_overlaps_and_the_daily_limit_apply_to_overtime(town):
    approver = town.appoint(town.lan)
    attend(town, town.fang, at(31, 16), at(31, 17))
    town.county.wait_until(at(31, 18))
    accept(town, ask(town, town.fang, at(31, 14), at(31, 18)), approver)
    morning = {"start": at(31, 8).isoformat(), "end": at(31, 12).isoformat()}
    host_id = town.county.organisation("East Town").id
    activity = town.call(
        "POST activities/held", title="普法宣传", kind="普法", organisation_id=host_id, **morning
    )
    shift_id = activity["shifts"][0]["shift_id"]

    request = ask(town, town.fang, at(31, 8), at(31, 17), shift_id=shift_id)

    page = town.browser(town.fang).get(f"/my/{request}")
    page.mustcontain("counts once: 3 h", "a further approval: 1 h")
    assert text(page, "#total .duration") == "8 h"
    accept(town, request, approver)
    assert town.minutes(town.fang) == 480
    town.verify()


def test_times_too_far_from_the_shift_are_refused(town):
    cases = (
        (at(11, 6, 59), at(11, 11), {}, "overtime-outside"),
        (at(11, 9), at(11, 23, 31), {}, "overtime-outside"),
        (at(11, 12), at(11, 13), {}, "overtime-apart"),
        (at(11, 9), at(11, 13), {"has_overtime": False}, "interval-outside"),
    )
    for arrival, departure, fields, problem in cases:
        with pytest.raises(Refused, match=problem):
            ask(town, town.mei, arrival, departure, **fields)
    assert town.county.db.hours["corrections"].count_documents({}) == 0


@pytest.mark.parametrize("removal", ["not here", "voided", "reversed"])
def test_a_request_for_overtime_ends_with_its_attendance(town, removal):
    approver = town.appoint(town.lan)
    sign_up = join_and_leave(town, town.fang)
    journal = last_journal(town, town.fang)
    request = ask(town, town.fang, at(31, 16), at(31, 18))
    key = request.rpartition("/")[2]
    town.call(f"POST {request}/check", finding="属实")
    assert key in str(town.tasks("hours", approver))

    if removal == "not here":
        town.call(f"POST {sign_up}/not-here")
    elif removal == "voided":
        town.call(f"POST attendances/{journal['attendance_id']}/correct", void=True, reason="没来")
    else:
        town.call(f"POST journals/{journal['_id']}/reverse", approver, reason="没来")

    assert key not in str(town.tasks("hours", approver))
    town.browser(town.fang).get(f"/my/{request}").mustcontain("when its entry is removed")
    with pytest.raises(Refused, match="settled"):
        town.call(f"POST {request}/decide", approver, decision="accept", reason="属实")
    with pytest.raises(Refused, match="overtime-without-attendance"):
        ask(town, town.fang, at(31, 16), at(31, 18))
    assert town.minutes(town.fang) == 0
    town.verify()


def test_an_approval_that_crosses_not_here_credits_nothing(town):
    approver = town.appoint(town.lan)
    sign_up = join_and_leave(town, town.fang)
    request = ask(town, town.fang, at(31, 16), at(31, 18))
    town.call(f"POST {request}/check", finding="属实")

    town.county.call(town.cadre, f"POST {sign_up}/not-here")
    town.call(f"POST {request}/decide", approver, decision="accept", reason="属实")

    assert town.minutes(town.fang) == 0
    town.verify()


def test_the_only_cadre_decides_a_volunteers_overtime_alone(town):
    accept(town, ask(town, town.mei, at(11, 9), at(11, 13)), town.cadre)

    assert town.minutes(town.mei) == roster_minutes(town, town.mei) == 240
    assert len(town.call("GET sole-decisions/hours")["items"]) == 1
    town.verify()


def test_the_only_cadre_needs_a_reason_for_her_own_overtime(town):
    alone = {"alone_reason": "只有我一名干部"}
    town.submit(town.line(13, town.cadre), **alone)
    request = ask(town, town.cadre, at(13, 9), at(13, 13))
    town.call(f"POST {request}/check", finding="属实", **alone)
    decision = {"decision": "accept", "reason": "属实"}
    with pytest.raises(Refused, match="own-hours"):
        town.call(f"POST {request}/decide", **decision)
    assert town.minutes(town.cadre) == SHIFT_MINUTES

    town.call(f"POST {request}/decide", **decision, **alone)

    assert town.minutes(town.cadre) == roster_minutes(town, town.cadre) == 240
    town.verify()
