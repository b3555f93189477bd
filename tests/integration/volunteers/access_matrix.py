"""The access matrix: which callers may use each API route of the volunteers service.

Each entry creates the records that its route needs in the town 东一镇 (county 东区) and lists the
allowed callers: "public", "volunteer", and the roles in 东区 or, with "_out", in 西区. All other
callers get 401 or 403.
"""

import io
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, ClassVar

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from services.volunteers.imports.import_export.operations.jobs import run_imports
from tests.integration.volunteers.claimants import (
    add_listed,
    enter_on_site,
    enter_with_document,
    file_claim,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD, registration_body

EVERYBODY = frozenset(
    {
        "public",
        "volunteer",
        "organiser",
        "organiser_out",
        "coordinator",
        "coordinator_out",
        "administrator",
        "administrator_out",
    }
)
SIGNED_IN = EVERYBODY - {"public"}
COORDINATORS = frozenset({"coordinator", "administrator"})
ANY_COORDINATOR = COORDINATORS | {"coordinator_out", "administrator_out"}
ORGANISERS = COORDINATORS | {"organiser"}

Request = dict[str, Any]


@dataclass
class Factory:
    """Creates fresh records for a request to act on."""

    service: VolunteersService
    _count: ClassVar[int] = 0

    def new_volunteer(self) -> str:
        """Register a volunteer in the town and return the id."""
        response = self.service.register("东一镇")
        assert response.status_code == 201, response.get_json()
        volunteer_id: str = response.get_json()["volunteer_id"]
        return volunteer_id

    def number(self) -> str:
        """Register a volunteer and return the volunteer number."""
        return str(self.service.store.people.get(self.new_volunteer())["number"])

    def team(self, *members: str) -> str:
        """Create a team in the town and return its id."""
        Factory._count += 1
        body = {"name": f"第{Factory._count}队", "organisation_id": self.town}
        team = self.service.call("POST", "/teams", "root", json=body).get_json()["team_id"]
        for member_id in members:
            self.service.call("PUT", f"/teams/{team}/members/{member_id}", "root")
        return str(team)

    def unit(self) -> str:
        """Create a unit in the town and return its id."""
        response = self.service.call("POST", "/organisations", "root", json=self.new_unit())
        organisation_id: str = response.get_json()["organisation_id"]
        return organisation_id

    def hold(self) -> str:
        """Close a new unit in the town, and return the path that confirms its hold."""
        unit = self.unit()
        self.service.call("PATCH", f"/organisations/{unit}", "root", json={"status": "closed"})
        [hold] = self.service.store.organisations.get(unit)["holds"]
        return f"/organisations/holds/{hold['id']}/confirm"

    def new_unit(self) -> dict[str, str]:
        Factory._count += 1
        return {"name": f"单位{Factory._count}", "level": "unit", "parent_id": self.town}

    def organiser(self) -> str:
        """Create an organiser of the town and return the id."""
        person = self.new_volunteer()
        body = {"volunteer_id": person, "role": "organiser", "organisation_id": self.town}
        assert self.service.call("POST", "/grants", "root", json=body).status_code == 201
        return person

    @property
    def town(self) -> str:
        return self.service.organisation_id("东一镇")

    def import_(self) -> dict[str, Any]:
        """Build an upload with one invalid row, which is enough to start a job."""
        empty = self.service.call("GET", "/imports/volunteers/template?format=csv", "root")
        file = (io.BytesIO(empty.get_data() + "王芳\n".encode()), "people.csv")
        return {"organisation_id": self.town, "dry_run": "true", "file": file}

    def job(self, **overrides: str) -> str:
        """Start an import into the town and return its id."""
        form = self.import_() | overrides
        response = self.service.call("POST", "/imports/volunteers", "root", data=form)
        return str(response.get_json()["id"])

    def preview(self) -> str:
        """Preview an import and return its id."""
        job, service = self.job(preview="true"), self.service
        run_imports(context=service.context)
        return job

    def finished_import(self) -> str:
        """Import one person and return the path of the undo."""
        table = f"姓名,本人同意,来源,编号\n柳小云,是,旧系统,{self.next_count()}\n"
        form = {"organisation_id": self.town, "file": (io.BytesIO(table.encode()), "people.csv")}
        job = self.service.call("POST", "/imports/volunteers", "root", data=form).get_json()
        run_imports(context=self.service.context)
        return f"/imports/volunteers/{job['id']}/undo"

    def hours_form(self) -> dict[str, Any]:
        """Build an upload of a new volunteer's earlier hours, which repeats no other upload."""
        number = self.number()
        table = f"志愿者编号,服务时长\n{number},{self.next_count()}分钟"
        file = (io.BytesIO(table.encode()), "hours.csv")
        return {"organisation_id": self.town, "source": "志愿汇", "file": file}

    def next_count(self) -> int:
        Factory._count += 1
        return Factory._count

    def hours_import(self, ending: str = "") -> str:
        """Prepare an import of hours for the route with this ending, and return its path."""
        form = self.hours_form() | {
            "preview": str(ending in ("/decision", "/review", "/mapping", "/choices")).lower()
        }
        job = self.service.call("POST", "/imports/hours", "root", data=form).get_json()
        import_hours(context=self.service.context)
        if ending.startswith("/reverse"):
            self.service.call("POST", f"/imports/hours/{job['id']}/approve", "administrator")
        return f"/imports/hours/{job['id']}{ending}"

    def tokens(self) -> dict[str, str]:
        """Sign in and return a body with the new refresh token."""
        body = {"phone": "13900000005", "password": PASSWORD}
        tokens: dict[str, str] = self.service.call("POST", "/sessions", json=body).get_json()
        return {"refresh_token": tokens["refresh_token"]}


@dataclass(frozen=True)
class Entry:
    """``make`` builds the path and request. With ``hides``, outsiders see no data of the town."""

    allowed: frozenset[str]
    make: Callable[[Factory], tuple[str, Request]]
    hides: bool = False


def get(path: str) -> Callable[[Factory], tuple[str, Request]]:
    """Describe a request without a body."""
    return lambda factory: (path, {})


def with_json(path: str, **body: Any) -> Callable[[Factory], tuple[str, Request]]:
    """Describe a request with a JSON body."""
    return lambda factory: (path, {"json": body})


def on_person(rest: str = "", **body: Any) -> Callable[[Factory], tuple[str, Request]]:
    """Describe a request about a new volunteer of the town."""
    return lambda factory: (
        f"/volunteers/{factory.new_volunteer()}{rest}",
        {"json": body} if body else {},
    )


def on_hours(ending: str = "", **body: Any) -> Entry:
    """Describe a route below an import of hours."""
    return Entry(COORDINATORS, lambda s: (s.hours_import(ending), {"json": body} if body else {}))


def on_undo(ending: str = "") -> Entry:
    return Entry(COORDINATORS, lambda s: (s.finished_import() + ending, {}))


def provisional(factory: Factory) -> tuple[str, Request]:
    """Create a volunteer who set a password with a code from the root administrator."""
    person, service = factory.new_volunteer(), factory.service
    code = service.call("POST", f"/volunteers/{person}/sign-in-code", "root").get_json()["code"]
    number = service.store.people.get(person)["number"]
    body = {"number": number, "code": code, "new_password": f"{PASSWORD} by code"}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204
    return f"/volunteers/{person}/vouch", {}


def erasure(factory: Factory) -> tuple[str, Request]:
    person = factory.service.store.people.get(factory.new_volunteer())
    body = {"number": person["number"], "received": "in_person"}
    return f"/volunteers/{person['_id']}/erasure", {"json": body}


def recorded_death(factory: Factory) -> tuple[str, Request]:
    path = f"/volunteers/{factory.new_volunteer()}/death"
    assert factory.service.call("POST", path, "root", json={}).status_code == 200
    return path, {}


def to_merge(factory):
    body = {
        "into": factory.new_volunteer(),
        "reason": "当面核对",
        "documents_checked": True,
        "phone_checked": True,
    }
    return f"/volunteers/{factory.new_volunteer()}/merge", {"json": body}


def to_unmerge(factory):
    path, request = to_merge(factory)
    assert factory.service.call("POST", path, "root", **request).status_code == 200
    return path.replace("/merge", "/unmerge"), {"json": {"reason": "有误"}}


def new_claim(factory: Factory) -> str:
    """File a claim on a record with an ID document, and return the claim's path."""
    factory.service.store.throttles.collection.delete_many({})
    return file_claim(factory.service, enter_with_document(factory.service)[1])


def on_claim(suffix: str, **request: Any) -> Callable[[Factory], tuple[str, Request]]:
    return lambda factory: (new_claim(factory) + suffix, request)


def to_undo_claim(factory: Factory) -> tuple[str, Request]:
    path = new_claim(factory)
    assert factory.service.call("POST", f"{path}/accept", "root", json={}).status_code == 200
    return f"{path}/undo", {"json": {"reason": "有误"}}


def to_link(factory):
    child = factory.new_volunteer()
    birth_date = f"{factory.service.clock.now.year - 16}-01-01"
    people = factory.service.store.people
    people.change_silently(people.get(child), {"birth_date": birth_date})
    return f"/volunteers/{child}/guardians", {"json": {"guardian_id": factory.new_volunteer()}}


def to_unlink(factory):
    path, request = to_link(factory)
    assert factory.service.call("POST", path, "root", **request).status_code == 204
    return f"{path}/{request['json']['guardian_id']}", {}


def to_confirm_entry(factory):
    body = {"volunteer_ids": [enter_on_site(factory.service)]}
    return "/volunteers/entry-confirmations", {"json": body}


def to_state_adult(factory):
    body = {"volunteer_ids": [add_listed(factory.service)]}
    return "/volunteers/adult-statements", {"json": body}


def to_release_id_number(factory):
    ids = [factory.new_volunteer()]
    body = {"purpose": "handover", "volunteer_ids": ids, "reason": "向区妇联报送"}
    return "/volunteers/identity-tickets", {"json": body}


def to_withdraw_adult(factory):
    path, request = to_state_adult(factory)
    assert factory.service.call("POST", path, "root", **request).status_code == 204
    return f"{path}/withdraw", request


def to_invite_listed(factory: Factory) -> tuple[str, Request]:
    return f"/volunteers/{add_listed(factory.service, born='1970')}/invitation", {}


def invited_listed(factory: Factory) -> tuple[str, Request]:
    path, request = to_invite_listed(factory)
    assert factory.service.call("POST", path, "root").status_code == 201
    return path, request


def to_accept_as_listed(factory: Factory) -> tuple[str, Request]:
    link = factory.service.call("POST", to_invite_listed(factory)[0], "root").get_json()
    body = {"token": link["url"].partition("token=")[2], "pin": link["pin"]}
    return "/volunteers/invitations/accept", {"json": body | {"new_password": PASSWORD}}


def to_dismiss(factory):
    return f"/volunteers/{factory.new_volunteer()}/not-duplicate", {
        "json": {"other_id": factory.new_volunteer()}
    }


def member_periods(factory: Factory) -> tuple[str, Request]:
    person = factory.new_volunteer()
    return f"/teams/{factory.team(person)}/periods/{person}", {"json": {"periods": [{}]}}


def member(factory: Factory) -> tuple[str, Request]:
    """Create a team with one member."""
    person = factory.new_volunteer()
    return f"/teams/{factory.team(person)}/members/{person}", {}


def withdraw(factory: Factory) -> tuple[str, Request]:
    return f"/grants/{factory.organiser()}/organiser/{factory.town}", {}


def grant(factory: Factory) -> tuple[str, Request]:
    body = {
        "volunteer_id": factory.new_volunteer(),
        "role": "organiser",
        "organisation_id": factory.town,
    }
    return "/grants", {"json": body}


def invite(factory: Factory) -> tuple[str, Request]:
    return "/grants/invitations", {"json": {"role": "organiser", "organisation_id": factory.town}}


def new_key(factory: Factory) -> tuple[str, Request]:
    Factory._count += 1
    day = factory.service.clock.now.date() + timedelta(days=30)
    body = {
        "name": f"网站 {Factory._count}",
        "organisation_id": factory.town,
        "expires_on": day.isoformat(),
    }
    return "/grants/keys", {"json": body}


def existing_key(factory: Factory) -> tuple[str, Request]:
    path, request = new_key(factory)
    response = factory.service.call("POST", path, "root", **request)
    assert response.status_code == 201, response.text
    return f"{path}/{response.get_json()['key_id']}", {}


def key_uses(factory: Factory) -> tuple[str, Request]:
    return f"{existing_key(factory)[0]}/uses", {}


def _invitation(factory: Factory) -> dict[str, str]:
    path, request = invite(factory)
    return dict(factory.service.call("POST", path, "root", **request).get_json())


def _new_holder(factory: Factory, role: str) -> str:
    volunteer_id = factory.new_volunteer()
    body = {"volunteer_id": volunteer_id, "role": role, "organisation_id": factory.town}
    factory.service.call("POST", "/grants", "root", json=body)
    return volunteer_id


def hand_over(factory: Factory) -> tuple[str, Request]:
    body = {"predecessor_id": _new_holder(factory, "organiser"), "parts": ["roles"]}
    return "/grants/hand-overs", {"json": body}


def _sent_hand_over(factory: Factory, **values: str) -> dict[str, str]:
    path, request = hand_over(factory)
    return dict(factory.service.call("POST", path, "root", json=request["json"] | values).json)


def withdraw_hand_over(factory: Factory) -> tuple[str, Request]:
    return f"/grants/hand-overs/{_sent_hand_over(factory)['hand_over_id']}", {}


def decline_hand_over(factory: Factory) -> tuple[str, Request]:
    sent = _sent_hand_over(factory, successor_id=factory.service.person("stranger")["_id"])
    return f"/grants/hand-overs/{sent['hand_over_id']}/decline", {}


def accept_hand_over(factory: Factory) -> tuple[str, Request]:
    token = _sent_hand_over(factory)["url"].partition("token=")[2]
    return "/grants/hand-overs/accept", {"json": {"token": token, "password": PASSWORD}}


def register_successor(factory: Factory) -> tuple[str, Request]:
    body = register_by_invitation(factory)[1]["json"]
    token = accept_hand_over(factory)[1]["json"]["token"]
    return "/grants/hand-overs/register", {"json": body | {"token": token}}


def approve_hand_over(factory: Factory) -> tuple[str, Request]:
    service = factory.service
    predecessor = service.store.people.get(_new_holder(factory, "coordinator"))
    successor = service.store.people.get(factory.new_volunteer())
    body = {"successor_id": successor["_id"], "parts": ["roles"]}
    headers = service.sign_in(predecessor["number"])
    key = service.call("POST", "/grants/hand-overs", headers=headers, json=body).json[
        "hand_over_id"
    ]
    answer = {"hand_over_id": key, "password": PASSWORD}
    headers = service.sign_in(successor["number"])
    service.call("POST", "/grants/hand-overs/accept", headers=headers, json=answer)
    return f"/grants/hand-overs/{key}/approve", {}


def revoke_invitation(factory: Factory) -> tuple[str, Request]:
    return f"/grants/invitations/{_invitation(factory)['invitation_id']}", {}


def accept_invitation(factory: Factory) -> tuple[str, Request]:
    token = _invitation(factory)["url"].partition("token=")[2]
    return "/grants/invitations/accept", {"json": {"token": token}}


def register_by_invitation(factory: Factory) -> tuple[str, Request]:
    names = ("name", "phone", "birth_date", "sex", "password", "consent_version")
    person, body = registration_body(factory.town), accept_invitation(factory)[1]["json"]
    return "/grants/invitations/register", {"json": body | {name: person[name] for name in names}}


PASSWORD_CHANGE = {"old_password": PASSWORD, "new_password": PASSWORD}
CODE = {"number": "1" * 12, "code": "x", "new_password": PASSWORD}
SIGN_IN = {"phone": "13900000000", "password": PASSWORD}
REFUSED = {
    "PUT /volunteers/password",
    "PUT /volunteers/forgotten-password",
    "PUT /volunteers/claims/<string:claim_id>/code",
    "PUT /volunteers/me/claim-code",
    "PUT /volunteers/<string:volunteer_id>/pair-check",
    "PUT /volunteers/me/phone-proof",
    "PUT /sessions/sms-code",
    "POST /sessions/choice",
    "PUT /volunteers/me/second-factor",
    "POST /volunteers/me/erasure",
}  # for a wrong code or password
VOLUNTEER = "<string:volunteer_id>"
ORGANISATION = "<string:organisation_id>"
TEAM = "<string:team_id>"
CLAIM = "/volunteers/claims/<string:claim_id>"

ROUTES: dict[str, Entry] = {
    "POST /volunteers": Entry(
        EVERYBODY, lambda s: ("/volunteers", {"json": registration_body(s.town)})
    ),
    "POST /volunteers/enter": Entry(
        COORDINATORS,
        lambda s: ("/volunteers/enter", {"json": registration_body(s.town, password=None)}),
    ),
    "GET /volunteers/terms": Entry(EVERYBODY, get("/volunteers/terms")),
    "GET /volunteers/me": Entry(SIGNED_IN, get("/volunteers/me")),
    "PATCH /volunteers/me": Entry(SIGNED_IN, with_json("/volunteers/me", language="en")),
    "POST /volunteers/me/consents": Entry(
        SIGNED_IN, with_json("/volunteers/me/consents", consent_version="1")
    ),
    "GET /volunteers/me/accesses": Entry(SIGNED_IN, get("/volunteers/me/accesses")),
    "PUT /volunteers/me/password": Entry(
        SIGNED_IN, with_json("/volunteers/me/password", **PASSWORD_CHANGE)
    ),
    "PUT /volunteers/password": Entry(EVERYBODY, with_json("/volunteers/password", **CODE)),
    "POST /volunteers/forgotten-password": Entry(
        EVERYBODY, lambda s: ("/volunteers/forgotten-password", {"json": {"phone": s.number()}})
    ),
    "PUT /volunteers/forgotten-password": Entry(
        EVERYBODY,
        with_json(
            "/volunteers/forgotten-password", phone="1390000000", code="1", new_password=PASSWORD
        ),
    ),
    "POST /volunteers/claims": Entry(
        EVERYBODY, lambda s: ("/volunteers/claims", {"json": registration_body(s.town)})
    ),
    f"POST {CLAIM}/code": Entry(EVERYBODY, on_claim("/code")),
    f"PUT {CLAIM}/code": Entry(EVERYBODY, on_claim("/code", json={"code": "1"})),
    "POST /volunteers/me/claim-code": Entry(SIGNED_IN, get("/volunteers/me/claim-code")),
    "PUT /volunteers/me/claim-code": Entry(
        SIGNED_IN, with_json("/volunteers/me/claim-code", code="1")
    ),
    "GET /volunteers/me/confirmation": Entry(SIGNED_IN, get("/volunteers/me/confirmation")),
    "GET /volunteers/me/phone-proof": Entry(SIGNED_IN, get("/volunteers/me/phone-proof")),
    "POST /volunteers/me/phone-proof": Entry(SIGNED_IN, get("/volunteers/me/phone-proof")),
    "PUT /volunteers/me/phone-proof": Entry(
        SIGNED_IN, with_json("/volunteers/me/phone-proof", code="1")
    ),
    f"PUT /volunteers/{VOLUNTEER}/pair-check": Entry(  # claims/test_pairs.py has its access rules
        SIGNED_IN, with_json(f"/volunteers/{'0' * 24}/pair-check", answer="")
    ),
    "GET /volunteers/claims": Entry(ANY_COORDINATOR, get("/volunteers/claims")),
    f"GET {CLAIM}": Entry(COORDINATORS, on_claim("")),
    f"POST {CLAIM}/accept": Entry(COORDINATORS, on_claim("/accept", json={})),
    f"POST {CLAIM}/decline": Entry(COORDINATORS, on_claim("/decline")),
    f"POST {CLAIM}/undo": Entry(COORDINATORS, to_undo_claim),
    "GET /volunteers": Entry(ANY_COORDINATOR, get("/volunteers?limit=200"), hides=True),
    "GET /volunteers/export": Entry(ANY_COORDINATOR, get("/volunteers/export?format=csv")),
    "GET /today/volunteers": Entry(SIGNED_IN - {"volunteer"}, get("/today/volunteers")),
    "GET /search/volunteers": Entry(SIGNED_IN - {"volunteer"}, get("/search/volunteers?word=wang")),
    "GET /volunteers/searches": Entry(ANY_COORDINATOR, get("/volunteers/searches")),
    "POST /volunteers/searches": Entry(
        ANY_COORDINATOR, with_json("/volunteers/searches", name="全部")
    ),
    "DELETE /volunteers/searches/<string:search_id>": Entry(
        ANY_COORDINATOR, get("/volunteers/searches/0")
    ),
    "GET /volunteers/messages": Entry(ANY_COORDINATOR, get("/volunteers/messages")),
    "POST /volunteers/messages": Entry(
        ANY_COORDINATOR, with_json("/volunteers/messages", title="通知", text="周六开会")
    ),
    f"GET /volunteers/{VOLUNTEER}": Entry(COORDINATORS, on_person()),
    f"PATCH /volunteers/{VOLUNTEER}": Entry(COORDINATORS, on_person(name="王大芳")),
    f"POST /volunteers/{VOLUNTEER}/sign-in-code": Entry(COORDINATORS, on_person("/sign-in-code")),
    "GET /volunteers/duplicates": Entry(ANY_COORDINATOR, get("/volunteers/duplicates")),
    f"POST /volunteers/{VOLUNTEER}/merge": Entry(COORDINATORS, to_merge),
    f"POST /volunteers/{VOLUNTEER}/unmerge": Entry(COORDINATORS, to_unmerge),
    f"GET /volunteers/{VOLUNTEER}/guardians": Entry(COORDINATORS, on_person("/guardians")),
    f"POST /volunteers/{VOLUNTEER}/guardians": Entry(COORDINATORS, to_link),
    f"DELETE /volunteers/{VOLUNTEER}/guardians/<string:guardian_id>": Entry(
        COORDINATORS, to_unlink
    ),
    f"GET /volunteers/{VOLUNTEER}/invitation": Entry(COORDINATORS, invited_listed),
    f"POST /volunteers/{VOLUNTEER}/invitation": Entry(COORDINATORS, to_invite_listed),
    f"DELETE /volunteers/{VOLUNTEER}/invitation": Entry(COORDINATORS, invited_listed),
    "POST /volunteers/invitations/accept": Entry(EVERYBODY, to_accept_as_listed),
    f"GET /volunteers/{VOLUNTEER}/name-choice": Entry(COORDINATORS, on_person("/name-choice")),
    f"PUT /volunteers/{VOLUNTEER}/name-choice": Entry(
        COORDINATORS, on_person("/name-choice", is_left_off=True)
    ),
    f"GET /volunteers/{VOLUNTEER}/background": Entry(COORDINATORS, on_person("/background")),
    f"PATCH /volunteers/{VOLUNTEER}/background": Entry(
        COORDINATORS, on_person("/background", ethnicity="hui")
    ),
    f"GET /volunteers/{VOLUNTEER}/note": Entry(COORDINATORS, on_person("/note")),
    f"PUT /volunteers/{VOLUNTEER}/note": Entry(COORDINATORS, on_person("/note", note="周末有空")),
    "POST /volunteers/entry-confirmations": Entry(COORDINATORS, to_confirm_entry),
    "POST /volunteers/identity-tickets": Entry(frozenset({"administrator"}), to_release_id_number),
    "POST /volunteers/adult-statements": Entry(COORDINATORS, to_state_adult),
    "POST /volunteers/adult-statements/withdraw": Entry(COORDINATORS, to_withdraw_adult),
    f"POST /volunteers/{VOLUNTEER}/not-duplicate": Entry(COORDINATORS, to_dismiss),
    f"POST /volunteers/{VOLUNTEER}/vouch": Entry(COORDINATORS, provisional),
    f"POST /volunteers/{VOLUNTEER}/suspend": Entry(COORDINATORS, on_person("/suspend", reason="x")),
    f"POST /volunteers/{VOLUNTEER}/leave": Entry(COORDINATORS, on_person("/leave", reason="x")),
    f"POST /volunteers/{VOLUNTEER}/return": Entry(COORDINATORS, on_person("/return", reason="x")),
    "POST /volunteers/me/second-factor": Entry(
        SIGNED_IN, with_json("/volunteers/me/second-factor")
    ),
    "PUT /volunteers/me/second-factor": Entry(
        SIGNED_IN, with_json("/volunteers/me/second-factor", one_time_code="0")
    ),
    "DELETE /volunteers/me/second-factor": Entry(
        SIGNED_IN, with_json("/volunteers/me/second-factor")
    ),
    f"DELETE /volunteers/{VOLUNTEER}/second-factor": Entry(
        COORDINATORS, on_person("/second-factor")
    ),
    "POST /volunteers/me/data": Entry(SIGNED_IN, get("/volunteers/me/data")),
    "GET /volunteers/me/data": Entry(SIGNED_IN, get("/volunteers/me/data")),
    "POST /volunteers/me/erasure": Entry(
        SIGNED_IN, with_json("/volunteers/me/erasure", password="x")
    ),
    f"POST /volunteers/{VOLUNTEER}/erasure": Entry(COORDINATORS, erasure),
    f"GET /volunteers/{VOLUNTEER}/erasure": Entry(COORDINATORS, on_person("/erasure")),
    f"GET /volunteers/{VOLUNTEER}/death": Entry(COORDINATORS, on_person("/death")),
    f"POST /volunteers/{VOLUNTEER}/death": Entry(COORDINATORS, on_person("/death", died_on=None)),
    f"DELETE /volunteers/{VOLUNTEER}/death": Entry(COORDINATORS, recorded_death),
    "POST /sessions": Entry(EVERYBODY, with_json("/sessions", **SIGN_IN)),
    "POST /sessions/refresh": Entry(
        EVERYBODY, lambda s: ("/sessions/refresh", {"json": s.tokens()})
    ),
    "DELETE /sessions/current": Entry(
        EVERYBODY, lambda s: ("/sessions/current", {"json": s.tokens()})
    ),
    "GET /sessions": Entry(SIGNED_IN, get("/sessions")),
    "DELETE /sessions/<string:session_id>": Entry(SIGNED_IN, get("/sessions/0")),
    "DELETE /sessions": Entry(SIGNED_IN, get("/sessions")),
    "POST /sessions/sms-code": Entry(
        EVERYBODY, with_json("/sessions/sms-code", phone="13812345678")
    ),
    "PUT /sessions/sms-code": Entry(
        EVERYBODY,
        lambda s: (
            "/sessions/sms-code",
            {"json": {"phone": f"138{s.next_count():08}", "code": "1"}},
        ),
    ),
    "POST /sessions/choice": Entry(EVERYBODY, with_json("/sessions/choice", choice_token="x")),
    "GET /sessions/wechat": Entry(SIGNED_IN, get("/sessions/wechat")),
    "DELETE /sessions/wechat": Entry(SIGNED_IN, get("/sessions/wechat")),
    "GET /organisations": Entry(EVERYBODY, get("/organisations")),
    "POST /organisations": Entry(
        frozenset({"administrator"}), lambda s: ("/organisations", {"json": s.new_unit()})
    ),
    f"GET /organisations/{ORGANISATION}": Entry(
        EVERYBODY, lambda s: (f"/organisations/{s.town}", {})
    ),
    f"PATCH /organisations/{ORGANISATION}": Entry(
        frozenset({"administrator"}),
        lambda s: (f"/organisations/{s.unit()}", {"json": {"status": "closed"}}),
    ),
    "GET /organisations/holds": Entry(ANY_COORDINATOR, get("/organisations/holds")),
    "POST /organisations/holds/<string:hold_id>/confirm": Entry(
        COORDINATORS, lambda s: (s.hold(), {})
    ),
    "GET /branches": Entry(frozenset({"administrator", "administrator_out"}), get("/branches")),
    f"PATCH /branches/{ORGANISATION}": Entry(
        frozenset({"administrator"}),
        lambda s: (f"/branches/{s.service.organisation_id('东区')}", {"json": {"colour": "blue"}}),
    ),
    "GET /teams": Entry(SIGNED_IN, get("/teams")),
    "POST /teams": Entry(
        COORDINATORS,
        lambda s: ("/teams", {"json": {"name": s.new_volunteer(), "organisation_id": s.town}}),
    ),
    f"GET /teams/{TEAM}": Entry(SIGNED_IN, lambda s: (f"/teams/{s.team()}", {})),
    f"PATCH /teams/{TEAM}": Entry(
        COORDINATORS, lambda s: (f"/teams/{s.team()}", {"json": {"status": "dissolved"}})
    ),
    f"PUT /teams/{TEAM}/members/{VOLUNTEER}": Entry(ORGANISERS, member),
    f"GET /teams/{TEAM}/periods": Entry(COORDINATORS, lambda s: (f"/teams/{s.team()}/periods", {})),
    f"PUT /teams/{TEAM}/periods/{VOLUNTEER}": Entry(COORDINATORS, member_periods),
    f"DELETE /teams/{TEAM}/members/{VOLUNTEER}": Entry(ORGANISERS, member),
    "GET /imports/hours": Entry(
        ANY_COORDINATOR, lambda s: (s.hours_import().rpartition("/")[0], {}), hides=True
    ),
    "GET /imports/hours/template": Entry(ANY_COORDINATOR, get("/imports/hours/template")),
    "POST /imports/hours": Entry(
        COORDINATORS, lambda s: ("/imports/hours", {"data": s.hours_form()})
    ),
    "GET /imports/hours/<job_id>": on_hours(),
    "GET /imports/hours/<job_id>/problems": on_hours("/problems"),
    "GET /imports/hours/<job_id>/review": on_hours("/review"),
    "GET /imports/hours/<job_id>/mapping": on_hours("/mapping"),
    "POST /imports/hours/<job_id>/choices": on_hours("/choices", remove=[]),
    "POST /imports/hours/<job_id>/decision": on_hours("/decision", accept_valid=True),
    "GET /imports/hours/<job_id>/undo": on_hours("/undo"),
    "GET /imports/hours/<job_id>/undo/records": on_hours("/undo/records"),
    "POST /imports/hours/<job_id>/undo": on_hours("/undo"),
    "POST /imports/hours/<job_id>/undo/preview": on_hours("/undo/preview"),
    "GET /imports/volunteers/<job_id>/undo": on_undo(),
    "GET /imports/volunteers/<job_id>/undo/records": on_undo("/records"),
    "POST /imports/volunteers/<job_id>/undo": on_undo(),
    "POST /imports/volunteers/<job_id>/undo/preview": on_undo("/preview"),
    "GET /imports/hours/<import_id>/approval": on_hours("/approval"),
    "GET /imports/hours/<import_id>/rows": on_hours("/rows"),
    "POST /imports/hours/<import_id>/approve": on_hours("/approve"),
    "POST /imports/hours/<import_id>/reject": on_hours("/reject", reason="有误"),
    "POST /imports/hours/<import_id>/reverse": on_hours("/reverse", reason="有误"),
    "POST /imports/hours/<import_id>/reverse/preview": on_hours("/reverse/preview"),
    "GET /grants": Entry(ANY_COORDINATOR, get("/grants"), hides=True),
    f"GET /grants/{VOLUNTEER}/uses": Entry(
        COORDINATORS, lambda s: (f"/grants/{s.organiser()}/uses", {})
    ),
    f"GET /grants/{VOLUNTEER}/powers": Entry(
        COORDINATORS, lambda s: (f"/grants/{s.organiser()}/powers", {})
    ),
    "GET /grants/keys": Entry(
        frozenset({"administrator", "administrator_out"}), get("/grants/keys"), hides=True
    ),
    "POST /grants/keys": Entry(frozenset({"administrator"}), new_key),
    "DELETE /grants/keys/<string:api_key_id>": Entry(frozenset({"administrator"}), existing_key),
    "GET /grants/keys/<string:api_key_id>/uses": Entry(frozenset({"administrator"}), key_uses),
    "GET /grants/invitations": Entry(ANY_COORDINATOR, get("/grants/invitations"), hides=True),
    "POST /grants/invitations": Entry(COORDINATORS, invite),
    "DELETE /grants/invitations/<string:invitation_id>": Entry(COORDINATORS, revoke_invitation),
    "GET /grants/hand-overs": Entry(SIGNED_IN, get("/grants/hand-overs")),
    "POST /grants/hand-overs": Entry(COORDINATORS, hand_over),
    "DELETE /grants/hand-overs/<string:hand_over_id>": Entry(COORDINATORS, withdraw_hand_over),
    "POST /grants/hand-overs/<string:hand_over_id>/approve": Entry(
        frozenset({"administrator"}), approve_hand_over
    ),
    "POST /grants/hand-overs/<string:hand_over_id>/decline": Entry(frozenset(), decline_hand_over),
    "POST /grants/hand-overs/accept": Entry(SIGNED_IN, accept_hand_over),
    "POST /grants/hand-overs/register": Entry(EVERYBODY, register_successor),
    "POST /grants/invitations/accept": Entry(SIGNED_IN, accept_invitation),
    "POST /grants/invitations/register": Entry(EVERYBODY, register_by_invitation),
    "GET /sole-decisions/volunteers": Entry(
        ANY_COORDINATOR, get("/sole-decisions/volunteers"), hides=True
    ),
    # Only the top organisation's administrators may use the checklist.
    "POST /checklist/secrets-file": Entry(
        frozenset(), with_json("/checklist/secrets-file", password="any")
    ),
    "GET /checklist": Entry(frozenset(), get("/checklist")),
    "POST /checklist": Entry(frozenset(), lambda _: ("/checklist", {"json": {"skip": ["site"]}})),
    "POST /grants": Entry(COORDINATORS, grant),
    f"DELETE /grants/{VOLUNTEER}/<string:role>/{ORGANISATION}": Entry(COORDINATORS, withdraw),
    "GET /imports/volunteers/template": Entry(
        ANY_COORDINATOR, get("/imports/volunteers/template?format=csv")
    ),
    "POST /imports/volunteers": Entry(
        COORDINATORS, lambda s: ("/imports/volunteers", {"data": s.import_()})
    ),
    "GET /imports/volunteers/<job_id>": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.job()}", {})
    ),
    "GET /imports/volunteers/<job_id>/review": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.preview()}/review", {})
    ),
    "GET /imports/volunteers/<job_id>/mapping": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.preview()}/mapping", {})
    ),
    "POST /imports/volunteers/<job_id>/choices": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.preview()}/choices", {"json": {}})
    ),
    "POST /imports/volunteers/<job_id>/decision": Entry(
        COORDINATORS,
        lambda s: (
            f"/imports/volunteers/{s.preview()}/decision",
            {"json": {"accept_valid": True}},
        ),
    ),
    "GET /imports/volunteers/<job_id>/problems": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.job()}/problems?format=csv", {})
    ),
}
