"""Every command is retried after its process crashed before responding.

COMMANDS maps each route to (how it is idempotent, functions that prepare data and return a valid
``Call``). ``retry_after_crash`` sends a request, simulates the crash, sends it again and returns
both results. KEY is an Idempotency-Key header, and ``state`` is a snapshot of the database.
"""

import io
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from PIL import Image

from services.activities.core.sign_ups.store.access_log import COLLECTION as ACCESS_LOG
from services.activities.wsgi import create
from shared.web import idempotency
from tests.integration.activities.bulletins import commands as bulletins
from tests.integration.activities.commands import (
    Call,
    accept,
    accept_agreement,
    accept_arrivals,
    accept_for_the_course,
    add_pasted_list,
    add_people,
    add_photo,
    add_to_past_shift,
    answer_listed_match,
    assign,
    bring_child,
    cancel,
    cancel_last_shift,
    cancel_one_shift,
    cancel_series,
    change,
    change_series,
    check_in,
    check_in_by_digits,
    check_in_everyone,
    check_out,
    close,
    confirm_import,
    copy,
    correct,
    correct_nature,
    correct_past_shift,
    correct_venue,
    decline,
    decline_invitation,
    delete_view,
    draft,
    end,
    enter_sheet,
    excuse,
    import_,
    import_form,
    invite,
    join_at_door,
    join_series,
    join_waitlist,
    leave_course,
    leave_series,
    link_to_plan,
    log_past_activity,
    mark_present,
    move_role,
    move_shift,
    offer_place,
    open_pair_check,
    preview_edit,
    preview_ending,
    preview_import_undo,
    preview_past_correction,
    publish,
    record_paper,
    remove_paper,
    remove_photo,
    remove_picture,
    reopen,
    repair_import,
    repeat_weekly,
    reset_calendar_link,
    restore,
    roll_call,
    save_agreement,
    save_answers,
    save_form,
    save_results,
    save_view,
    send_message,
    set_picture,
    sign_up,
    sign_up_again,
    start_now,
    submit_batch,
    summarise,
    take_place,
    turn_away,
    turn_joining_off,
    undo,
    undo_ending,
    undo_everyone,
    undo_import,
    undo_past_correction,
    void,
    withdraw,
    withdraw_offer,
    withdraw_while_others_wait,
)
from tests.integration.activities.duties import commands as duties
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.kiosks import commands as kiosks
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
)
from tests.integration.activities.scenario import ShiftScenario, in_parallel
from tests.integration.shared.retries import (
    KEY,
    commands_of,
    die_before_response,
    retry_after_crash,
    state,
)
from tests.support.samples import sample

WALK_IN = "0e" * 12
DUTY = "/schedule/duties/<duty_id>"


