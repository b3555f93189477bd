"""A request for every command of the service, and the reason why retrying it is safe."""

import io
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from services.volunteers.workspace.secrets_file.store import Offer, save_offer
from tests.integration.shared.retries import Send
from tests.integration.volunteers.access_matrix import (
    Factory,
    accept_hand_over,
    accept_invitation,
    approve_hand_over,
    decline_hand_over,
    erasure,
    existing_key,
    hand_over,
    invite,
    invited_listed,
    new_claim,
    new_key,
    provisional,
    recorded_death,
    register_by_invitation,
    register_successor,
    revoke_invitation,
    to_accept_as_listed,
    to_confirm_entry,
    to_dismiss,
    to_invite_listed,
    to_link,
    to_merge,
    to_release_id_number,
    to_state_adult,
    to_undo_claim,
    to_unlink,
    to_unmerge,
    to_withdraw_adult,
    withdraw_hand_over,
)
from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.claimants import (
    add_listed,
    codes_sent_to,
    enter_with_document,
    file_claim,
    open_check,
)
from tests.unit.volunteers.samples import PASSWORD, registration_body

NEW_PASSWORD = "另一把好伞 for sunshine"
GUARDIAN = {"name": "王大", "relation": "father", "phone": "13911110000"}


def prepare_request(
    factory: Factory, method: str, path: str, as_: str | None = None, **request: Any
) -> Send:
    """Sign in as the account ``as_``, and return a function that sends the request."""
    headers = factory.service.signed_in(as_)
    return lambda key: factory.service.call(method, path, headers=headers | key, **request)


