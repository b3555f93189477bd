"""Every command of the service as it is sent twice, and how it bears that."""

import io
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from tests.integration.shared.repeating import Send
from tests.integration.volunteers.access_matrix import (
    Scene,
    erasure,
    provisional,
    recorded_death,
    to_dismiss,
    to_link,
    to_merge,
    to_unlink,
    to_unmerge,
)
from tests.integration.volunteers.accounts.test_second_factor import code_of, set_up
from tests.unit.volunteers.samples import PASSWORD, typed

NEW = "另一把好伞 for sunshine"
GUARDIAN = {"name": "王大", "relation": "father", "phone": "13911110000"}


def sending(scene: Scene, method: str, path: str, as_: str | None = None, **request: Any) -> Send:
    """The same request by one of the cast, whose sign-in is over before it begins."""
    who = scene.house.signed_in(as_)
    return lambda key: scene.house.call(method, path, headers=who | key, **request)


def register(scene: Scene) -> Send:
    return sending(scene, "POST", "/volunteers", json=typed(scene.town))


def enter(scene: Scene) -> Send:
    body = typed(scene.town, password=None)
    return sending(scene, "POST", "/volunteers/enter", "coordinator", json=body)


def save_search(scene: Scene) -> Send:
    path = "/volunteers/searches?min_age=60"
    return sending(scene, "POST", path, "coordinator", json={"name": "长者"})


def delete_search(scene: Scene) -> Send:
    search_id = save_search(scene)({}).get_json()["search_id"]
    return sending(scene, "DELETE", f"/volunteers/searches/{search_id}", "coordinator")


def send_message(scene: Scene) -> Send:
    body = {"title": "通知", "text": "周六开会"}
    return sending(scene, "POST", "/volunteers/messages", "coordinator", json=body)


def change_me(scene: Scene) -> Send:
    body = {"phone": "13912341234", "skills": ["急救"], "language": "en"}
    return sending(scene, "PATCH", "/volunteers/me", "volunteer", json=body)


def renew_consent(scene: Scene) -> Send:
    person = scene.house.who("volunteer")
    older = [{**person["consents"][0], "version": "0"}]
    scene.house.store.people.change_silently(person, {"consents": older})
    body = {"consent_version": "1"}
    return sending(scene, "POST", "/volunteers/me/consents", "volunteer", json=body)


def change(scene: Scene) -> Send:
    body = {"name": "王芳", "qualifications": ["驾照"], "guardian": GUARDIAN}
    return sending(scene, "PATCH", f"/volunteers/{scene.person()}", "coordinator", json=body)


def change_password(scene: Scene) -> Send:
    body = {"old_password": PASSWORD, "new_password": NEW}
    return sending(scene, "PUT", "/volunteers/me/password", "volunteer", json=body)


def use_code(scene: Scene) -> Send:
    person = scene.house.who("volunteer")
    path = f"/volunteers/{person['_id']}/sign-in-code"
    code = scene.house.call("POST", path, "coordinator").get_json()["code"]
    body = {"number": person["number"], "code": code, "new_password": NEW}
    return sending(scene, "PUT", "/volunteers/password", json=body)


def ask_for_own_code(scene: Scene) -> Send:
    body = {"phone": scene.house.who("volunteer")["phone"]}
    return sending(scene, "POST", "/volunteers/forgotten-password", json=body)


def recover_password(scene: Scene) -> Send:
    phone = scene.house.who("volunteer")["phone"]
    scene.house.call("POST", "/volunteers/forgotten-password", json={"phone": phone})
    (told,) = [one["data"] for one in scene.house.events() if "code" in one["data"]]
    body = {"phone": phone, "code": told["code"], "new_password": NEW}
    return sending(scene, "PUT", "/volunteers/forgotten-password", json=body)


def ask_for_code(scene: Scene) -> Send:
    return sending(scene, "POST", f"/volunteers/{scene.person()}/sign-in-code", "coordinator")


def vouch(scene: Scene) -> Send:
    return sending(scene, "POST", provisional(scene)[0], "coordinator")


def merge(scene):
    path, request = to_merge(scene)
    return sending(scene, "POST", path, "coordinator", **request)


def unmerge(scene):
    path, request = to_unmerge(scene)
    return sending(scene, "POST", path, "coordinator", **request)