# Each command is idempotent through an id derived from the key ("id"), a command id stored on
# its record ("mark"), or because it only reads or sets a fixed state.
COMMANDS: dict[str, tuple[str, list[Callable[[ActivitiesService], Call]]]] = {
    "POST /activities": ("id", [draft]),
    "POST /activities/now": ("id", [start_now]),
    "POST /activities/held": ("id", [log_past_activity]),
    "POST /attendances/batches": ("id", [submit_batch]),
    "POST /attendances/corrections": ("id", [correct_past_shift, add_to_past_shift]),
    "POST /attendances/corrections/preview": ("reads", [preview_past_correction]),
    "POST /attendances/corrections/<batch_id>/undo": ("id", [undo_past_correction]),
    "PUT /activities/<activity_id>/belongs-to": ("mark", [assign]),
    "PUT /activities/<activity_id>/nature": ("mark", [correct_nature]),
    "PUT /activities/<activity_id>/venue": ("mark", [correct_venue]),
    "POST /activities/plan-links": ("mark", [link_to_plan]),
    "POST /activities/<activity_id>/sign-ups/withdraw": ("mark", [leave_course]),
    "POST /sign-ups/<sign_up_id>/excuse": ("mark", [excuse]),
    "POST /sign-ups/<sign_up_id>/was-there": ("mark", [mark_present]),
    "POST /activities/<activity_id>/copy": ("id", [copy]),
    "PATCH /activities/<activity_id>": ("mark", [change]),
    "POST /activities/<activity_id>/effects": ("reads", [preview_edit]),
    "POST /activities/<activity_id>/take-back": ("mark", [undo]),
    "POST /activities/<activity_id>/publish": ("mark", [publish]),
    "POST /activities/<activity_id>/cancel": ("mark", [cancel]),
    "POST /activities/<activity_id>/reopen": ("mark", [reopen]),
    "POST /activities/<activity_id>/void": ("mark", [void]),
    "POST /activities/<activity_id>/restore": ("mark", [restore]),
    "POST /activities/<activity_id>/close": ("mark", [close]),
    "POST /activities/<activity_id>/end": ("mark", [end]),
    "POST /activities/<activity_id>/end/preview": ("reads", [preview_ending]),
    "POST /activities/<activity_id>/end/undo": ("mark", [undo_ending]),
    "POST /activities/<activity_id>/repeat": ("id", [repeat_weekly]),
    "PATCH /activities/<activity_id>/series": ("mark", [change_series]),
    "POST /activities/<activity_id>/series/cancel": ("mark", [cancel_series]),
    "POST /activities/<activity_id>/messages": ("id", [send_message]),
    "POST /shifts/<shift_id>/invitations": ("mark", [invite]),
    "POST /shifts/<shift_id>/invitations/decline": ("itself", [decline_invitation]),
    "PUT /activities/<activity_id>/results": ("mark", [save_results]),
    "PUT /activities/<activity_id>/summary": ("mark", [summarise]),
    "POST /activities/<activity_id>/photos": ("id", [add_photo]),
    "DELETE /activities/<activity_id>/photos/<photo_id>": ("id", [remove_photo]),
    "POST /activities/<activity_id>/picture": ("mark", [set_picture]),
    "DELETE /activities/<activity_id>/picture": ("mark", [remove_picture]),
    "POST /shifts/<shift_id>/cancel": ("mark", [cancel_one_shift, cancel_last_shift]),
    "POST /shifts/<shift_id>/sign-ups": (
        "mark",
        [sign_up, sign_up_again, join_waitlist, bring_child],
    ),
    "POST /sign-ups/<sign_up_id>/withdraw": ("mark", [withdraw, withdraw_while_others_wait]),
    "POST /sign-ups/<sign_up_id>/accept": ("mark", [accept, accept_for_the_course]),
    "POST /sign-ups/<sign_up_id>/decline": ("mark", [decline]),
    "POST /sign-ups/<sign_up_id>/move": ("mark", [move_role, move_shift]),
    "POST /shifts/<shift_id>/entries": ("mark", [add_people]),
    "POST /shifts/<shift_id>/sheet": ("mark", [enter_sheet]),
    "POST /shifts/<shift_id>/series/sign-ups": ("mark", [join_series]),
    "POST /shifts/<shift_id>/series/withdraw": ("mark", [leave_series]),
    "PUT /activities/<activity_id>/sign-up-form": ("mark", [save_form]),
    "PUT /sign-ups/<sign_up_id>/answers": ("mark", [save_answers]),
    "PUT /activities/<activity_id>/agreement": ("mark", [save_agreement]),
    "POST /activities/<activity_id>/agreement/acceptances": ("itself", [accept_agreement]),
    "POST /activities/<activity_id>/agreement/papers": ("itself", [record_paper]),
    "DELETE /activities/<activity_id>/agreement/papers/<acceptance_id>": ("itself", [remove_paper]),
    "POST /sign-ups/<sign_up_id>/stand-in-offer": ("mark", [offer_place]),
    "DELETE /sign-ups/<sign_up_id>/stand-in-offer": ("mark", [withdraw_offer]),
    "POST /shifts/<shift_id>/stand-in-offers/<offer_id>/take": ("mark", [take_place]),
    "POST /shifts/<shift_id>/pairs/<volunteer_id>/check": ("mark", [open_pair_check]),
    "PUT /activities/<activity_id>/co-hosts": ("mark", [bulletins.name_co_hosts]),
    "POST /activities/bulletins": ("id", [bulletins.start_bulletin]),
    "PATCH /activities/bulletins/<bulletin_id>": ("mark", [bulletins.change_bulletin]),
    "POST /activities/bulletins/<bulletin_id>/issue": ("mark", [bulletins.issue_bulletin]),
    "PUT /activities/bulletins/<bulletin_id>/news": ("mark", [bulletins.publish_news]),
    "DELETE /activities/bulletins/<bulletin_id>": ("itself", [bulletins.delete_bulletin]),
    "POST /schedule/duties": ("id", [duties.create_duty]),
    f"PATCH {DUTY}": ("mark", [duties.change_duty]),
    f"POST {DUTY}/end": ("mark", [duties.end_duty]),
    f"POST {DUTY}/people": ("mark", [duties.add_members]),
    f"PATCH {DUTY}/people/<volunteer_id>": ("mark", [duties.change_member]),
    f"DELETE {DUTY}/people/<volunteer_id>": ("mark", [duties.remove_member]),
    f"POST {DUTY}/leave": ("id", [duties.record_leave]),
    f"DELETE {DUTY}/leave/<leave_id>": ("mark", [duties.cancel_leave]),
    f"POST {DUTY}/months/<month>/assignments": ("mark", [duties.draft_seat]),
    f"POST {DUTY}/months/<month>/removals": ("mark", [duties.remove_seat]),
    f"POST {DUTY}/months/<month>/replacements": ("mark", [duties.replace_seat]),
    f"POST {DUTY}/months/<month>/swaps": ("mark", [duties.swap_seats]),
    f"POST {DUTY}/closures": ("id", [duties.close_duty]),
    f"DELETE {DUTY}/closures/<closure_id>": ("mark", [duties.reopen_duty]),
    "POST /sign-ups/<sign_up_id>/children-along": ("mark", [duties.note_children]),
    # The previews save nothing; tests/integration/activities/test_impacts.py checks that.
    **dict.fromkeys(
        (
            "POST /activities/<activity_id>/cancel/preview",
            "POST /activities/<activity_id>/series/cancel/preview",
            "POST /activities/<activity_id>/void/preview",
            "POST /shifts/<shift_id>/cancel/preview",
            f"POST {DUTY}/preview",
            f"POST {DUTY}/end/preview",
            f"POST {DUTY}/closures/preview",
            f"POST {DUTY}/closures/<closure_id>/reopen/preview",
            f"POST {DUTY}/months/<month>/discard/preview",
        ),
        ("itself", []),
    ),
    f"POST {DUTY}/months/<month>/copy": ("mark", [duties.copy_month]),
    f"POST {DUTY}/months/<month>/fill": ("mark", [duties.fill_month]),
    f"POST {DUTY}/months/<month>/sheet-names": ("mark", [duties.leave_name_off]),
    f"POST {DUTY}/months/<month>/rotas": ("mark", [duties.paste_rota]),
    f"POST {DUTY}/months/<month>/rotas/files": ("mark", [duties.upload_rota]),
    f"POST {DUTY}/months/<month>/rotas/answers": ("mark", [duties.answer_rota]),
    f"POST {DUTY}/months/<month>/rotas/place": ("mark", [duties.place_rota]),
    f"POST {DUTY}/months/<month>/rotas/close": ("mark", [duties.close_rota]),
    f"POST {DUTY}/months/<month>/rotas/undo": ("mark", [duties.undo_rota]),
    f"POST {DUTY}/months/<month>/discard": ("mark", [duties.discard_month]),
    f"POST {DUTY}/months/<month>/confirm": ("mark", [duties.confirm_month]),
    "POST /kiosks": ("id", [kiosks.add]),
    "POST /kiosks/<kiosk_id>/revoke": ("itself", [kiosks.revoke]),
    "POST /kiosks/pairings": ("id", [kiosks.pair]),
    "POST /kiosks/scans": ("mark", [kiosks.scan_in, kiosks.scan_out]),
    "DELETE /kiosks/own-code": ("itself", [kiosks.end_code]),
    "DELETE /sign-ups/mine/calendar-link": ("mark", [reset_calendar_link]),
    "POST /kiosks/codes/<volunteer_id>": ("mark", [kiosks.replace_code]),
    "POST /check-ins": ("mark", [check_in, check_in_by_digits]),
    "POST /check-outs": ("mark", [check_out]),
    "POST /check-ins/join": ("mark", [join_at_door]),
    "POST /shifts/<shift_id>/arrivals/accept": ("itself", [accept_arrivals]),
    "POST /sign-ups/<sign_up_id>/listed-match": ("itself", [answer_listed_match]),
    "POST /sign-ups/<sign_up_id>/not-here": ("itself", [turn_away]),
    "POST /activities/<activity_id>/joining": ("itself", [turn_joining_off]),
    "POST /shifts/<shift_id>/roll-call": ("mark", [roll_call]),
    "POST /shifts/<shift_id>/roll-call/everyone": ("mark", [check_in_everyone]),
    "POST /shifts/<shift_id>/roll-call/everyone/undo": ("mark", [undo_everyone]),
    "POST /shifts/<shift_id>/pasted-list": ("mark", [add_pasted_list]),
    "POST /attendances/<attendance_id>/correct": ("mark", [correct]),
    "POST /imports/activities": ("id", [import_]),
    "POST /imports/activities/<job_id>/choices": ("id", [repair_import]),
    "POST /imports/activities/<job_id>/decision": ("mark", [confirm_import]),
    "POST /imports/activities/<job_id>/undo": ("id", [undo_import]),
    "POST /imports/activities/<job_id>/undo/preview": ("id", [preview_import_undo]),
    "PUT /rosters/views": ("id", [save_view]),
    "DELETE /rosters/views/<view_id>": ("id", [delete_view]),
}
CASES = [(line, make) for line, (_, makes) in COMMANDS.items() for make in makes]


