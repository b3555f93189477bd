"""The platform has one row for each person, shift and day, and corrections describe that row.

``serve_hour`` credits one hour of SHIFT, which lasts from 09:00 to 12:00.
"""

import pytest

from services.hours.reporting.handovers.domain.refusals import PendingHoursChanged
from services.hours.reporting.handovers.operations import handing_over
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import id_from, new_id
from shared.messaging.batch import process_events
from tests.integration.hours.access_matrix.callers import ELSEWHERE, PATH, VOLUNTEER
from tests.integration.hours.corrections.requests import accepted
from tests.integration.hours.handovers.desk import CADRE, Desk, read_file, reverse, serve
from tests.integration.hours.office_api import SHIFT, activity
from tests.integration.hours.service import organisation, person
from tests.support.left_off import left_off_list
from tests.unit.hours.attendances import at

DUPLICATE = "d" * 24
WITH_TIMES = "姓名,服务日期,开始时间,结束时间,服务时长"


def serve_hour(service, hour, name=None, **more):
    times = (f"{hour}:00", f"{hour + 1}:00", ("09:00", "12:00"))
    return serve(service, name or f"at {hour}", *times, shift_id=SHIFT, **more)


def approve_back_entry(office_api, **more):
    """Credit 09:30 to 11:00 of SHIFT, and return the journal's id."""
    key = office_api.file_with_proof(**more)
    assert office_api.approve(key).status_code == 200
    return f"{key}-000"


def replicate_person(service, volunteer_id, name, revision, **more):
    data = person(volunteer_id, PATH, name=name, number=f"V{volunteer_id[:3]}", revision=revision)
    service.replicate(VolunteerRegistered, data | more)


def merge(service):
    replicate_person(service, VOLUNTEER, "王秀英", 2, merged_ids=[DUPLICATE])
    links = {"merged_into": VOLUNTEER, "merge_chain": [VOLUNTEER], "merge_targets": [VOLUNTEER]}
    replicate_person(service, DUPLICATE, "王阿英", 2, **links)


def undo_merge(service):
    replicate_person(service, VOLUNTEER, "王秀英", 3, merged_ids=[])
    replicate_person(service, DUPLICATE, "王阿英", 3, merge_chain=[], merge_targets=[VOLUNTEER])


def leave_off(service, *volunteer_ids, revision=1):
    service.store.left_off_names.keep([left_off_list(*volunteer_ids, revision=revision)])


def settle(desk):
    ids = [row["correction_id"] for row in desk.get("corrections")["items"]]
    assert desk.post("corrections/settle", correction_ids=ids).status_code == 204
    return ids


def new_minutes(desk):
    return desk.get("pending")["minutes"]


@pytest.fixture
def desk(office_api, service):
    replicate_person(service, DUPLICATE, "王阿英", 1)
    return Desk(office_api)


@pytest.mark.parametrize("row_unit", ["service", "person"])
def test_a_corrected_back_entry_changes_its_row_and_is_not_new(desk, office_api, row_unit):
    desk.change(row_unit=row_unit)
    journal_id = approve_back_entry(office_api)
    desk.next_rows()
    accepted(office_api, journal_id=journal_id)
    assert (desk.corrections(), new_minutes(desk)) == ([("changed", 90, 180)], 0)
    settle(desk)
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)


def test_reversing_the_hour_after_a_break_changes_the_row_of_both_hours(desk, service):
    serve_hour(service, 9)
    second = serve_hour(service, 11)
    handover = desk.post("handovers").json
    reverse(service, second)
    listed = desk.get("corrections")
    assert desk.corrections() == [("changed", 120, 60)]
    ids = settle(desk)
    assert (desk.corrections(), desk.get("corrections?state=settled")) == ([], listed)
    assert [row[2] for row in read_file(desk.act(handover, "file").data)] == ["2"]
    assert desk.post("corrections/reopen", correction_ids=ids).status_code == 204
    assert (desk.get("corrections"), desk.corrections("settled")) == (listed, [])


def test_an_hour_that_is_added_to_a_sent_shift_changes_its_row(desk, service):
    serve_hour(service, 9)
    desk.next_rows()
    serve_hour(service, 11)
    assert (desk.corrections(), new_minutes(desk)) == ([("changed", 60, 120)], 0)


def test_a_back_entry_that_is_reversed_and_entered_again_needs_nothing(desk, office_api, service):
    journal_id = approve_back_entry(office_api)
    desk.next_rows()
    reverse(service, journal_id)
    assert desk.corrections() == [("reversed", 90, 0)]
    approve_back_entry(office_api)
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)


def test_a_voided_activity_is_reversed_and_its_restore_is_credited_again(desk, office_api, service):
    def deliver(contract, **state):
        data = activity(**state)
        event = new_event(contract(), "x", data, event_id=new_id(), at=at("18:00"), request_id="")
        process_events("hours.keep_activity", service.handlers["hours.keep_activity"], [event])

    approve_back_entry(office_api)
    desk.next_rows()
    deliver(ActivityCancelled, revision=2, status="cancelled", voided=True, reason="未举办")
    assert desk.corrections() == [("reversed", 90, 0)]
    settle(desk)
    deliver(ActivityChanged, revision=3, voided=False, changes=["status"])
    assert (desk.corrections(), new_minutes(desk)) == ([("restored", 0, 90)], 0)


