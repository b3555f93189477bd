"""A volunteer keeps her place until a stand-in takes it.

``Shift`` has one place, held by ``giver``, and ``waiting`` people on its waitlist. Its clock is
past the deadline, nine hours before the start, unless it ``is_early``.
"""

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from shared.contracts.volunteers import GenerationStarted
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import problem_type, shift_and_role_ids
from tests.integration.activities.scenario import in_parallel
from tests.integration.activities.stand_ins.stand_ins_helpers import Shift


def test_waitlist_claims_in_order_and_the_giver_is_no_no_show(service):
    shift, outsider = Shift(service, waiting=2), service.put_volunteer()
    shift.offer()
    told = [event["data"] for event in service.publish_events() if "claim_at" in event["data"]]
    assert [data["volunteer_id"] for data in told] == shift.waiting
    assert problem_type(shift.take(shift.waiting[1])) == "waitlist-goes-first"
    service.clock.advance(minutes=15)
    assert problem_type(shift.take(outsider)) == "waitlist-goes-first"
    assert shift.holders() == {shift.giver}
    assert shift.take(shift.waiting[1]).json["status"] == "accepted"
    assert shift.holders() == {shift.waiting[1]}
    assert "taken" in [event["data"].get("change") for event in service.publish_events()]
    roster = service.request("GET", f"/rosters?shift_id={shift.id}", by=service.organiser_headers())
    assert [row["marks"] for row in roster.json["items"]].count(["handed_over"]) == 1
    service.clock.advance(days=2)
    mark_no_shows(context=service.context)
    awaited = [row["volunteer_id"] for row in service.sign_ups() if row.get("unrecorded")]
    assert awaited == [shift.waiting[1]]
    assert service.get_sign_up(shift.sign_up_id)["status"] == "withdrawn"


def test_one_of_several_takers_gets_the_place(service):
    shift, takers = Shift(service), [service.put_volunteer() for _ in range(4)]
    shift.offer()
    responses = in_parallel(lambda index: shift.take(takers[index]), 4)
    assert sorted(response.status_code for response in responses) == [200, 409, 409, 409]
    assert len(shift.holders() & {*takers}) == len(shift.holders()) == 1


def test_refused_taker_leaves_the_place_with_the_giver(service):
    shift = Shift(service, minimum_age=18)
    path = f"/activities/{shift.activity['activity_id']}/agreement"
    service.request("PUT", path, {"text": "协议"}, by=service.organiser_headers())
    shift.offer()
    service.publish_events()
    assert problem_type(shift.take(service.put_volunteer(birth_date="2012-01-01"))) == "too-young"
    assert problem_type(shift.take(service.put_volunteer())) == "agreement-not-accepted"
    assert problem_type(shift.take(shift.giver)) == "already-signed-up"
    assert (shift.holders(), service.publish_events()) == ({shift.giver}, [])
    shift.offer("DELETE")
    assert problem_type(shift.take(service.put_volunteer(), agreement_version=1)) == "offer-closed"


def test_place_changes_hands_only_when_the_organiser_accepts(service):
    shift = Shift(service, mode="organiser_chooses")
    shift.offer()
    first, second = (shift.take(service.put_volunteer()).json for _ in range(2))
    assert (first["status"], shift.holders()) == ("applied", {shift.giver})
    shift.accept(first["sign_up_id"])
    assert problem_type(shift.accept(second["sign_up_id"])) == "shift-full"
    assert shift.holders() == {first["volunteer_id"]}


def test_guardian_is_replaced_neither_by_her_child_nor_once_the_child_has_joined(service):
    shift = Shift(service, places=2)
    child = service.put_volunteer(birth_date="2018-03-01", guardian_ids=[shift.giver])
    shift.offer()
    assert problem_type(shift.take(child)) == "guardian-not-signed-up"
    service.sign_up(shift.id, child)
    assert problem_type(shift.take(service.put_volunteer())) == "offer-closed"
    assert shift.holders() == {shift.giver, child}