def link_guardian(scene):
    path, request = to_link(scene)
    return sending(scene, "POST", path, "coordinator", **request)


def unlink_guardian(scene):
    return sending(scene, "DELETE", to_unlink(scene)[0], "coordinator")


def dismiss(scene):
    path, request = to_dismiss(scene)
    return sending(scene, "POST", path, "coordinator", **request)


def suspend(scene: Scene) -> Send:
    path = f"/volunteers/{scene.person()}/suspend"
    return sending(scene, "POST", path, "coordinator", json={"reason": "查实"})


def suspend_herself(scene: Scene) -> Send:
    path = f"/volunteers/{scene.house.who('coordinator')['_id']}/suspend"
    return sending(scene, "POST", path, "coordinator", json={"reason": "休假"})


def leave(scene: Scene) -> Send:
    path = f"/volunteers/{scene.house.who('volunteer')['_id']}/leave"
    return sending(scene, "POST", path, "volunteer", json={})


def request_download(scene: Scene) -> Send:
    return sending(scene, "POST", "/volunteers/me/data", "volunteer")


def delete_own_account(scene: Scene) -> Send:
    return sending(
        scene, "POST", "/volunteers/me/erasure", "volunteer", json={"password": PASSWORD}
    )


def delete_account(scene: Scene) -> Send:
    path, request = erasure(scene)
    return sending(scene, "POST", path, "coordinator", **request)


def record_death(scene: Scene) -> Send:
    return sending(scene, "POST", f"/volunteers/{scene.person()}/death", "coordinator", json={})


def undo_death(scene: Scene) -> Send:
    return sending(scene, "DELETE", recorded_death(scene)[0], "coordinator")


def return_(scene: Scene) -> Send:
    person = scene.person()
    suspended = f"/volunteers/{person}/suspend"
    scene.house.call("POST", suspended, "coordinator", json={"reason": "查实"})
    return sending(scene, "POST", f"/volunteers/{person}/return", "coordinator", json={})


def sign_in(scene: Scene) -> Send:
    return sending(scene, "POST", "/sessions", json={"phone": "13900000004", "password": PASSWORD})


def refresh(scene: Scene) -> Send:
    return sending(scene, "POST", "/sessions/refresh", json=scene.tokens())


def sign_out(scene: Scene) -> Send:
    return sending(scene, "DELETE", "/sessions/current", json=scene.tokens())


def end_session(scene: Scene) -> Send:
    session_id = scene.tokens()["refresh_token"].partition(".")[0]
    return sending(scene, "DELETE", f"/sessions/{session_id}", "stranger")


def sign_out_everywhere(scene: Scene) -> Send:
    return sending(scene, "DELETE", "/sessions", "volunteer")


def add_organisation(scene: Scene) -> Send:
    return sending(scene, "POST", "/organisations", "administrator", json=scene.new_unit())


def move_organisation(scene: Scene) -> Send:
    body = {"name": "新名", "parent_id": scene.house.org("东区")}
    return sending(scene, "PATCH", f"/organisations/{scene.unit()}", "administrator", json=body)


def close_organisation(scene: Scene) -> Send:
    path = f"/organisations/{scene.unit()}"
    return sending(scene, "PATCH", path, "administrator", json={"status": "closed"})


def found_team(scene: Scene) -> Send:
    body = {"name": "巾帼队", "organisation_id": scene.town, "leader_ids": [scene.person()]}
    return sending(scene, "POST", "/teams", "coordinator", json=body)


def change_team(scene: Scene) -> Send:
    body = {"name": "红霞队", "leader_ids": [scene.person()]}
    return sending(scene, "PATCH", f"/teams/{scene.team()}", "coordinator", json=body)


def dissolve_team(scene: Scene) -> Send:
    body = {"status": "dissolved"}
    return sending(scene, "PATCH", f"/teams/{scene.team()}", "coordinator", json=body)


def join_team(scene: Scene) -> Send:
    return sending(scene, "PUT", f"/teams/{scene.team()}/members/{scene.person()}", "organiser")


def leave_team(scene: Scene) -> Send:
    person = scene.person()
    path = f"/teams/{scene.team(person)}/members/{person}"
    return sending(scene, "DELETE", path, "organiser")


