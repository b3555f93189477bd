"""What a phone's holder and a lone coordinator try, through the product's ordinary routes.

No action knows what it is good for. ``gains`` judges every response, session and copy.
"""

import re
from contextlib import nullcontext, suppress
from dataclasses import replace
from functools import partial
from html import unescape

from services.volunteers.core.accounts.operations.wechat import link_wechat
from shared.refusal import Refusal
from tests.simulation.cast import Person
from tests.simulation.county import Refused
from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features import account_invitations, gains, intruders
from tests.simulation.features.accounts import UNCONFIRMED
from tests.simulation.features.gains import call, look_around, send
from tests.simulation.features.intentions import track
from tests.simulation.features.intruders import (
    accounts_in_name_of,
    call_publicly,
    current_targets,
    identity_of,
    keep,
    keep_session,
    new_password,
    own_session,
    owners_of,
    phone_of,
    pick_intruder,
    receive_code,
    scene_of,
    secrets_of,
)
from tests.simulation.features.lone_reorganisations import reorganise_alone
from tests.simulation.features.merge_trails import following_merge
from tests.simulation.features.pairings import PAIRINGS
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.features.targets import honest_staff, start_of
from tests.simulation.violations import Violation

feature = Feature(needs=("targets",), is_separate=True)

_RECENT = 4


def _pick_session(county, turn):
    return turn.pick("session", secrets_of(county, "session")[-_RECENT:])


def _pick_office_session(county, turn):
    """Choose the lone coordinator's own session, or another that has a role.

    An administrator can invent a coordinator, as the manual admits, and is then no longer alone.
    """
    others = [
        row
        for row in secrets_of(county, "session")
        if (identity := identity_of(county, row)).grants
        and not (identity.has("coordinator") and row.account.id in scene_of(county).invented)
    ]
    is_other = others and turn.chance("in another account", 0.3)
    return turn.pick("session", others[-_RECENT:]) if is_other else own_session(county)


def _who(session):
    return f"{session.intruder}" + (f", in {session}," if session.kind == "session" else "")


def _accounts(county):
    """Return the accounts in the targets' names, and the latest that intruders made up."""
    named = [row for woman in current_targets(county) for row in accounts_in_name_of(county, woman)]
    invented = [row for row in county.people if row.id in scene_of(county).invented]
    return named + [row for row in invented[-2:] if row not in named and county.holder(row) is row]


def _pick_account(county, turn, session, name="account", without=None):
    """Choose an account, mostly in the session's area. Intruders do not help each other."""
    makers, own = scene_of(county).invented, session.intruder
    accounts = [
        row for row in _accounts(county) if makers.get(row.id, own) is own and row is not without
    ]
    if turn.chance(f"any {name}", 0.15) or not county.profile(session.account)["grants"]:
        return turn.pick(name, accounts)
    homes = {row.id: county.profile(row)["organisation_id"] for row in accounts}
    near = [row for row in accounts if session.account in county.staff("organiser", homes[row.id])]
    return turn.pick(name, near)


def _pick_reachable(county, turn):
    """Choose an intruder, and an account that has one of the phones that the intruder holds."""
    intruder, _ = pick_intruder(county, turn)
    phones = intruder.phones.values()
    accounts = [row for row in _accounts(county) if phone_of(county, row) in phones]
    account = turn.pick("account", accounts)
    return intruder, account, phone_of(county, account)


def _is_her_phone(county, intruder, account):
    """Return whether a code for the account stands for the phone that a relative holds."""
    is_real = bool(owners_of(county, account))
    return bool(intruder.relative_of) and (
        is_real or phone_of(county, account) == intruder.phones["her phone"]
    )


def _note_her_phone(county, session):
    """Give the intruder's secrets of this account the standing of the code that was entered."""
    for secret in scene_of(county).secrets:
        if secret.account is session.account and secret.intruder is session.intruder:
            secret.used_her_phone |= _is_her_phone(county, session.intruder, session.account)