def test_offer_is_closed_by_a_cancellation_and_returns_with_the_shift(service):
    shift = Shift(service)
    taker = service.put_volunteer()
    shift.offer()
    service.post_action(shift.activity, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    assert shift.take(taker).status_code == 409

    service.post_action(shift.activity, "take-back")
    service.publish_and_consume()

    assert shift.take(taker).status_code == 200
    assert shift.holders() == {taker}


def test_undone_merge_leaves_the_offer_with_the_profile_that_made_it(service):
    shift = Shift(service, waiting=1)
    shift.offer()
    [duplicate], kept = shift.waiting, shift.giver
    merged = {"status": "left", "merged_into": kept, "merge_chain": [kept]}
    for revision, state in ((2, merged), (3, {"merged_into": None, "merge_chain": []})):
        service.publish_events()
        service.put_volunteer(duplicate, revision=revision, merge_targets=[kept], **state)
    offers = {row["volunteer_id"]: "stand_in_offer" in row for row in service.sign_ups()}
    assert offers == {kept: True, duplicate: False}


def test_friend_takes_the_place_through_the_givers_link(service):
    shift, friend = Shift(service), service.put_volunteer()
    page = browser_for(service, shift.giver).get(f"/my/shifts/{shift.sign_up_id}")
    link = form_posting_to(page, "/offer").submit().follow().html.select_one("#stand-in a")["href"]
    path = link.removeprefix("http://kindhours.test")
    listing = browser_for(service).get(f"/activities/{shift.activity['activity_id']}")
    assert "登录后替班" in main_text(listing.click(href=path))
    page = browser_for(service, friend).get(path).forms["stand-in"].submit().follow()
    assert "报名成功" in main_text(page)
    assert shift.holders() == {friend}
    assert "已有人接替" in main_text(browser_for(service).get(path))


def test_giver_is_not_asked_to_call_and_then_sees_that_she_was_replaced(service):
    shift = Shift(service)
    giver = browser_for(service, shift.giver)
    page = form_posting_to(giver.get(f"/my/shifts/{shift.sign_up_id}"), "/offer").submit().follow()
    assert "请尽快电话联系" not in main_text(page)
    assert "/stand-in/" in page.html.select_one("#stand-in button[data-copy]")["data-copy"]
    later, _ = shift_and_role_ids(service.publish_activity())
    service.sign_up(later, shift.giver)
    shift.take(service.put_volunteer())
    badges = giver.get("/my/shifts").html.select(".item .badge")
    assert [badge.text.strip() for badge in badges] == ["已通过", "已由他人替班"]


def test_early_offer_shows_only_to_the_waitlist_and_through_its_link(service):
    shift, friend = Shift(service, waiting=1, is_early=True), service.put_volunteer()
    offer = shift.offer().json
    assert shift.offers(friend) == shift.offers(friend, f"?offer_id={shift.id}") == []
    assert len(shift.offers(shift.waiting[0])) == 1
    assert len(shift.offers(friend, f"?offer_id={offer['offer_id']}")) == 1
    own = browser_for(service, shift.giver).get(f"/my/shifts/{shift.sign_up_id}")
    assert "活动页面也会公开" in main_text(own)
    service.clock.advance(minutes=15)
    page = browser_for(service, friend).get(offer["link"].removeprefix("http://kindhours.test"))
    page.forms["stand-in"].submit()
    assert shift.holders() == {friend}


def test_link_ends_with_its_withdrawal_and_with_the_accounts_generation(service):
    shift, friend = Shift(service, is_early=True), service.put_volunteer()
    withdrawn = shift.offer().json["offer_id"]
    shift.offer("DELETE")
    current = shift.offer().json["offer_id"]
    assert shift.offers(friend, f"?offer_id={withdrawn}") == []
    data = {"volunteer_id": shift.giver, "generation": 7, "not_before": None}
    service.deliver(GenerationStarted, data)
    assert shift.offers(friend, f"?offer_id={current}") == []
    assert problem_type(shift.take(friend)) == "offer-closed"
    assert shift.offer().json["offer_id"] != current
    assert shift.take(friend).json["status"] == "accepted"


def test_friend_stands_in_for_one_day_of_a_standing_duty(service):
    duty, (mei, friend) = DutyOffice(service, places=1), service.put_volunteers(2)
    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})
    row = service.store.sign_ups.get_for_shift(duty.shifts()[9]["shift_id"], mei)
    page = browser_for(service, mei).get(f"/my/shifts/{row['_id']}")
    link = form_posting_to(page, "/offer").submit().follow().html.select_one("#stand-in a")["href"]
    page = browser_for(service, friend).get(link.removeprefix("http://kindhours.test"))
    page.forms["stand-in"].submit()
    service.publish_and_consume()
    assert duty.days_of(friend, "confirmed") == [9]
    assert (duty.days_of(mei, "confirmed"), duty.days_of(mei, "drafted")) == ([2, 16, 23, 30], [])