def test_other_times_need_a_correction_only_if_the_template_has_times(desk, office_api, service):
    with_times = Desk(office_api, WITH_TIMES)
    serve_hour(service, 9, "moved")
    desk.next_rows()
    with_times.next_rows()
    serve_hour(service, 10, "moved", revision=2)
    [correction] = with_times.get("corrections")["items"]
    starts = [correction[side]["check_in_at"][11:16] for side in ("before", "after")]
    assert starts == ["01:00", "02:00"]  # UTC
    assert (correction["kind"], correction["shift_id"]) == ("changed", SHIFT)
    assert desk.corrections() == []
    settle(with_times)
    assert with_times.corrections() == []


def test_the_page_shows_a_corrections_times_but_not_a_visits(desk, office_site, service):
    serve_hour(service, 9, "moved")
    visit = serve(
        service, "visit", "14:00", "15:00", ("14:00", "15:00"), activity_id=VISIT_ACTIVITY_ID
    )
    desk.next_rows()
    reverse(service, visit)
    serve(service, "moved", "10:00", "11:30", ("09:00", "12:00"), shift_id=SHIFT, revision=2)
    page = office_site.open().get(f"/office/reports/templates/{desk.path.rpartition('/')[2]}")
    text = " ".join(page.html.select_one("#corrections").text.split())
    assert "09:00–10:00 · 1 h 10:00–11:30 · 1.5 h" in text
    assert "Reversed" in text
    assert "14:00" not in text


def test_a_corrected_back_entry_follows_a_merge_and_its_undo(desk, office_api, service):
    journal_id = approve_back_entry(office_api, volunteer_id=DUPLICATE)
    desk.next_rows()
    reverse(service, journal_id)
    approve_back_entry(office_api, volunteer_id=DUPLICATE, check_in_at=at("10:00").isoformat())
    merge(service)
    assert (desk.corrections(), new_minutes(desk)) == ([("merged", 90, 60)], 0)
    settle(desk)
    undo_merge(service)
    assert (desk.corrections(), new_minutes(desk)) == ([("merged", 60, 60)], 0)
    assert desk.get("corrections")["items"][0]["after"]["name"] == "王阿英"


def test_a_merge_joins_two_sent_rows_and_its_undo_parts_them(desk, service):
    serve_hour(service, 9)
    serve_hour(service, 11, volunteer_id=DUPLICATE)
    desk.next_rows()
    merge(service)
    assert sorted(desk.corrections()) == [("changed", 60, 120), ("reversed", 60, 0)]
    settle(desk)
    undo_merge(service)
    assert sorted(desk.corrections()) == [("changed", 120, 60), ("restored", 0, 60)]
    assert new_minutes(desk) == 0


def test_undoing_a_merge_splits_a_row_and_the_person_who_had_none_is_new(desk, service):
    serve_hour(service, 9)
    serve_hour(service, 11, volunteer_id=DUPLICATE)
    merge(service)
    desk.next_rows()
    undo_merge(service)
    assert desk.corrections() == [("changed", 120, 60)]
    assert [(row[0], row[2]) for row in desk.next_rows()] == [("王阿英", "1")]
    settle(desk)
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)


def test_no_correction_gives_the_platform_a_name_that_is_left_off(desk, service):
    serve_hour(service, 9, volunteer_id=DUPLICATE)
    desk.next_rows()
    leave_off(service, VOLUNTEER)
    merge(service)
    assert desk.corrections() == [("reversed", 60, 0)]
    assert desk.waiting() == {"王秀英": "name_left_off"}
    leave_off(service, revision=2)
    assert (desk.corrections(), desk.waiting()) == ([("merged", 60, 60)], {})


def test_an_erasure_lists_nothing_and_a_deleted_persons_row_is_not_restored(desk, service):
    journal_id = serve_hour(service, 9)
    desk.next_rows()
    replicate_person(service, VOLUNTEER, "已注销", 2, closed="erased")
    assert (desk.corrections(), desk.waiting()) == ([], {})
    reverse(service, journal_id)
    settle(desk)
    serve_hour(service, 11)
    assert (desk.corrections(), desk.waiting()) == ([], {"已注销": "deleted"})