@pytest.mark.parametrize(
    ("line", "make"), sample(CASES, "retries"), ids=[make.__name__ for _, make in CASES]
)
def test_retry_gets_the_first_response(
    service: ActivitiesService, line: str, make: Callable[[ActivitiesService], Call]
) -> None:
    call, method = make(service), line.split(" ")[0]

    def send(key: dict[str, str]) -> Any:
        if make is import_:
            return service.client.post(
                f"/api/v1{call.path}", data=import_form(), headers=call.by | key
            )
        if make in (add_photo, set_picture):
            data = {"photo" if make is add_photo else "picture": (io.BytesIO(picture()), "a.png")}
            return service.client.post(f"/api/v1{call.path}", data=data, headers=call.by | key)
        if make is duties.upload_rota:
            data = {"file": (io.BytesIO(call.body["text"].encode()), "a.csv")}
            return service.client.post(f"/api/v1{call.path}", data=data, headers=call.by | key)
        headers = key | (call.headers or {})
        return service.request(method, call.path, call.body, by=call.by, **headers)

    # A month's response is a read of it, and a batch's retry finds the woman whom it has added.
    noted = [ACCESS_LOG] if "/months/" in line or make.__name__ == "submit_batch" else []
    first, again = retry_after_crash(send, service.store.database, service.clock, noted=noted)
    assert again == first