def grant(scene: Scene) -> Send:
    given = {"volunteer_id": scene.person(), "role": "organiser", "organisation_id": scene.town}
    return sending(scene, "POST", "/grants", "coordinator", json=given)


def withdraw_role(scene: Scene) -> Send:
    path = f"/grants/{scene.organiser()}/organiser/{scene.town}"
    return sending(scene, "DELETE", path, "coordinator")


def lay_down_role(scene: Scene) -> Send:
    organiser = scene.house.who("organiser")["_id"]
    return sending(scene, "DELETE", f"/grants/{organiser}/organiser/{scene.town}", "organiser")


def import_(scene: Scene) -> Send:
    who, form = scene.house.signed_in("coordinator"), scene.import_()
    table = form.pop("file")[0].getvalue()

    def send(key: dict[str, str]) -> Any:
        sent = {**form, "file": (io.BytesIO(table), "people.csv")}
        return scene.house.call("POST", "/imports/volunteers", headers=who | key, data=sent)

    return send


def decide(scene: Scene) -> Send:
    path, body = f"/imports/volunteers/{scene.preview()}/decision", {"accept_valid": True}
    return sending(scene, "POST", path, "coordinator", json=body)


def upload_hours(scene: Scene) -> Send:
    who, form = scene.house.signed_in("coordinator"), scene.hours_form()
    table = form.pop("file")[0].getvalue()
    return lambda key: scene.house.call(
        "POST",
        "/imports/hours",
        headers=who | key,
        data={**form, "file": (io.BytesIO(table), "hours.csv")},
    )


def on_hours(ending: str, **body: Any) -> Callable[[Scene], Send]:
    def decide_hours(scene: Scene) -> Send:
        return sending(scene, "POST", scene.hours_import(ending), "coordinator", json=body)

    return decide_hours


def offer_second_factor(scene: Scene) -> Send:
    return sending(scene, "POST", "/volunteers/me/second-factor", "volunteer", json={})


def set_second_factor(scene: Scene) -> Send:
    house, path = scene.house, "/volunteers/me/second-factor"
    secret = house.call("POST", path, "volunteer", json={}).get_json()["secret"]
    return sending(scene, "PUT", path, "volunteer", json={"one_time_code": code_of(house, secret)})


def turn_off_second_factor(scene: Scene) -> Send:
    set_up(scene.house, "volunteer")
    body = {"password": PASSWORD}
    return sending(scene, "DELETE", "/volunteers/me/second-factor", "volunteer", json=body)


def recover_second_factor(scene: Scene) -> Send:
    set_up(scene.house, "volunteer")
    path = f"/volunteers/{scene.house.who('volunteer')['_id']}/second-factor"
    return sending(scene, "DELETE", path, "coordinator")


@dataclass(frozen=True)
class Bears:
    """``how`` a command bears a repeat: "id" made of its key, "mark" in its record, or "itself":
    why it needs neither. ``new``, ``noted`` and ``later`` as in two_tries."""

    how: str
    makes: list[Callable[[Scene], Send]]
    new: tuple[str, ...] = ()
    noted: tuple[str, ...] = ()
    later: float = 70


THE_SAME = "itself: the same values again change nothing"
SECRET = "itself: a secret is told once and kept nowhere, so the repeat makes a new one"
LOCK = ("trees",)
SESSION = ("access_token", "expires_at", "refresh_token")