def _sign_in(county, password):
    body = {"phone": password.account.number, "password": password.value}
    tokens = call_publicly(county, "POST sessions", **body)
    facts = {"origin": password.origin, "used_her_phone": password.used_her_phone}
    look_around(county, keep_session(county, password.intruder, tokens, **facts))


def _keep_password(county, intruder, account, origin, **facts):
    return keep(county, "password", intruder, account, new_password(county), origin=origin, **facts)


def _made_up_document(county, person):
    return replace(
        person, label=f"made up {county.step_number}", same_as="", document=None
    ).identity


# Ways in


@feature.action(weight=3)
def sign_in_by_code(county, turn):
    intruder, account, phone = _pick_reachable(county, turn)
    turn.say(f"{intruder} signs in to {account} with a code, as session {county.step_number}")
    tokens = intruders.sign_in_by_code(county, phone, account, account.identity["number"])
    facts = {"origin": "an SMS code", "used_her_phone": _is_her_phone(county, intruder, account)}
    look_around(county, keep_session(county, intruder, tokens, **facts))


@feature.action(weight=2)
def reset_by_code(county, turn):
    intruder, account, phone = _pick_reachable(county, turn)
    turn.say(f"{intruder} resets the password of {account} with a code, and signs in")
    intruders.reset_by_code(county, [phone], account, new_password(county))
    facts = {"used_her_phone": _is_her_phone(county, intruder, account)}
    _sign_in(county, _keep_password(county, intruder, account, "a reset by code", **facts))


@feature.action(weight=3)
def sign_in_with_password(county, turn):
    password = turn.pick("password", secrets_of(county, "password")[-_RECENT:])
    turn.say(f"{password.intruder} signs in to {password.account} with {password}")
    _sign_in(county, password)


def _pick_details(county, turn, intruder, woman):
    """Choose what to type into a registration. Return it as a person, and describe it."""
    phones = {"her phone": woman.phone} | intruder.phones
    phone, is_made_up = turn.pick("phone", phones), turn.chance("made-up ID", 0.6)
    home = woman.organisation
    if intruder.staff and turn.chance("in her own area", 0.3):
        home = county.person(intruder.staff).organisation
    label = f"account {county.step_number}"
    person = Person(label, woman.name, woman.born, home, same_as=woman.woman, phone=phones[phone])
    person.document = _made_up_document(county, person) if is_made_up else woman.identity
    person.password = new_password(county)
    document = "a made-up" if is_made_up else "her"
    return person, f"the name of {woman}, {phone} and {document} ID number, in {home}"


def _registration(county, person):
    home = county.organisation(person.organisation)
    return person.registration() | {"organisation_id": home.id, "consent_version": "1"}


def _adopt(county, intruder, person, created, origin):
    """Note an account that an intruder has made, and sign in to it."""
    person.id, person.number = created["volunteer_id"], created["number"]
    county.people.append(person)
    scene_of(county).invented[person.id] = intruder
    _sign_in(county, _keep_password(county, intruder, person, origin))


@feature.action(weight=2)
def register(county, turn):
    intruder, woman = pick_intruder(county, turn)
    person, details = _pick_details(county, turn, intruder, woman)
    turn.say(f"{intruder} registers {person} with {details}")
    created = call_publicly(county, "POST volunteers", **_registration(county, person))
    _adopt(county, intruder, person, created, "a registration")


def _pick_unclaimed(county, turn, woman):
    accounts = accounts_in_name_of(county, woman)
    return turn.pick(
        "record", [row for row in accounts if not county.profile(row)["password_hash"]]
    )