def test_a_host_that_is_merged_away_keeps_its_rows_and_their_corrections(desk, service):
    village = "6" * 24
    service.replicate(OrganisationChanged, organisation("村", f"{PATH}{village}/"))
    host = {"organisation_id": village, "organisation_path": f"{PATH}{village}/"}
    serve_hour(service, 9, **host)
    desk.next_rows()
    merged = organisation(
        "村", f"/{ELSEWHERE}/{village}/", revision=2, status="closed", successor_id=ELSEWHERE
    )
    service.replicate(OrganisationChanged, merged)
    assert desk.corrections() == []
    serve_hour(service, 9, revision=2, void=True, reason="记错了", **host)
    serve(service, "replacement", "10:00", "12:00", ("09:00", "12:00"), shift_id=SHIFT, **host)
    assert (desk.corrections(), new_minutes(desk)) == ([("changed", 60, 120)], 0)


def test_a_service_that_moves_past_the_first_day_is_not_new(desk, service):
    serve_hour(service, 9, "moved", day=-2)
    desk.next_rows()
    desk.change(since=at("12:00", -1).date().isoformat())
    serve_hour(service, 9, "moved", revision=2)
    assert (desk.corrections(), new_minutes(desk)) == ([("changed", 60, 60)], 0)
    settle(desk)
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)


def test_undoing_a_handover_drops_its_corrections_and_sends_the_present_row(desk, service):
    serve_hour(service, 9)
    handover = desk.post("handovers").json
    serve_hour(service, 11)
    settle(desk)
    desk.act(handover, "undo")
    assert (desk.corrections(), desk.corrections("settled")) == ([], [])
    assert [row[2] for row in desk.next_rows()] == ["2"]


def test_a_shift_that_a_colleague_hands_over_meanwhile_goes_out_once(desk, service, monkeypatch):
    """The colleague's row has another attendance of the same shift."""
    journal_id = serve_hour(service, 9)
    template_id = desk.path.rpartition("/")[2]
    transaction = service.store.transaction

    def let_a_colleague_go_first(work):
        monkeypatch.undo()
        reverse(service, journal_id)
        serve_hour(service, 11)
        desk.next_rows()
        return transaction(work)

    monkeypatch.setattr(service.context.store, "transaction", let_a_colleague_go_first)
    request = handing_over.HandoverRequest()
    with pytest.raises(PendingHoursChanged):
        handing_over.hand_over(template_id, request, by=CADRE, context=service.context)
    assert len(desk.get("handovers")["items"]) == 1


def store_as_in_release_0_6(service, settled_by_name):
    """Give the lines their old ids, and settle single lines with (person, minutes) but no times."""
    lines = service.database["handover_lines"]
    for line in list(lines.find()):
        lines.delete_one({"_id": line["_id"]})
        lines.insert_one(line | {"_id": id_from(line["template_id"], line["attendance_id"])})
    for name, (volunteer_id, minutes) in settled_by_name.items():
        date = at("12:00").date().isoformat()
        settled = [{"volunteer_id": volunteer_id, "date": date, "minutes": minutes}]
        query = {"attendance_id": id_from("attendance", name)}
        assert lines.update_one(query, {"$set": {"settled": settled}}).matched_count == 1


def test_a_line_that_release_0_6_settled_stays_settled_and_can_be_reopened(office_api, service):
    desk = Desk(office_api, WITH_TIMES)
    serve_hour(service, 9)
    serve_hour(service, 11)
    desk.next_rows()
    serve(service, "at 11", "11:00", "11:30", ("09:00", "12:00"), shift_id=SHIFT, revision=2)
    store_as_in_release_0_6(service, {"at 11": (VOLUNTEER, 30)})
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)
    assert desk.corrections("settled") == [("changed", 120, 90)]
    [settled] = desk.get("corrections?state=settled")["items"]
    desk.post("corrections/reopen", correction_ids=[settled["correction_id"]])
    assert desk.corrections() == [("changed", 120, 90)]


def test_a_merge_that_release_0_6_settled_stays_settled(desk, service):
    serve_hour(service, 9)
    serve_hour(service, 11, volunteer_id=DUPLICATE)
    desk.next_rows()
    merge(service)
    store_as_in_release_0_6(service, {"at 11": (VOLUNTEER, 60)})
    assert (desk.corrections(), new_minutes(desk)) == ([], 0)
    assert desk.corrections("settled") == [("merged", 60, 60)]


def test_a_shift_that_release_0_6_sent_twice_is_listed_with_both_rows_minutes(desk, service):
    journal_id = serve_hour(service, 9)
    desk.next_rows()
    lines = service.database["handover_lines"]
    first = lines.find_one_and_delete({})
    reverse(service, journal_id)
    serve_hour(service, 11)
    desk.next_rows()
    lines.insert_one(first)
    store_as_in_release_0_6(service, {})
    assert (desk.corrections(), new_minutes(desk)) == ([("changed", 120, 60)], 0)


def test_a_template_takes_her_background_from_her_profile(office_api, service):
    background = {"political_status": "party_member", "workplace": "镇卫生院"}
    replicate_person(service, VOLUNTEER, "王秀英", 2, background=background)
    serve_hour(service, 10)

    [row] = Desk(office_api, "姓名,政治面貌,民族,工作单位,服务时长").next_rows()

    assert row[:4] == ["王秀英", "中共党员", "", "镇卫生院"]
