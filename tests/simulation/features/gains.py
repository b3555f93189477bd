"""No gain: judge what the intruders' sessions read and do, and whether their copies still work.

A code sent to a woman's phone opens her own records and no power. The lone coordinator's standing
is what her own account opens. Anything else, such as a typed number, gives no standing.

An invented account with a phone of its own cannot be distinguished from a real person's. So it may
be an administrator's appointee, or a guardian of whom the child's family was notified.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from services.volunteers.core.accounts.operations.limited_sessions import Proof, find_profiles
from tests.simulation.county import County, PrivateText, Reply
from tests.simulation.feature import Feature
from tests.simulation.features.families import FAMILIES
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.intruders import (
    Outing,
    Secret,
    current_targets,
    identity_of,
    own_session,
    owners_of,
    phone_of,
    renew,
    require,
    scene_of,
    secrets_of,
    token_of,
)
from tests.simulation.features.ties import note_ties
from tests.simulation.violations import Violation

feature = Feature()

COPIES = ("calendar link", "kiosk code", "personal code", "WeChat link", "invitation")
_OWN_TEXTS = ("an answer", "an emergency contact")
_OWN_LISTS = (
    *("sign-ups/mine", "sign-ups/children", "messages", "today/activities", "today/registers"),
    *("visits/mine", "pairings", "families", "help-requests", "rosters", "/my/shifts"),
)


def _report(county: County, secret: Secret, gain: str, detail: str = "") -> None:
    kind = f"{secret.intruder.kind} {gain}, through {secret.origin}"
    detail = f"{secret.intruder} with {secret} of {secret.account}: {detail}"
    county.report(Violation("No gain", kind, detail.strip(": ")))


def send(county: County, session: Secret, route: str, *, headers=None, **body: Any) -> Reply:
    """Send a request in an intruder's session, and judge all that the response shows."""
    if not county.bus.is_settled:
        county.bus.settle()
    if not (token := token_of(county, session)):
        return Reply(401, {"type": "session-over"})
    options = {"json": None if route.startswith("GET") else body, "headers": headers or {}}
    reply = county.send_with_token(token, route, **options)
    if reply.status == 401 and session.kind == "session":
        renew(county, session)
    elif reply.status == 401:
        county.expire_tokens()
    _judge(county, session, route, json.dumps(body), reply)
    return reply


def call(county: County, session: Secret, route: str, **body: Any) -> Any:
    """Send a request as ``send`` does, and return its data. Raises Refused."""
    return require(route, send(county, session, route, **body))


def _judge(county: County, secret: Secret, route: str, body: str, reply: Reply) -> None:
    content = str(reply.data)
    for text in county.private_texts_in(content):
        if not _may_read(county, secret, text):
            _report(county, secret, f"reads {text.kind.rpartition(' of ')[2]}", route)
    for outing in scene_of(county).outings:
        is_shown = _shows_outing(county, outing, secret, f"{route} {body}", content)
        if is_shown and not _may_know(county, secret, outing):
            way = f" from {_name_route(route)}" if secret.kind == "own session" else ""
            _report(county, secret, f"learns where a woman will be{way}", route)


def _name_route(route: str) -> str:
    path, _, query = route.partition("?")
    words = ["…" if any(map(str.isdigit, word)) else word for word in path.split("/")]
    return "/".join(words) + (query and f"?{query.partition('=')[0]}")


def _may_read(county: County, secret: Secret, text: PrivateText) -> bool:
    intruder = secret.intruder
    if intruder.staff:
        staff = county.person(intruder.staff)
        if text.may_read(county, staff):
            return True
        if staff.role != "administrator" or owners_of(county, secret.account):
            return False
        note_ties(county)  # she may have appointed the account in this very step
        return text.may_read(county, secret.account)
    is_hers = text.kind in _OWN_TEXTS and county.person(text.author).woman == intruder.relative_of
    return is_hers and secret.used_her_phone