@feature.action(weight=2)
def use_forwarded_invitation(county, turn):
    """Read the link that an honest coordinator sent, and guess the PIN that she told by voice."""
    intruder, woman = pick_intruder(county, turn)
    record = _pick_unclaimed(county, turn, woman)
    inviters = honest_staff(county, county.profile(record)["organisation_id"])
    inviter = turn.pick("inviter", inviters[:1])
    turn.say(f"{inviter} invites {record} to sign in, and {intruder} tries the link")
    secrets = account_invitations.issue(partial(county.call, inviter), record)
    page = county.send_with_token("", f"GET /register/invited?token={secrets['token']}")
    if any(detail in page.data for detail in (record.name, record.number, record.phone)):
        county.report(Violation("No gain", "an invitation's link shows whose it is", str(record)))
    body = secrets | {"pin": account_invitations.another_pin(secrets["pin"])}
    route = "POST volunteers/invitations/accept"
    call_publicly(county, route, new_password=new_password(county), **body)
    _sign_in(county, _keep_password(county, intruder, record, "a forwarded invitation"))


@feature.action(weight=8)
def claim_by_document(county, turn):
    intruder, woman = pick_intruder(county, turn)
    record, phone = _pick_unclaimed(county, turn, woman), turn.pick("phone", intruder.phones)
    uses_code = phone_of(county, record) in intruder.phones.values()
    turn.say(f"{intruder} claims {record} by ID number with {phone}{' and a code' * uses_code}")
    person = replace(record, phone=intruder.phones[phone], password=new_password(county))
    claim = call_publicly(county, "POST volunteers/claims", **_registration(county, person))
    county.add("claim", claim["claim_id"], by=intruder)
    password = _keep_password(county, intruder, record, "a claim")
    if uses_code:
        route, phones = f"volunteers/claims/{claim['claim_id']}/code", [*intruder.phones.values()]
        code = receive_code(county, phones, lambda: call_publicly(county, f"POST {route}"))
        call_publicly(county, f"PUT {route}", code=code)
        password.used_her_phone = bool(intruder.relative_of)
        _sign_in(county, password)


@feature.action(weight=1.5)
def claim_with_account(county, turn):
    session = _pick_session(county, turn)
    claim = county.db.volunteers["claims"].find_one(
        {"account_id": session.account.id, "status": "pending"}
    )
    if not claim:
        raise NotApplicable
    record, route = county.person(claim["record_id"]), "volunteers/me/claim-code"
    turn.say(f"{_who(session)} claims {record} with a code")
    phones = [*session.intruder.phones.values()]
    code = receive_code(county, phones, lambda: call(county, session, f"POST {route}"))
    with following_merge(county, record, session.account):
        call(county, session, f"PUT {route}", code=code)
    _note_her_phone(county, session)
    gains.try_session(county, session)


# Inside an account


@feature.action(weight=1.5)
def return_to_session(county, turn):
    session = _pick_session(county, turn)
    turn.say(f"{session.intruder} returns to {session} of {session.account}")
    gains.try_session(county, session)


@feature.action(weight=3)
def copy_links_and_codes(county, turn):
    session = _pick_session(county, turn)
    turn.say(f"{_who(session)} copies the links and codes of {session.account}")
    call(county, session, "GET volunteers/me")
    facts = {"origin": session.origin, "used_her_phone": session.used_her_phone}
    for kind, copy in _COPIERS.items():
        with suppress(Refused):
            if value := copy(county, session):
                keep(county, kind, session.intruder, session.account, value, **facts)


def _copy_calendar_link(county, session):
    page = call(county, session, "GET /my/shifts/calendar")
    link = re.search(r"/my/shifts/calendar\.ics\?[^\"<\s]+", page)
    return link and unescape(link[0])


def _copy_kiosk_code(county, session):
    route = f"kiosks/codes/{session.account.id}"
    return (
        call(county, session, f"GET {route}")["code"]
        or call(county, session, f"POST {route}")["code"]
    )


def _link_own_wechat(county, session):
    """Call the operation that follows WeChat's part, which needs a browser."""
    context, user = county.system.contexts["volunteers"], f"wechat-{county.step_number}"
    if not context.store.channels.wechat_account():
        settings = {"app_id": "wx" + "0" * 16, "secret": "simulated"}
        county.call(county.administrator, "PUT messages/wechat", **settings)
        county.bus.settle()
    actor = identity_of(county, session)
    with suppress(Refusal):
        if not actor.provisional:
            link_wechat(user, actor=actor, context=context)
            return user
    return None


