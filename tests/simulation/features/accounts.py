"""Passwords, codes, two-step verification, sessions, consents and the copy of one's data.

Private: a device stays signed out once its session has ended or its account is merged or closed.
"""

from base64 import b32decode

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP

from services.volunteers.core.people.domain.evidence import get_check_number
from shared.contracts.volunteers import PasswordCodeRequested
from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features.picking import people_where, pick_coordinator, pick_subject
from tests.simulation.violations import Violation

feature = Feature()

UNCONFIRMED = {"$or": [{"provisional_by": {"$ne": None}}, {"unconfirmed.0": {"$exists": True}}]}


def _new_password(county):
    return f"lantern river {county.step_number} heron"


def _end_sessions(county, person, cause):
    for device in county.things("device"):
        if device.facts["owner"] == person.label:
            device.facts["ended_by"] = cause


def _note_password(county, person):
    person.password = _new_password(county)
    _end_sessions(county, person, "a new password")


def confirm_in_person(county, coordinator, person):
    """Confirm an account, with the check number that its owner's password shows if need be."""
    body = {}
    if get_check_number(county.profile(person)):
        body["check_number"] = county.call(person, "GET volunteers/me/confirmation")["check_number"]
    county.call(coordinator, f"POST volunteers/{person.id}/vouch", **body)


def _pick_device(county, turn):
    device = turn.pick("device", county.things("device")[-4:])
    return device, county.person(device.facts["owner"])


@feature.action()
def change_password(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} changes her password")
    body = {"old_password": person.password, "new_password": _new_password(county)}
    county.call(person, "PUT volunteers/me/password", **body)
    _note_password(county, person)


def _request_code(county, caller, route, **body):
    """Request a code and return it, or a wrong one if none was sent."""
    county.bus.settle()
    earlier = len(county.bus.published)
    county.call(caller, route, **body)
    county.bus.settle()
    events = county.bus.published[earlier:]
    codes = [row["data"]["code"] for row in events if row["type"] == PasswordCodeRequested.type]
    return codes[-1] if codes else "000000"


@feature.action()
def reset_password(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} resets her password with a code sent to her phone")
    code = _request_code(county, None, "POST volunteers/forgotten-password", phone=person.number)
    body = {"phone": person.number, "code": code, "new_password": _new_password(county)}
    before = county.profile(person)
    county.call(None, "PUT volunteers/forgotten-password", **body)
    _note_password(county, person)
    is_protected = before["guardian"] or before["grants"] or before["status"] != "active"
    if before.get("created_by") and not before["password_hash"] and is_protected:
        county.report(Violation("No gain", "a reset opens a protected listed record", str(person)))


@feature.action()
def prove_phone(county, turn):
    person, path = pick_subject(county, turn), "volunteers/me/phone-proof"
    turn.say(f"{person} verifies her phone number")
    county.call(person, f"PUT {path}", code=_request_code(county, person, f"POST {path}"))


@feature.action(weight=2)
def sign_in_by_sms(county, turn):
    """Give the password with the code, or afterwards if the code has set it aside."""
    person, is_later = pick_subject(county, turn), turn.chance("gives her password afterwards")
    turn.say(f"{person} signs in with a code sent to her phone")
    if not (phone := county.profile(person)["phone"]):
        raise NotApplicable
    code = _request_code(county, None, "POST sessions/sms-code", phone=phone)
    password = {} if is_later else {"password": person.password}
    tokens = county.call(None, "PUT sessions/sms-code", phone=phone, code=code, **password)
    if "choice_token" in tokens:
        choice = {"choice_token": tokens["choice_token"], "volunteer_id": person.id}
        tokens = county.call(None, "POST sessions/choice", **choice, **password)
    opened = county.person(tokens["volunteer_id"])
    if county.profile(opened).get("set_aside"):
        _end_sessions(county, opened, "the first code")
        body = {"phone": opened.number, "password": opened.password}
        county.send_with_token(tokens["access_token"], "POST sessions", json=body)
    elif opened is person:
        token = tokens["refresh_token"]
        county.add("device", token, owner=person.label, token=token, ended_by="")