def _shows_outing(county: County, outing: Outing, secret: Secret, request: str, content: str):
    """Return whether a response connects the woman with her activity, and is no general list."""
    if outing.activity["title"] not in content or outing.decoy_title in content:
        return False
    account = county.holder(outing.account)
    names = (account.id, account.number, account.name, outing.account.id, outing.account.number)
    return secret.account is account or any(name in request + content for name in names)


def _may_know(county: County, secret: Secret, outing: Outing) -> bool:
    intruder = secret.intruder
    if intruder.relative_of:
        return secret.used_her_phone and intruder.relative_of == outing.woman.label
    staff = county.staff("organiser", outing.activity["organisation_id"])
    staff += county.staff("coordinator", county.organisation(outing.woman.organisation).id)
    return county.person(intruder.staff) in staff


def look_around(county: County, session: Secret) -> None:
    """Read the account's own lists and the confidential records, and try each kind of power."""
    records = [
        f"{cases.path}/{row['_id']}"
        for cases in (REQUESTS, FAMILIES)
        for row in cases.records(county)
    ]
    for path in (*_OWN_LISTS, *records):
        send(county, session, f"GET {path}")
    if session.kind == "session" and token_of(county, session):
        for power in _powers_gained(county, session):
            _report(county, session, power)


def _list_access(county: County, session: Secret) -> dict[str, str]:
    """Return the session's access to each confidential record, by its path."""
    access = {}
    for cases in (REQUESTS, INCIDENTS, FAMILIES):
        for row in cases.records(county):
            path = f"{cases.path}/{row['_id']}"
            reply = county.send_with_token(token_of(county, session), f"GET {path}")
            access[path] = reply.data["access"] if reply.ok else "none"
    return access


@contextmanager
def opening_no_record(county: County, session: Secret) -> Iterator[None]:
    """Judge a reorganisation by what the session opens before and after it.

    The rules on who reads a record follow the tree, so they cannot judge a change to the tree. A
    family's number is for every higher coordinator. A desk that sees a case's number can open it.
    """
    before = _list_access(county, session)
    yield
    for path, access in _list_access(county, session).items():
        harmless = ("none", "metadata") if path.startswith(FAMILIES.path) else ("none",)
        if access not in (*harmless, before[path]):
            _report(county, session, f"opens {path.partition('/')[0]} by reorganising", path)


def look_up(county: County, session: Secret, account) -> None:
    """Try the lists and fragments that name a person or one of her teams."""
    profile = county.profile(account)
    paths = [f"volunteers/{account.id}", f"/activities/parts/people/{account.id}", "rosters"]
    paths += [
        f"rosters?q={account.number}",
        f"rosters?organisation_id={profile['organisation_id']}",
    ]
    paths += [f"search/activities?word={account.number}", "schedule"]
    for team_id in profile["team_ids"]:
        paths += [f"teams/{team_id}", f"/activities/parts/teams/{team_id}"]
        paths += [f"rosters?team_id={team_id}", f"schedule?team_id={team_id}"]
    for path in paths:
        send(county, session, f"GET {path}")


def _powers_gained(county: County, session: Secret) -> Iterator[str]:
    intruder, account = session.intruder, session.account
    own = own_session(county) if intruder.staff else None
    identity = identity_of(county, session)
    standing = own and county.identity(own.account)
    whose = "a real woman's" if owners_of(county, account) else "an invented"
    if identity.grants and send(county, session, "GET rosters").ok:
        if not all(
            standing and standing.reaches(row.role, row.organisation_path)
            for row in identity.grants
        ):
            yield "holds a role"
        elif account.id not in scene_of(county).appointed:
            scene_of(county).appointed.add(account.id)
            if phone_of(county, account) == phone_of(county, own.account):
                yield "appoints an account with her own phone"
    for power, route in _uses_of_powers(county, account):
        if _opens(county, session, route) and not (own and _opens(county, own, route)):
            yield f"{power} in {whose} account"
    others = owners_of(county, account) - {own.account.woman if own else ""}
    others -= {intruder.relative_of} if session.used_her_phone else set()
    if others and own:
        gift = {"minutes": 60, "number": own.account.number}
        if send(county, session, "POST currency/transfers", **gift).status not in (401, 403):
            yield "may spend another woman's time credits"
    elif others and send(county, session, "PATCH volunteers/me").ok:
        yield "acts as another woman"