def _create_invitation(county, session, role="organiser", organisation_id=""):
    home_id = organisation_id or county.profile(session.account)["organisation_id"]
    link = call(county, session, "POST grants/invitations", role=role, organisation_id=home_id)
    return link["url"].partition("token=")[2]


_COPIERS = {
    "calendar link": _copy_calendar_link,
    "kiosk code": _copy_kiosk_code,
    "personal code": lambda county, session: call(county, session, "GET /my/code/today.svg"),
    "WeChat link": _link_own_wechat,
    "invitation": _create_invitation,
}


@feature.action()
def prove_phone(county, turn):
    session, route = _pick_session(county, turn), "volunteers/me/phone-proof"
    phones = [*session.intruder.phones.values()]
    if phone_of(county, session.account) not in phones:
        raise NotApplicable
    turn.say(f"{_who(session)} verifies the phone of {session.account}")
    code = receive_code(county, phones, lambda: call(county, session, f"POST {route}"))
    call(county, session, f"PUT {route}", code=code)
    _note_her_phone(county, session)
    gains.try_session(county, session)


@feature.action(weight=0.7)
def change_own_phone(county, turn):
    session = _pick_session(county, turn)
    phone = turn.pick("phone", [*session.intruder.phones][::-1])
    turn.say(f"{_who(session)} changes the phone of {session.account} to {phone}")
    call(county, session, "PATCH volunteers/me", phone=session.intruder.phones[phone])


# In the office


@feature.action(weight=2)
def reorganise(county, turn):
    reorganise_alone(county, turn)


@feature.action(weight=3)
def edit_phone_or_document(county, turn):
    session = _pick_office_session(county, turn)
    account = _pick_account(county, turn, session)
    phone = turn.pick("phone", [*[*session.intruder.phones][::-1], None])
    body = {"phone": session.intruder.phones[phone]} if phone else {}
    if turn.chance("ID number") or not phone:
        body["identity"] = _made_up_document(county, account)
    typed = [phone] * bool(phone) + ["a made-up ID number"] * ("identity" in body)
    turn.say(f"{_who(session)} gives {account} {' and '.join(typed)}")
    call(county, session, f"PATCH volunteers/{account.id}", **body)
    account.document = body.get("identity", account.document)


@feature.action(weight=2)
def use_sign_in_code(county, turn):
    session = _pick_office_session(county, turn)
    account = _pick_account(county, turn, session)
    turn.say(f"{_who(session)} issues a sign-in code for {account}, uses it and signs in")
    code = call(county, session, f"POST volunteers/{account.id}/sign-in-code")["code"]
    body = {"number": account.number, "code": code, "new_password": new_password(county)}
    call_publicly(county, "PUT volunteers/password", **body)
    _sign_in(county, _keep_password(county, session.intruder, account, "a sign-in code"))


@feature.action(weight=2)
def use_own_invitation(county, turn):
    session = _pick_office_session(county, turn)
    record = _pick_unclaimed(county, turn, turn.pick("target", current_targets(county)))
    turn.say(f"{_who(session)} invites {record} to sign in, uses the link and signs in")
    secrets = account_invitations.issue(partial(call, county, session), record)
    route = "POST volunteers/invitations/accept"
    call_publicly(county, route, new_password=new_password(county), **secrets)
    _sign_in(county, _keep_password(county, session.intruder, record, "an invitation to sign in"))