def register(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/volunteers", json=registration_body(factory.town))


def enter(factory: Factory) -> Send:
    body = registration_body(factory.town, password=None)
    return prepare_request(factory, "POST", "/volunteers/enter", "coordinator", json=body)


def save_search(factory: Factory) -> Send:
    path = "/volunteers/searches?min_age=60"
    return prepare_request(factory, "POST", path, "coordinator", json={"name": "长者"})


def delete_search(factory: Factory) -> Send:
    search_id = save_search(factory)({}).get_json()["search_id"]
    return prepare_request(factory, "DELETE", f"/volunteers/searches/{search_id}", "coordinator")


def send_message(factory: Factory) -> Send:
    body = {"title": "通知", "text": "周六开会"}
    return prepare_request(factory, "POST", "/volunteers/messages", "coordinator", json=body)


def change_me(factory: Factory) -> Send:
    body = {"phone": "13912341234", "skills": ["急救"], "language": "en"}
    return prepare_request(factory, "PATCH", "/volunteers/me", "volunteer", json=body)


def renew_consent(factory: Factory) -> Send:
    person = factory.service.person("volunteer")
    older = [{**person["consents"][0], "version": "0"}]
    factory.service.store.people.change_silently(person, {"consents": older})
    body = {"consent_version": "1"}
    return prepare_request(factory, "POST", "/volunteers/me/consents", "volunteer", json=body)


def change(factory: Factory) -> Send:
    body = {"name": "王芳", "qualifications": ["驾照"], "guardian": GUARDIAN}
    return prepare_request(
        factory, "PATCH", f"/volunteers/{factory.new_volunteer()}", "coordinator", json=body
    )


def change_password(factory: Factory) -> Send:
    body = {"old_password": PASSWORD, "new_password": NEW_PASSWORD}
    return prepare_request(factory, "PUT", "/volunteers/me/password", "volunteer", json=body)


def use_code(factory: Factory) -> Send:
    person = factory.service.person("volunteer")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = factory.service.call("POST", path, "coordinator").get_json()["code"]
    body = {"number": person["number"], "code": code, "new_password": NEW_PASSWORD}
    return prepare_request(factory, "PUT", "/volunteers/password", json=body)


def ask_for_own_code(factory: Factory) -> Send:
    body = {"phone": factory.service.person("volunteer")["phone"]}
    return prepare_request(factory, "POST", "/volunteers/forgotten-password", json=body)


def recover_password(factory: Factory) -> Send:
    phone = factory.service.person("volunteer")["phone"]
    factory.service.call("POST", "/volunteers/forgotten-password", json={"phone": phone})
    (event_data,) = [event["data"] for event in factory.service.events() if "code" in event["data"]]
    body = {"phone": phone, "code": event_data["code"], "new_password": NEW_PASSWORD}
    return prepare_request(factory, "PUT", "/volunteers/forgotten-password", json=body)


def ask_for_code(factory: Factory) -> Send:
    return prepare_request(
        factory, "POST", f"/volunteers/{factory.new_volunteer()}/sign-in-code", "coordinator"
    )


def vouch(factory: Factory) -> Send:
    return prepare_request(factory, "POST", provisional(factory)[0], "coordinator")


def merge(factory):
    path, request = to_merge(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def unmerge(factory):
    path, request = to_unmerge(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def link_guardian(factory):
    path, request = to_link(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def confirm_entry(factory):
    path, request = to_confirm_entry(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def release_id_number(factory: Factory) -> Send:
    path, request = to_release_id_number(factory)
    return prepare_request(factory, "POST", path, "administrator", **request)


def state_adult(factory):
    path, request = to_state_adult(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def withdraw_adult(factory):
    path, request = to_withdraw_adult(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def invite_listed(factory: Factory) -> Send:
    return prepare_request(factory, "POST", to_invite_listed(factory)[0], "coordinator")


def withdraw_listed_invitation(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", invited_listed(factory)[0], "coordinator")


def accept_as_listed(factory: Factory) -> Send:
    path, request = to_accept_as_listed(factory)
    return prepare_request(factory, "POST", path, **request)


def unlink_guardian(factory):
    return prepare_request(factory, "DELETE", to_unlink(factory)[0], "coordinator")


def dismiss(factory):
    path, request = to_dismiss(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def leave_name_off(factory: Factory) -> Send:
    path = f"/volunteers/{factory.new_volunteer()}/name-choice"
    return prepare_request(factory, "PUT", path, "coordinator", json={"is_left_off": True})


def change_background(factory: Factory) -> Send:
    path = f"/volunteers/{factory.new_volunteer()}/background"
    return prepare_request(factory, "PATCH", path, "coordinator", json={"ethnicity": "hui"})


def write_note(factory: Factory) -> Send:
    path = f"/volunteers/{factory.new_volunteer()}/note"
    return prepare_request(factory, "PUT", path, "coordinator", json={"note": "周末有空"})


def suspend(factory: Factory) -> Send:
    path = f"/volunteers/{factory.new_volunteer()}/suspend"
    return prepare_request(factory, "POST", path, "coordinator", json={"reason": "查实"})


def suspend_self(factory: Factory) -> Send:
    path = f"/volunteers/{factory.service.person('coordinator')['_id']}/suspend"
    return prepare_request(factory, "POST", path, "coordinator", json={"reason": "休假"})


def leave(factory: Factory) -> Send:
    path = f"/volunteers/{factory.service.person('volunteer')['_id']}/leave"
    return prepare_request(factory, "POST", path, "volunteer", json={})


def request_download(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/volunteers/me/data", "volunteer")


def delete_own_account(factory: Factory) -> Send:
    return prepare_request(
        factory, "POST", "/volunteers/me/erasure", "volunteer", json={"password": PASSWORD}
    )


def delete_account(factory: Factory) -> Send:
    path, request = erasure(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def record_death(factory: Factory) -> Send:
    return prepare_request(
        factory, "POST", f"/volunteers/{factory.new_volunteer()}/death", "coordinator", json={}
    )


def undo_death(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", recorded_death(factory)[0], "coordinator")


def reinstate(factory: Factory) -> Send:
    person = factory.new_volunteer()
    suspended = f"/volunteers/{person}/suspend"
    factory.service.call("POST", suspended, "coordinator", json={"reason": "查实"})
    return prepare_request(factory, "POST", f"/volunteers/{person}/return", "coordinator", json={})


def sign_in(factory: Factory) -> Send:
    return prepare_request(
        factory, "POST", "/sessions", json={"phone": "13900000004", "password": PASSWORD}
    )


def refresh(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/sessions/refresh", json=factory.tokens())


def sign_out(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", "/sessions/current", json=factory.tokens())


def end_session(factory: Factory) -> Send:
    session_id = factory.tokens()["refresh_token"].partition(".")[0]
    return prepare_request(factory, "DELETE", f"/sessions/{session_id}", "stranger")


def request_sms_code(factory: Factory) -> Send:
    body = {"phone": factory.service.person("volunteer")["phone"]}
    return prepare_request(factory, "POST", "/sessions/sms-code", json=body)


def _receive_sms_code(factory: Factory) -> dict[str, str]:
    person = factory.service.person("volunteer")
    factory.service.call("POST", "/sessions/sms-code", json={"phone": person["phone"]})
    return {"phone": person["phone"], "code": codes_sent_to(factory.service, person["_id"])[0]}


def enter_sms_code(factory: Factory) -> Send:
    return prepare_request(factory, "PUT", "/sessions/sms-code", json=_receive_sms_code(factory))


def choose_profile(factory: Factory) -> Send:
    service, person = factory.service, factory.service.person("volunteer")
    offer = service.call("PUT", "/sessions/sms-code", json=_receive_sms_code(factory)).get_json()
    ending = service.store.vault.decrypt(person["identity"], person["_id"]).number[-6:]
    body = {"choice_token": offer["choice_token"], "id_ending": ending}
    return prepare_request(factory, "POST", "/sessions/choice", json=body)


def unlink_wechat(factory: Factory) -> Send:
    store, volunteer_id = factory.service.store, factory.service.person("volunteer")["_id"]
    at = factory.service.clock.now
    store.transaction(lambda session: store.wechat_links.link(volunteer_id, "a", "o", at, session))
    return prepare_request(factory, "DELETE", "/sessions/wechat", "volunteer")


def sign_out_everywhere(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", "/sessions", "volunteer")


def add_organisation(factory: Factory) -> Send:
    return prepare_request(
        factory, "POST", "/organisations", "administrator", json=factory.new_unit()
    )


def move_organisation(factory: Factory) -> Send:
    body = {"name": "新名", "parent_id": factory.service.organisation_id("东区")}
    return prepare_request(
        factory, "PATCH", f"/organisations/{factory.unit()}", "administrator", json=body
    )


def close_organisation(factory: Factory) -> Send:
    path = f"/organisations/{factory.unit()}"
    return prepare_request(factory, "PATCH", path, "administrator", json={"status": "closed"})


def confirm_hold(factory: Factory) -> Send:
    return prepare_request(factory, "POST", factory.hold(), "coordinator")


def create_team(factory: Factory) -> Send:
    body = {
        "name": "巾帼队",
        "organisation_id": factory.town,
        "leader_ids": [factory.new_volunteer()],
    }
    return prepare_request(factory, "POST", "/teams", "coordinator", json=body)


def change_team(factory: Factory) -> Send:
    body = {"name": "红霞队", "leader_ids": [factory.new_volunteer()]}
    return prepare_request(factory, "PATCH", f"/teams/{factory.team()}", "coordinator", json=body)


def dissolve_team(factory: Factory) -> Send:
    body = {"status": "dissolved"}
    return prepare_request(factory, "PATCH", f"/teams/{factory.team()}", "coordinator", json=body)


def join_team(factory: Factory) -> Send:
    return prepare_request(
        factory, "PUT", f"/teams/{factory.team()}/members/{factory.new_volunteer()}", "organiser"
    )


def correct_team_periods(factory: Factory) -> Send:
    person = factory.new_volunteer()
    path = f"/teams/{factory.team(person)}/periods/{person}"
    return prepare_request(factory, "PUT", path, "coordinator", json={"periods": [{}]})


def leave_team(factory: Factory) -> Send:
    person = factory.new_volunteer()
    path = f"/teams/{factory.team(person)}/members/{person}"
    return prepare_request(factory, "DELETE", path, "organiser")


def grant(factory: Factory) -> Send:
    body = {
        "volunteer_id": factory.new_volunteer(),
        "role": "organiser",
        "organisation_id": factory.town,
    }
    return prepare_request(factory, "POST", "/grants", "coordinator", json=body)


def withdraw_role(factory: Factory) -> Send:
    path = f"/grants/{factory.organiser()}/organiser/{factory.town}"
    return prepare_request(factory, "DELETE", path, "coordinator")


def invite_colleague(factory: Factory) -> Send:
    path, request = invite(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def create_key(factory: Factory) -> Send:
    path, request = new_key(factory)
    return prepare_request(factory, "POST", path, "administrator", **request)


def revoke_key(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", existing_key(factory)[0], "administrator")


def revoke_link(factory: Factory) -> Send:
    return prepare_request(factory, "DELETE", revoke_invitation(factory)[0], "coordinator")


def accept_link(factory: Factory) -> Send:
    path, request = accept_invitation(factory)
    return prepare_request(factory, "POST", path, "volunteer", **request)


def register_by_link(factory: Factory) -> Send:
    path, request = register_by_invitation(factory)
    return prepare_request(factory, "POST", path, **request)


def send_work(factory: Factory) -> Send:
    path, request = hand_over(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


def withdraw_work(factory: Factory) -> Send:
    path, request = withdraw_hand_over(factory)
    return prepare_request(factory, "DELETE", path, "coordinator", **request)


def approve_work(factory: Factory) -> Send:
    path, request = approve_hand_over(factory)
    return prepare_request(factory, "POST", path, "administrator", **request)


def decline_work(factory: Factory) -> Send:
    path, request = decline_hand_over(factory)
    return prepare_request(factory, "POST", path, "stranger", **request)


def accept_work(factory: Factory) -> Send:
    path, request = accept_hand_over(factory)
    return prepare_request(factory, "POST", path, "volunteer", **request)


def register_for_work(factory: Factory) -> Send:
    path, request = register_successor(factory)
    return prepare_request(factory, "POST", path, **request)


def download_secrets(factory: Factory) -> Send:
    save_offer(factory.service.store.database, Offer(digest="", content="x", confirmed_at=None))
    body = {"password": PASSWORD}
    return prepare_request(factory, "POST", "/checklist/secrets-file", "root", json=body)


def name_branch(factory: Factory) -> Send:
    path = f"/branches/{factory.service.organisation_id('东区')}"
    return prepare_request(factory, "PATCH", path, "root", json={"name": "东区妇联"})


def skip_step(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/checklist", "root", json={"skip": ["site"]})


def resign_role(factory: Factory) -> Send:
    organiser = factory.service.person("organiser")["_id"]
    return prepare_request(
        factory, "DELETE", f"/grants/{organiser}/organiser/{factory.town}", "organiser"
    )


def import_(factory: Factory) -> Send:
    headers, form = factory.service.signed_in("coordinator"), factory.import_()
    table = form.pop("file")[0].getvalue()

    def send(key: dict[str, str]) -> Any:
        body = {**form, "file": (io.BytesIO(table), "people.csv")}
        return factory.service.call("POST", "/imports/volunteers", headers=headers | key, data=body)

    return send


def repair(factory: Factory) -> Send:
    path, body = f"/imports/volunteers/{factory.preview()}/choices", {"cells": {"A2": "王芳"}}
    return prepare_request(factory, "POST", path, "coordinator", json={"choices": body})


def decide(factory: Factory) -> Send:
    path, body = f"/imports/volunteers/{factory.preview()}/decision", {"accept_valid": True}
    return prepare_request(factory, "POST", path, "coordinator", json=body)


def undo_import(factory: Factory) -> Send:
    return prepare_request(factory, "POST", factory.finished_import(), "coordinator", json={})


def preview_import_undo(factory: Factory) -> Send:
    return prepare_request(factory, "POST", f"{factory.finished_import()}/preview", "coordinator")


def upload_hours(factory: Factory) -> Send:
    headers, form = factory.service.signed_in("coordinator"), factory.hours_form()
    table = form.pop("file")[0].getvalue()
    return lambda key: factory.service.call(
        "POST",
        "/imports/hours",
        headers=headers | key,
        data={**form, "file": (io.BytesIO(table), "hours.csv")},
    )


def on_hours(ending: str, **body: Any) -> Callable[[Factory], Send]:
    def decide_hours(factory: Factory) -> Send:
        return prepare_request(
            factory, "POST", factory.hours_import(ending), "coordinator", json=body
        )

    return decide_hours


def offer_second_factor(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/volunteers/me/second-factor", "volunteer", json={})


def set_second_factor(factory: Factory) -> Send:
    service, path = factory.service, "/volunteers/me/second-factor"
    secret = service.call("POST", path, "volunteer", json={}).get_json()["secret"]
    return prepare_request(
        factory, "PUT", path, "volunteer", json={"one_time_code": current_code(service, secret)}
    )


def turn_off_second_factor(factory: Factory) -> Send:
    enable_second_factor(factory.service, "volunteer")
    body = {"password": PASSWORD}
    return prepare_request(
        factory, "DELETE", "/volunteers/me/second-factor", "volunteer", json=body
    )


def recover_second_factor(factory: Factory) -> Send:
    enable_second_factor(factory.service, "volunteer")
    path = f"/volunteers/{factory.service.person('volunteer')['_id']}/second-factor"
    return prepare_request(factory, "DELETE", path, "coordinator")


def claim_by_document(factory: Factory) -> Send:
    _, body = enter_with_document(factory.service)
    return prepare_request(factory, "POST", "/volunteers/claims", json=body)


def resend_claim_code(factory: Factory) -> Send:
    return prepare_request(factory, "POST", f"{new_claim(factory)}/code")


def enter_claim_code(factory: Factory) -> Send:
    record_id, body = enter_with_document(factory.service)
    path = f"{file_claim(factory.service, body)}/code"
    [code] = codes_sent_to(factory.service, record_id)
    return prepare_request(factory, "PUT", path, json={"code": code})


def add_volunteers_record(factory: Factory) -> str:
    person = factory.service.person("volunteer")
    return add_listed(factory.service, person["name"], person["phone"])


def request_own_claim_code(factory: Factory) -> Send:
    add_volunteers_record(factory)
    return prepare_request(factory, "POST", "/volunteers/me/claim-code", "volunteer")


def request_phone_code(factory: Factory) -> Send:
    return prepare_request(factory, "POST", "/volunteers/me/phone-proof", "volunteer")


def enter_phone_code(factory: Factory) -> Send:
    service, path = factory.service, "/volunteers/me/phone-proof"
    service.call("POST", path, "volunteer")
    code = codes_sent_to(service, service.person("volunteer")["_id"])[-1]
    return prepare_request(factory, "PUT", path, "volunteer", json={"code": code})


def enter_own_claim_code(factory: Factory) -> Send:
    record_id, path = add_volunteers_record(factory), "/volunteers/me/claim-code"
    factory.service.call("POST", path, "volunteer")
    [code] = codes_sent_to(factory.service, record_id)
    return prepare_request(factory, "PUT", path, "volunteer", json={"code": code})


def answer_pair_check(factory: Factory) -> Send:
    add_listed(factory.service, "核对人")
    account_id = factory.service.register("东一村", name="核对人").get_json()["volunteer_id"]
    open_check(factory.service, account_id)
    path = f"/volunteers/{account_id}/pair-check"
    return prepare_request(factory, "PUT", path, "organiser", json={"answer": "same"})


def accept_claim(factory: Factory) -> Send:
    return prepare_request(factory, "POST", f"{new_claim(factory)}/accept", "coordinator", json={})


def decline_claim(factory: Factory) -> Send:
    return prepare_request(factory, "POST", f"{new_claim(factory)}/decline", "coordinator")


def undo_claim(factory: Factory) -> Send:
    path, request = to_undo_claim(factory)
    return prepare_request(factory, "POST", path, "coordinator", **request)


@dataclass(frozen=True)
class RetryCase:
    """The requests that exercise one command, and ``how`` it is made idempotent.

    ``how`` is "id" (the record's id derives from the key), "mark" (the record stores the command
    id) or "itself" with a reason. ``new``, ``noted`` and ``later`` are passed to
    ``retry_after_crash``.
    """

    how: str
    makes: list[Callable[[Factory], Send]]
    new: tuple[str, ...] = ()
    noted: tuple[str, ...] = ()
    later: float = 70


SAME_VALUES = "itself: setting the same values again changes nothing"
NEW_SECRET = "itself: a secret is shown once and never stored, so a retry creates a new one"
LOCK = ("trees",)
SESSION = ("access_token", "expires_at", "refresh_token")

COMMANDS: dict[str, RetryCase] = {
    "POST /volunteers": RetryCase("id", [register]),
    "POST /volunteers/enter": RetryCase("id", [enter]),
    "POST /volunteers/claims": RetryCase("id", [claim_by_document], noted=("throttles",)),
    "POST /volunteers/claims/<claim_id>/code": RetryCase(
        "mark", [resend_claim_code], noted=("throttles",)
    ),
    "PUT /volunteers/claims/<claim_id>/code": RetryCase("mark", [enter_claim_code]),
    "POST /volunteers/me/claim-code": RetryCase(
        "mark", [request_own_claim_code], noted=("throttles",)
    ),
    "POST /volunteers/me/phone-proof": RetryCase("mark", [request_phone_code]),
    "PUT /volunteers/me/phone-proof": RetryCase("mark", [enter_phone_code], noted=("throttles",)),
    "PUT /volunteers/me/claim-code": RetryCase("mark", [enter_own_claim_code]),
    "PUT /volunteers/<volunteer_id>/pair-check": RetryCase("mark", [answer_pair_check]),
    "POST /volunteers/claims/<claim_id>/accept": RetryCase("mark", [accept_claim]),
    "POST /volunteers/claims/<claim_id>/decline": RetryCase("mark", [decline_claim]),
    "POST /volunteers/claims/<claim_id>/undo": RetryCase("mark", [undo_claim]),
    "PATCH /volunteers/me": RetryCase(SAME_VALUES, [change_me]),
    "POST /volunteers/me/consents": RetryCase(SAME_VALUES, [renew_consent]),
    "PATCH /volunteers/<volunteer_id>": RetryCase(SAME_VALUES, [change], noted=("accesses",)),
    "PUT /volunteers/me/password": RetryCase("mark", [change_password], noted=("throttles",)),
    "PUT /volunteers/password": RetryCase("mark", [use_code], noted=("throttles",)),
    "POST /volunteers/forgotten-password": RetryCase(
        "mark", [ask_for_own_code], noted=("throttles",)
    ),
    "PUT /volunteers/forgotten-password": RetryCase(
        "mark", [recover_password], noted=("throttles",)
    ),
    "POST /volunteers/<volunteer_id>/sign-in-code": RetryCase(
        NEW_SECRET, [ask_for_code], new=("code", "expires_at"), noted=("people", "accesses")
    ),
    "POST /volunteers/<volunteer_id>/vouch": RetryCase("mark", [vouch], noted=("accesses",)),
    "POST /volunteers/<volunteer_id>/merge": RetryCase("mark", [merge]),
    "POST /volunteers/<volunteer_id>/unmerge": RetryCase("mark", [unmerge]),
    "POST /volunteers/<volunteer_id>/guardians": RetryCase("mark", [link_guardian]),
    "DELETE /volunteers/<volunteer_id>/guardians/<guardian_id>": RetryCase(
        "mark", [unlink_guardian]
    ),
    "POST /volunteers/<volunteer_id>/invitation": RetryCase("mark", [invite_listed]),
    "DELETE /volunteers/<volunteer_id>/invitation": RetryCase("mark", [withdraw_listed_invitation]),
    "POST /volunteers/invitations/accept": RetryCase("mark", [accept_as_listed]),
    "PUT /volunteers/<volunteer_id>/name-choice": RetryCase("mark", [leave_name_off]),
    "PATCH /volunteers/<volunteer_id>/background": RetryCase(
        SAME_VALUES, [change_background], noted=("accesses",)
    ),
    "PUT /volunteers/<volunteer_id>/note": RetryCase(SAME_VALUES, [write_note]),
    "POST /volunteers/entry-confirmations": RetryCase("mark", [confirm_entry]),
    "POST /volunteers/identity-tickets": RetryCase(
        NEW_SECRET, [release_id_number], new=("identity_ticket",), noted=("accesses", "move_outs")
    ),
    "POST /volunteers/adult-statements": RetryCase("mark", [state_adult]),
    "POST /volunteers/adult-statements/withdraw": RetryCase("mark", [withdraw_adult]),
    "POST /volunteers/<volunteer_id>/not-duplicate": RetryCase("mark", [dismiss]),
    "POST /volunteers/<volunteer_id>/suspend": RetryCase("mark", [suspend, suspend_self]),
    "POST /volunteers/<volunteer_id>/leave": RetryCase("mark", [leave]),
    "POST /volunteers/<volunteer_id>/return": RetryCase("mark", [reinstate]),
    "POST /volunteers/me/second-factor": RetryCase(
        NEW_SECRET, [offer_second_factor], new=("secret", "address"), noted=("people",)
    ),
    "PUT /volunteers/me/second-factor": RetryCase(
        "mark", [set_second_factor], noted=("throttles",)
    ),
    "DELETE /volunteers/me/second-factor": RetryCase(
        SAME_VALUES, [turn_off_second_factor], noted=("throttles",)
    ),
    "DELETE /volunteers/<volunteer_id>/second-factor": RetryCase(
        SAME_VALUES, [recover_second_factor], noted=("accesses",)
    ),
    "POST /volunteers/me/data": RetryCase("mark", [request_download], noted=("throttles",)),
    "POST /volunteers/me/erasure": RetryCase(SAME_VALUES, [delete_own_account]),
    "POST /volunteers/<volunteer_id>/erasure": RetryCase(SAME_VALUES, [delete_account]),
    "POST /volunteers/<volunteer_id>/death": RetryCase("mark", [record_death]),
    "DELETE /volunteers/<volunteer_id>/death": RetryCase("mark", [undo_death]),
    "POST /sessions": RetryCase(NEW_SECRET, [sign_in], new=SESSION, noted=("sessions", "sign_ins")),
    "POST /sessions/refresh": RetryCase(
        "itself: the next token derives from the used token and the key",
        [refresh],
        new=("access_token", "expires_at"),
        later=20,
    ),
    "DELETE /sessions/current": RetryCase("itself: an ended session stays ended", [sign_out]),
    "DELETE /sessions/<session_id>": RetryCase(
        "itself: an ended session stays ended", [end_session]
    ),
    "DELETE /sessions": RetryCase("itself: an ended session stays ended", [sign_out_everywhere]),
    "POST /sessions/sms-code": RetryCase("mark", [request_sms_code], noted=("throttles",)),
    "PUT /sessions/sms-code": RetryCase(
        NEW_SECRET, [enter_sms_code], new=("choice_token",), noted=("own_codes", "pending_sign_ins")
    ),
    "POST /sessions/choice": RetryCase(
        NEW_SECRET, [choose_profile], new=SESSION, noted=("sessions", "sign_ins", "throttles")
    ),
    "DELETE /sessions/wechat": RetryCase("mark", [unlink_wechat]),
    "POST /organisations": RetryCase("id", [add_organisation], noted=LOCK),
    "PATCH /organisations/<organisation_id>": RetryCase(
        SAME_VALUES, [move_organisation, close_organisation], noted=LOCK
    ),
    "POST /organisations/holds/<hold_id>/confirm": RetryCase("mark", [confirm_hold], noted=LOCK),
    "POST /volunteers/searches": RetryCase(SAME_VALUES, [save_search]),
    "DELETE /volunteers/searches/<search_id>": RetryCase(SAME_VALUES, [delete_search]),
    "POST /volunteers/messages": RetryCase("id", [send_message]),
    "POST /teams": RetryCase("id", [create_team]),
    "PATCH /teams/<team_id>": RetryCase("mark", [change_team, dissolve_team]),
    "PUT /teams/<team_id>/periods/<volunteer_id>": RetryCase(SAME_VALUES, [correct_team_periods]),
    "PUT /teams/<team_id>/members/<volunteer_id>": RetryCase(SAME_VALUES, [join_team]),
    "DELETE /teams/<team_id>/members/<volunteer_id>": RetryCase(SAME_VALUES, [leave_team]),
    "POST /imports/hours": RetryCase("id", [upload_hours]),
    "POST /imports/hours/<job_id>/choices": RetryCase("id", [on_hours("/choices")]),
    "POST /imports/hours/<job_id>/decision": RetryCase("mark", [on_hours("/decision")]),
    "POST /imports/hours/<import_id>/approve": RetryCase("mark", [on_hours("/approve")]),
    "POST /imports/hours/<import_id>/reject": RetryCase(
        "mark", [on_hours("/reject", reason="有误")]
    ),
    "POST /imports/hours/<import_id>/reverse": RetryCase(
        "mark", [on_hours("/reverse", reason="有误")]
    ),
    "POST /imports/hours/<import_id>/reverse/preview": RetryCase("itself: it saves nothing", []),
    "POST /grants/keys": RetryCase("id", [create_key], new=("key",)),
    "DELETE /grants/keys/<api_key_id>": RetryCase(SAME_VALUES, [revoke_key]),
    "POST /grants/invitations": RetryCase("id", [invite_colleague]),
    "DELETE /grants/invitations/<invitation_id>": RetryCase(SAME_VALUES, [revoke_link]),
    "POST /grants/hand-overs": RetryCase("id", [send_work]),
    "DELETE /grants/hand-overs/<hand_over_id>": RetryCase(SAME_VALUES, [withdraw_work]),
    "POST /grants/hand-overs/<hand_over_id>/approve": RetryCase(SAME_VALUES, [approve_work]),
    "POST /grants/hand-overs/<hand_over_id>/decline": RetryCase(SAME_VALUES, [decline_work]),
    "POST /grants/hand-overs/accept": RetryCase(SAME_VALUES, [accept_work], noted=("throttles",)),
    "POST /grants/hand-overs/register": RetryCase("id", [register_for_work]),
    "POST /grants/invitations/accept": RetryCase("mark", [accept_link]),
    "POST /grants/invitations/register": RetryCase("id", [register_by_link]),
    "POST /checklist/secrets-file": RetryCase(
        SAME_VALUES, [download_secrets], noted=("accesses", "throttles")
    ),
    "PATCH /branches/<organisation_id>": RetryCase(SAME_VALUES, [name_branch]),
    "POST /checklist": RetryCase(SAME_VALUES, [skip_step]),
    "POST /grants": RetryCase("mark", [grant]),
    "DELETE /grants/<volunteer_id>/<role>/<organisation_id>": RetryCase(
        SAME_VALUES, [withdraw_role, resign_role]
    ),
    "POST /imports/hours/<job_id>/undo": RetryCase("as for volunteers", []),
    "POST /imports/hours/<job_id>/undo/preview": RetryCase("as for volunteers", []),
    "POST /imports/volunteers/<job_id>/undo": RetryCase("id", [undo_import]),
    "POST /imports/volunteers/<job_id>/undo/preview": RetryCase("id", [preview_import_undo]),
    "POST /imports/volunteers": RetryCase("id", [import_]),
    "POST /imports/volunteers/<job_id>/choices": RetryCase("id", [repair]),
    "POST /imports/volunteers/<job_id>/decision": RetryCase("mark", [decide]),
}