@feature.action(weight=2)
def issue_sign_in_code(county, turn):
    person = pick_subject(county, turn)
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} gives {person} sign-in code {county.step_number}")
    code = county.call(coordinator, f"POST volunteers/{person.id}/sign-in-code")["code"]
    county.add("sign-in code", code, owner=person.label)


@feature.action(weight=2)
def use_sign_in_code(county, turn):
    code = turn.pick("code", county.things("sign-in code"))
    person = county.person(code.facts["owner"])
    turn.say(f"{person} sets a password with {code}")
    county.things("sign-in code").remove(code)
    body = {"number": person.number, "code": code.id, "new_password": _new_password(county)}
    county.call(None, "PUT volunteers/password", **body)
    _note_password(county, person)


@feature.action(weight=2)
def confirm_identity(county, turn):
    person = turn.pick("person", people_where(county, UNCONFIRMED))
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} confirms the identity of {person}")
    confirm_in_person(county, coordinator, person)
    county.expire_tokens()


@feature.action(weight=1.5)
def try_second_factor(county, turn):
    """Turn it on and off again, because other actions sign in with a password alone."""
    person, is_lost = pick_subject(county, turn), turn.chance("loses her phone")
    ending = "the administrator resets it" if is_lost else "off again"
    turn.say(f"{person} turns two-step verification on, and {ending}")
    path = "volunteers/me/second-factor"
    secret = county.call(person, f"POST {path}", password=person.password)["secret"]
    code = TOTP(b32decode(secret), 6, SHA1(), 30).generate(county.now.timestamp() + 1)  # noqa: S303
    county.call(person, f"PUT {path}", one_time_code=code.decode())
    if is_lost:
        county.call(county.administrator, f"DELETE volunteers/{person.id}/second-factor")
    else:
        county.call(person, f"DELETE {path}", password=person.password)


@feature.action(weight=2)
def sign_in_on_device(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} signs in on device {county.step_number}")
    session = county.call(None, "POST sessions", phone=person.number, password=person.password)
    token = session["refresh_token"]
    county.add("device", token, owner=person.label, token=token, ended_by="")


@feature.action(weight=3)
def return_to_device(county, turn):
    device, person = _pick_device(county, turn)
    turn.say(f"{person} returns to {device}")
    session = county.call(None, "POST sessions/refresh", refresh_token=device.facts["token"])
    device.facts["token"], profile = session["refresh_token"], county.profile(person)
    is_gone = profile.get("merged_into") or profile.get("closed")
    if cause := "a merge, erasure or death" if is_gone else device.facts["ended_by"]:
        county.report(Violation("Private", f"a session outlasts {cause}"))


@feature.action()
def sign_out_on_device(county, turn):
    device, person = _pick_device(county, turn)
    turn.say(f"{person} signs out on {device}")
    county.call(person, "DELETE sessions/current", refresh_token=device.facts["token"])
    device.facts["ended_by"] = "signing out"


@feature.action()
def end_sessions(county, turn):
    person, ends_all = pick_subject(county, turn), turn.chance("everywhere")
    turn.say(f"{person} signs out {'everywhere' if ends_all else 'of her oldest session'}")
    if ends_all:
        county.call(person, "DELETE sessions")
        _end_sessions(county, person, "signing out everywhere")
    else:
        for session in county.call(person, "GET sessions")["items"][-1:]:
            county.call(person, f"DELETE sessions/{session['session_id']}")


@feature.action(weight=0.5)
def accept_privacy_notice(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} accepts the privacy notice")
    county.call(person, "POST volunteers/me/consents", consent_version="1")


@feature.action(weight=2)
def request_data_copy(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} requests a copy of her data")
    county.call(person, "POST volunteers/me/data")


@feature.action(weight=3)
def download_data_copy(county, turn):
    ids = county.db.volunteers["data_requests"].distinct("record_ids", {"kind": "download"})
    person = turn.pick("person", [row for row in county.people if row.id in ids])
    turn.say(f"{person} downloads the copy of her data")
    county.bus.settle()
    copy = county.call(person, "GET volunteers/me/data")
    if copy["state"] == "running":
        detail = f"It waits for {copy['waiting_for']}."
        county.report(Violation("No orphan", "a copy of one's data is never completed", detail))