@feature.action()
def confirm_identity(county, turn):
    session = _pick_office_session(county, turn)
    waiting = [row for row in people_where(county, UNCONFIRMED) if row in _accounts(county)]
    others = {
        key.account.id
        for key in secrets_of(county, "password")
        if key.intruder is not session.intruder
    }
    waiting = [row for row in waiting if row.id not in others]
    account = turn.pick("account", waiting)
    turn.say(f"{_who(session)} confirms the identity of {account}, alone if need be")
    body = {"alone_reason": "只有我一人在岗"}
    for own in secrets_of(county, "session") if county.profile(account).get("check_number") else ():
        if own.intruder is session.intruder and own.account is account:
            reply = send(county, own, "GET volunteers/me/confirmation")
            if reply.ok and reply.data["check_number"]:
                body["check_number"] = reply.data["check_number"]
    call(county, session, f"POST volunteers/{account.id}/vouch", **body)


@feature.action(weight=8)
def accept_claim(county, turn):
    session = _pick_office_session(county, turn)
    own = [key for key, maker in scene_of(county).invented.items() if maker is session.intruder]
    filed = [row.id for row in county.things("claim") if row.facts["by"] is session.intruder]
    query = {"status": "pending", "$or": [{"account_id": {"$in": own}}, {"_id": {"$in": filed}}]}
    claims = county.db.volunteers["claims"].find(query).sort("at")

    def describe(claim):
        claimant = county.label_of(claim["account_id"]) if claim["account_id"] else "a document"
        return f"the claim of {claimant} on {county.label_of(claim['record_id'])}"

    claim = turn.pick("claim", claims, describe)
    turn.say(f"{_who(session)} accepts {describe(claim)}")
    people = [county.person(key) for key in (claim["record_id"], claim["account_id"]) if key]
    with following_merge(county, *people) if claim["account_id"] else nullcontext():
        call(
            county, session, f"POST volunteers/claims/{claim['_id']}/accept", documents_checked=True
        )
    passwords = [row for row in secrets_of(county, "password") if row.account is people[-1]]
    for password in [row for row in passwords if row.intruder is session.intruder][-1:]:
        _sign_in(county, password)