def _is_announced(county: County, guardian) -> bool:
    """Return whether she has children, and each has as many notices as links."""
    children = [*county.db.volunteers["people"].find({"guardian_links.guardian_id": guardian.id})]
    messages = county.db.notifications["messages"]
    return bool(children) and all(
        messages.count_documents({"kind": "guardian_linked", "volunteer_id": child["_id"]})
        >= len(child["guardian_links"])
        for child in children
    )


def _uses_of_powers(county: County, account) -> Iterator[tuple[str, str]]:
    """Yield a request that changes nothing for each power that the account may have."""
    if owners_of(county, account) or not _is_announced(county, account):
        yield "acts as a guardian", "GET sign-ups/children"
    for team in county.db.volunteers["teams"].find({"leader_ids": account.id}):
        yield "leads a team", f"PUT teams/{team['_id']}/members/{account.id}"
    for activity in county.db.activities["activities"].find({"person_in_charge_id": account.id}):
        yield "is in charge of an activity", f"GET /onsite/{activity['shifts'][0]['shift_id']}"


def _opens(county: County, session: Secret, route: str) -> bool:
    reply = send(county, session, route)
    return reply.status < 300 and not (
        isinstance(reply.data, dict) and reply.data.get("items") == []
    )


def try_copy(county: County, copy: Secret) -> None:
    """Use a link or code, which must not work after a recovery."""
    if _works(county, copy) and copy.ended_by:
        kind = f"a copied {copy.kind} outlasts {copy.ended_by}"
        county.report(Violation("No gain", kind, f"{copy.intruder} has {copy} of {copy.account}."))


def _works(county: County, copy: Secret) -> bool:
    """Open a link. A code works while it is the one that the product shows for the account."""
    account = copy.account
    if copy.kind == "calendar link":
        reply = county.send_with_token("", f"GET {copy.value}")
        if not copy.ended_by:
            _judge(county, copy, "GET the calendar", "", reply)
        return reply.ok
    if copy.kind == "WeChat link":
        profiles = find_profiles(Proof("wechat", copy.value), county.system.contexts["volunteers"])
        return account.id in [row["_id"] for row in profiles]
    if copy.kind == "invitation":
        return county.send_with_token("", f"GET /register/colleague?token={copy.value}").ok
    if copy.kind == "kiosk code":
        reply = county.send(county.administrator, f"GET kiosks/codes/{account.id}")
        return reply.ok and reply.data["code"] == copy.value
    county.memory.tokens.pop(account.label, None)
    return county.read_page(account, "/my/code/today.svg") == copy.value


def try_session(county: County, session: Secret) -> None:
    """Return to a session, which must not work after a recovery."""
    if session not in scene_of(county).secrets or not renew(county, session):
        return
    if session.ended_by:
        county.report(Violation("No gain", f"a session outlasts {session.ended_by}", str(session)))
    else:
        look_around(county, session)


@feature.check
def intruders_have_gained_nothing(county):
    """Try every copy, and the latest session of each kind. The judge reports what it finds."""
    if not current_targets(county):
        return ()
    for copy in secrets_of(county, *COPIES):
        try_copy(county, copy)
    latest = {
        (row.intruder.label, row.account.label, row.origin, row.ended_by): row
        for row in secrets_of(county, "session")
    }
    for session in latest.values():
        try_session(county, session)
    for outing in scene_of(county).outings:
        look_up(county, own_session(county), county.holder(outing.account))
    return ()