COMMANDS: dict[str, Bears] = {
    "POST /volunteers": Bears("id", [register]),
    "POST /volunteers/enter": Bears("id", [enter]),
    "PATCH /volunteers/me": Bears(THE_SAME, [change_me]),
    "POST /volunteers/me/consents": Bears(THE_SAME, [renew_consent]),
    "PATCH /volunteers/<volunteer_id>": Bears(THE_SAME, [change], noted=("accesses",)),
    "PUT /volunteers/me/password": Bears("mark", [change_password], noted=("throttles",)),
    "PUT /volunteers/password": Bears("mark", [use_code], noted=("throttles",)),
    "POST /volunteers/forgotten-password": Bears("mark", [ask_for_own_code]),
    "PUT /volunteers/forgotten-password": Bears("mark", [recover_password], noted=("throttles",)),
    "POST /volunteers/<volunteer_id>/sign-in-code": Bears(
        SECRET, [ask_for_code], new=("code", "expires_at"), noted=("people", "accesses")
    ),
    "POST /volunteers/<volunteer_id>/vouch": Bears("mark", [vouch], noted=("accesses",)),
    "POST /volunteers/<volunteer_id>/merge": Bears("mark", [merge]),
    "POST /volunteers/<volunteer_id>/unmerge": Bears("mark", [unmerge]),
    "POST /volunteers/<volunteer_id>/guardians": Bears("mark", [link_guardian]),
    "DELETE /volunteers/<volunteer_id>/guardians/<guardian_id>": Bears("mark", [unlink_guardian]),
    "POST /volunteers/<volunteer_id>/not-duplicate": Bears("mark", [dismiss]),
    "POST /volunteers/<volunteer_id>/suspend": Bears("mark", [suspend, suspend_herself]),
    "POST /volunteers/<volunteer_id>/leave": Bears("mark", [leave]),
    "POST /volunteers/<volunteer_id>/return": Bears("mark", [return_]),
    "POST /volunteers/me/second-factor": Bears(
        SECRET, [offer_second_factor], new=("secret", "address"), noted=("people",)
    ),
    "PUT /volunteers/me/second-factor": Bears("mark", [set_second_factor], noted=("throttles",)),
    "DELETE /volunteers/me/second-factor": Bears(
        THE_SAME, [turn_off_second_factor], noted=("throttles",)
    ),
    "DELETE /volunteers/<volunteer_id>/second-factor": Bears(
        THE_SAME, [recover_second_factor], noted=("accesses",)
    ),
    "POST /volunteers/me/data": Bears("mark", [request_download], noted=("throttles",)),
    "POST /volunteers/me/erasure": Bears(THE_SAME, [delete_own_account]),
    "POST /volunteers/<volunteer_id>/erasure": Bears(THE_SAME, [delete_account]),
    "POST /volunteers/<volunteer_id>/death": Bears("mark", [record_death]),
    "DELETE /volunteers/<volunteer_id>/death": Bears("mark", [undo_death]),
    "POST /sessions": Bears(SECRET, [sign_in], new=SESSION, noted=("sessions", "sign_ins")),
    "POST /sessions/refresh": Bears(
        "itself: the next token is made of the spent one and the key",
        [refresh],
        new=("access_token", "expires_at"),
        later=20,
    ),
    "DELETE /sessions/current": Bears("itself: what is over stays over", [sign_out]),
    "DELETE /sessions/<session_id>": Bears("itself: what is over stays over", [end_session]),
    "DELETE /sessions": Bears("itself: what is over stays over", [sign_out_everywhere]),
    "POST /organisations": Bears("id", [add_organisation], noted=LOCK),
    "PATCH /organisations/<organisation_id>": Bears(
        THE_SAME, [move_organisation, close_organisation], noted=LOCK
    ),
    "POST /volunteers/searches": Bears(THE_SAME, [save_search]),
    "DELETE /volunteers/searches/<search_id>": Bears(THE_SAME, [delete_search]),
    "POST /volunteers/messages": Bears("id", [send_message]),
    "POST /teams": Bears("id", [found_team]),
    "PATCH /teams/<team_id>": Bears("mark", [change_team, dissolve_team]),
    "PUT /teams/<team_id>/members/<volunteer_id>": Bears(THE_SAME, [join_team]),
    "DELETE /teams/<team_id>/members/<volunteer_id>": Bears(THE_SAME, [leave_team]),
    "POST /imports/hours": Bears("id", [upload_hours]),
    "POST /imports/hours/<job_id>/decision": Bears("mark", [on_hours("/decision")]),
    "POST /imports/hours/<import_id>/approve": Bears("mark", [on_hours("/approve")]),
    "POST /imports/hours/<import_id>/reject": Bears("mark", [on_hours("/reject", reason="有误")]),
    "POST /imports/hours/<import_id>/reverse": Bears("mark", [on_hours("/reverse", reason="有误")]),
    "POST /grants": Bears("mark", [grant]),
    "DELETE /grants/<volunteer_id>/<role>/<organisation_id>": Bears(
        THE_SAME, [withdraw_role, lay_down_role]
    ),
    "POST /imports/volunteers": Bears("id", [import_]),
    "POST /imports/volunteers/<job_id>/decision": Bears("mark", [decide]),
}