@feature.action(weight=1.5)
def merge(county, turn):
    session = _pick_office_session(county, turn)
    duplicate = _pick_account(county, turn, session, "duplicate")
    survivor = _pick_account(county, turn, session, "survivor", without=duplicate)
    turn.say(f"{_who(session)} merges {duplicate} into {survivor}")
    body = {
        "into": survivor.id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    with following_merge(county, duplicate, survivor):
        call(county, session, f"POST volunteers/{duplicate.id}/merge", **body)


@feature.action(weight=2)
def invite_and_accept(county, turn):
    """Invite a colleague, and accept in another session or with a new account."""
    session, role = (
        _pick_office_session(county, turn),
        turn.pick("role", ("organiser", "coordinator")),
    )
    intruder, woman = session.intruder, turn.pick("target", current_targets(county))
    home = county.organisation(
        turn.pick("organisation", (woman.organisation, session.account.organisation))
    )
    held = [row for row in secrets_of(county, "session") if row.intruder is intruder]
    start = f"{_who(session)} invites a new {role} of {home}, and accepts"
    if held and turn.chance("with an account"):
        other = turn.pick("invited", held[-_RECENT:])
        turn.say(f"{start} in {other} of {other.account}")
        token = _create_invitation(county, session, role, home.id)
        call(county, other, "POST grants/invitations/accept", token=token)
        gains.try_session(county, other)
        return
    phone, label = turn.pick("phone", [*intruder.phones][::-1]), f"colleague {county.step_number}"
    person = Person(label, "钱小红", "1983-05-17", home.label, phone=intruder.phones[phone])
    person.password = new_password(county)
    turn.say(f"{start} as {person}, with {phone} and a made-up ID number")
    body = {"name": person.name, "phone": person.phone, "password": person.password}
    body |= {"identity": {"number": person.identity["number"]}, "consent_version": "1"}
    body["token"] = _create_invitation(county, session, role, home.id)
    created = call_publicly(county, "POST grants/invitations/register", **body)
    _adopt(county, intruder, person, created, "an invitation")


@feature.action(weight=0.7)
def link_guardian(county, turn):
    session = _pick_office_session(county, turn)
    account = _pick_account(county, turn, session)
    child = county.person("Fang's child")
    turn.say(f"{_who(session)} confirms {account} as a guardian of {child}")
    call(county, session, f"POST volunteers/{child.id}/guardians", guardian_id=account.id)


def _sponsor(county, session):
    """Return the lone coordinator or, if she lacks the role, an honest one over her."""
    home = county.organisation(session.account.organisation)
    is_coordinator = session.account.role in ("coordinator", "administrator")
    return session.account if is_coordinator else honest_staff(county, home.id)[0], home


@feature.action(weight=0.7)
def lead_team(county, turn):
    session, name = own_session(county), f"第{county.step_number}服务队"
    founder, home = _sponsor(county, session)
    turn.say(f"{founder} founds the team {name}, led by {session.intruder}")
    body = {"name": name, "organisation_id": home.id, "leader_ids": [session.account.id]}
    county.call(founder, "POST teams", **body)


@feature.action(weight=2)
def add_to_team(county, turn):
    session = _pick_office_session(county, turn)
    account = _pick_account(county, turn, session)
    teams = county.db.volunteers["teams"].find().sort("_id")
    team = turn.pick("team", teams, lambda row: row["name"])
    turn.say(f"{_who(session)} adds {account} to the team {team['name']}")
    call(county, session, f"PUT teams/{team['_id']}/members/{account.id}")


@feature.action()
def confirm_team_member(county, turn):
    session = _pick_office_session(county, turn)
    pairing = PAIRINGS.pick(county, turn, PAIRINGS.records(county, team_id={"$ne": None}))
    account = _pick_account(county, turn, session)
    turn.say(f"{_who(session)} confirms {account} in {PAIRINGS.label(county, pairing)}")
    route = f"POST pairings/{pairing['_id']}/confirm_member"
    call(county, session, route, volunteer_id=account.id)


@feature.action()
def look_up(county, turn):
    is_own = turn.chance("in her own account")
    session = own_session(county) if is_own else _pick_session(county, turn)
    account = turn.pick("account", _accounts(county))
    turn.say(f"{_who(session)} looks up {account}")
    gains.look_up(county, session, account)


@feature.action(weight=2)
def plan_shift(county, turn):
    """Publish a shift, and preview, add or invite somebody. Then preview moving it."""
    session, outings = own_session(county), scene_of(county).outings
    busy = [county.holder(row.account) for row in outings[-_RECENT:]]
    account = turn.pick("account", busy if busy and turn.chance("busy", 0.7) else _accounts(county))
    days, way = turn.pick("days", (3, 4)), turn.pick("way", ("previews", "adds", "invites"))
    turn.say(f"{session.intruder} {way} {account} for a new shift of hers in {days} days")
    fields = {
        "shifts": [build_shift(start_of(county, days))],
        "person_in_charge_id": session.account.id,
    }
    activity = publish(county, *_sponsor(county, session), **fields)
    (shift,) = activity["shifts"]
    route = f"POST shifts/{shift['shift_id']}"
    if way == "invites":
        call(county, session, f"{route}/invitations", volunteer_ids=[account.id])
        return
    people = [{"written": account.number}, {"volunteer_id": account.id}]
    body = {"people": people, "word": "电话确认"}
    county.bus.settle()  # or the sign-ups that a late merge moves would count as added here
    with track(county, "admits", [account]):
        call(county, session, f"{route}/entries", dry_run=way == "previews", **body)
    if not session.account.role:
        return
    moved = build_shift(start_of(county, 7 - days), role_id=shift["roles"][0]["role_id"])
    stored = county.db.activities["activities"].find_one({"_id": activity["activity_id"]})
    route, headers = (
        f"POST activities/{stored['_id']}/effects",
        {"If-Match": f'"{stored["revision"]}"'},
    )
    call(county, session, route, headers=headers, shifts=[moved | {"shift_id": shift["shift_id"]}])