def picture() -> bytes:
    written = io.BytesIO()
    Image.new("RGB", (8, 6), "red").save(written, "PNG")
    return written.getvalue()


def test_retry_table_lists_every_command(service: ActivitiesService) -> None:
    app = create(service.settings, clock=service.clock, own=service.activity_settings)
    assert commands_of(app) == set(COMMANDS)


def test_retry_does_not_check_in_a_volunteer_who_was_checked_out(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service)
    volunteer_id, body = scenario.people[0], {"token": scenario.code()["url"]}
    first = service.request("POST", "/check-ins", body, by=volunteer_id, **KEY)
    scenario.advance(seconds=5)
    scenario.roll_call({"sign_up_id": scenario.sign_up_ids[0], "action": "out"})
    before = state(service.store.database)
    die_before_response(service.store.database, service.clock)
    service.clock.advance(seconds=-50)  # the code is still valid
    again = service.request("POST", "/check-ins", body, by=volunteer_id, **KEY)
    assert (again.status_code, again.json) == (200, first.json)
    assert state(service.store.database) == before


def test_different_key_is_a_different_command(service: ActivitiesService) -> None:
    call = publish(service)
    assert service.request("POST", call.path, by=call.by, **KEY).status_code == 200
    other = {"Idempotency-Key": "another"}
    assert service.request("POST", call.path, by=call.by, **other).status_code == 409


def test_retry_after_losing_the_role_is_refused(service: ActivitiesService) -> None:
    call = publish(service)
    assert service.request("POST", call.path, by=call.by, **KEY).status_code == 200
    die_before_response(service.store.database, service.clock)
    elsewhere = service.bearer("0a" * 12, [("organiser", PATHS[COUNTY] + "ff/")])
    assert service.request("POST", call.path, by=elsewhere, **KEY).status_code == 403


def test_retry_does_not_undo_a_later_correction(service: ActivitiesService) -> None:
    call = correct(service)
    call.body.pop("revision")
    voided = service.request("POST", call.path, call.body, by=call.by, **KEY).json
    back = {"check_out_at": voided["check_out_at"], "reason": "核实后恢复"}
    restored = service.request("POST", call.path, back, by=call.by).json
    before = state(service.store.database)
    die_before_response(service.store.database, service.clock)
    again = service.request("POST", call.path, call.body, by=call.by, **KEY)
    assert (voided["void"], restored["void"]) == (True, False)
    assert (again.status_code, again.json) == (200, restored), "the current record"
    assert state(service.store.database) == before


@pytest.mark.parametrize("make", [publish, sign_up, withdraw, accept])
def test_concurrent_retries_run_the_command_once(
    service: ActivitiesService,
    make: Callable[[ActivitiesService], Call],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Each request takes over the key as if the earlier ones had crashed."""
    monkeypatch.setattr(idempotency, "_RESERVATION_TIMEOUT", timedelta(seconds=-1))
    call = make(service)
    service.publish_events()
    auth = (service.bearer(call.by) if isinstance(call.by, str) else call.by) | KEY

    def send(_: int) -> Any:
        client = service.client.application.test_client()
        return client.post(f"/api/v1{call.path}", json=call.body, headers=auth)

    responses = in_parallel(send, 6)
    assert {response.status_code for response in responses} <= {200, 201}
    assert len({str(response.json) for response in responses}) == 1
    assert len(service.publish_events()) == 1
