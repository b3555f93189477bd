"""Who may call which route of volunteers: the whole table.

Each entry makes what the route needs, in the town 东一镇 of the county 东区, and names who is let
in: "public", "volunteer", and the roles within 东区 or, with "…_out", within 西区. Everybody else
is answered 401 or 403.
"""

import io
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, ClassVar

from services.volunteers.earlier_hours.operations.decisions import import_hours
from services.volunteers.moving.operations.jobs import run_imports
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import PASSWORD, typed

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
class Scene:
    """What there is to call for: all made anew for each call."""

    house: House
    _count: ClassVar[int] = 0

    def person(self) -> str:
        """The id of a new volunteer of the town."""
        answer = self.house.register("东一镇")
        assert answer.status_code == 201, answer.get_json()
        found: str = answer.get_json()["volunteer_id"]
        return found

    def number(self) -> str:
        """The volunteer number of somebody new."""
        return str(self.house.store.people.get(self.person())["number"])

    def team(self, *members: str) -> str:
        """The id of a new team of the town."""
        Scene._count += 1
        sent = {"name": f"第{Scene._count}队", "organisation_id": self.town}
        team = self.house.call("POST", "/teams", "root", json=sent).get_json()["team_id"]
        for one in members:
            self.house.call("PUT", f"/teams/{team}/members/{one}", "root")
        return str(team)

    def unit(self) -> str:
        """The id of a new unit in the town."""
        answer = self.house.call("POST", "/organisations", "root", json=self.new_unit())
        found: str = answer.get_json()["organisation_id"]
        return found

    def new_unit(self) -> dict[str, str]:
        Scene._count += 1
        return {"name": f"单位{Scene._count}", "level": "unit", "parent_id": self.town}

    def organiser(self) -> str:
        """A new volunteer who is an organiser of the town."""
        person = self.person()
        sent = {"volunteer_id": person, "role": "organiser", "organisation_id": self.town}
        assert self.house.call("POST", "/grants", "root", json=sent).status_code == 201
        return person

    @property
    def town(self) -> str:
        return self.house.org("东一镇")

    def import_(self) -> dict[str, Any]:
        """A form with a table of one row for the town: no right one, but a job."""
        empty = self.house.call("GET", "/imports/volunteers/template?format=csv", "root")
        file = (io.BytesIO(empty.get_data() + "王芳\n".encode()), "people.csv")
        return {"organisation_id": self.town, "dry_run": "true", "file": file}

    def job(self, **more: str) -> str:
        """The id of an import into the town."""
        form = self.import_() | more
        answer = self.house.call("POST", "/imports/volunteers", "root", data=form)
        return str(answer.get_json()["id"])

    def preview(self) -> str:
        """The id of an import that was examined, and waits for a decision."""
        job, house = self.job(preview="true"), self.house
        run_imports(context=house.context)
        return job

    def hours_form(self) -> dict[str, Any]:
        """Build an upload of one volunteer's earlier hours."""
        table = (
            f"志愿者编号,服务时长\n{self.house.who('volunteer')['number']},{self.next_count()}分钟"
        )
        file = (io.BytesIO(table.encode()), "hours.csv")
        return {"organisation_id": self.town, "source": "志愿汇", "file": file}

    def next_count(self) -> int:
        Scene._count += 1
        return Scene._count

    def hours_import(self, ending: str = "") -> str:
        """Prepare an import of hours for the route with this ending, and return its path."""
        form = self.hours_form() | {"preview": str(ending == "/decision").lower()}
        job = self.house.call("POST", "/imports/hours", "root", data=form).get_json()
        import_hours(context=self.house.context)
        if ending == "/reverse":
            self.house.call("POST", f"/imports/hours/{job['id']}/approve", "administrator")
        return f"/imports/hours/{job['id']}{ending}"

    def tokens(self) -> dict[str, str]:
        """A fresh sign-in of somebody."""
        sent = {"phone": "13900000005", "password": PASSWORD}
        found: dict[str, str] = self.house.call("POST", "/sessions", json=sent).get_json()
        return {"refresh_token": found["refresh_token"]}


@dataclass(frozen=True)
class Entry:
    """``make`` gives path and request; ``hides``: others see the answer, without the town."""

    allowed: frozenset[str]
    make: Callable[[Scene], tuple[str, Request]]
    hides: bool = False


def get(path: str) -> Callable[[Scene], tuple[str, Request]]:
    """A path that needs nothing."""
    return lambda scene: (path, {})


def sent(path: str, **body: Any) -> Callable[[Scene], tuple[str, Request]]:
    """A path with a body."""
    return lambda scene: (path, {"json": body})


def on_person(rest: str = "", **body: Any) -> Callable[[Scene], tuple[str, Request]]:
    """Somebody of the town."""
    return lambda scene: (f"/volunteers/{scene.person()}{rest}", {"json": body} if body else {})


def on_hours(ending: str = "", **body: Any) -> Entry:
    """Describe a route below an import of hours."""
    return Entry(COORDINATORS, lambda s: (s.hours_import(ending), {"json": body} if body else {}))


def provisional(scene: Scene) -> tuple[str, Request]:
    """Somebody of the town whose password was set by a code of the administrator of all."""
    person, house = scene.person(), scene.house
    code = house.call("POST", f"/volunteers/{person}/sign-in-code", "root").get_json()["code"]
    number = house.store.people.get(person)["number"]
    body = {"number": number, "code": code, "new_password": f"{PASSWORD} by code"}
    assert house.call("PUT", "/volunteers/password", json=body).status_code == 204
    return f"/volunteers/{person}/vouch", {}


def erasure(scene: Scene) -> tuple[str, Request]:
    person = scene.house.store.people.get(scene.person())
    body = {"number": person["number"], "received": "in_person"}
    return f"/volunteers/{person['_id']}/erasure", {"json": body}


def recorded_death(scene: Scene) -> tuple[str, Request]:
    path = f"/volunteers/{scene.person()}/death"
    assert scene.house.call("POST", path, "root", json={}).status_code == 200
    return path, {}


def to_merge(scene):
    body = {"into": scene.person(), "reason": "当面核对", "documents_checked": True}
    return f"/volunteers/{scene.person()}/merge", {"json": body}


def to_unmerge(scene):
    path, request = to_merge(scene)
    assert scene.house.call("POST", path, "root", **request).status_code == 200
    return path.replace("/merge", "/unmerge"), {"json": {"reason": "有误"}}


def to_link(scene):
    child = scene.person()
    birth_date = f"{scene.house.clock.now.year - 16}-01-01"
    people = scene.house.store.people
    people.change_silently(people.get(child), {"birth_date": birth_date})
    return f"/volunteers/{child}/guardians", {"json": {"guardian_id": scene.person()}}


def to_unlink(scene):
    path, request = to_link(scene)
    assert scene.house.call("POST", path, "root", **request).status_code == 204
    return f"{path}/{request['json']['guardian_id']}", {}


def to_dismiss(scene):
    return f"/volunteers/{scene.person()}/not-duplicate", {"json": {"other_id": scene.person()}}


def member(scene: Scene) -> tuple[str, Request]:
    """A member of a team of the town."""
    person = scene.person()
    return f"/teams/{scene.team(person)}/members/{person}", {}


def withdraw(scene: Scene) -> tuple[str, Request]:
    return f"/grants/{scene.organiser()}/organiser/{scene.town}", {}


def grant(scene: Scene) -> tuple[str, Request]:
    given = {"volunteer_id": scene.person(), "role": "organiser", "organisation_id": scene.town}
    return "/grants", {"json": given}


NEW_PASSWORD = {"old_password": PASSWORD, "new_password": PASSWORD}
CODE = {"number": "1" * 12, "code": "x", "new_password": PASSWORD}
SIGN_IN = {"phone": "13900000000", "password": PASSWORD}
REFUSED = {
    "PUT /volunteers/password",
    "PUT /volunteers/forgotten-password",
    "PUT /volunteers/me/second-factor",
    "POST /volunteers/me/erasure",
}  # for a wrong code or password
ONE = "<string:volunteer_id>"
OFFICE = "<string:organisation_id>"
TEAM = "<string:team_id>"

ROUTES: dict[str, Entry] = {
    "POST /volunteers": Entry(EVERYBODY, lambda s: ("/volunteers", {"json": typed(s.town)})),
    "POST /volunteers/enter": Entry(
        COORDINATORS, lambda s: ("/volunteers/enter", {"json": typed(s.town, password=None)})
    ),
    "GET /volunteers/terms": Entry(EVERYBODY, get("/volunteers/terms")),
    "GET /volunteers/me": Entry(SIGNED_IN, get("/volunteers/me")),
    "PATCH /volunteers/me": Entry(SIGNED_IN, sent("/volunteers/me", language="en")),
    "POST /volunteers/me/consents": Entry(
        SIGNED_IN, sent("/volunteers/me/consents", consent_version="1")
    ),
    "GET /volunteers/me/accesses": Entry(SIGNED_IN, get("/volunteers/me/accesses")),
    "PUT /volunteers/me/password": Entry(
        SIGNED_IN, sent("/volunteers/me/password", **NEW_PASSWORD)
    ),
    "PUT /volunteers/password": Entry(EVERYBODY, sent("/volunteers/password", **CODE)),
    "POST /volunteers/forgotten-password": Entry(
        EVERYBODY, lambda s: ("/volunteers/forgotten-password", {"json": {"phone": s.number()}})
    ),
    "PUT /volunteers/forgotten-password": Entry(
        EVERYBODY,
        sent("/volunteers/forgotten-password", phone="1390000000", code="1", new_password=PASSWORD),
    ),
    "GET /volunteers": Entry(ANY_COORDINATOR, get("/volunteers?limit=200"), hides=True),
    "GET /volunteers/export": Entry(ANY_COORDINATOR, get("/volunteers/export?format=csv")),
    "GET /volunteers/searches": Entry(ANY_COORDINATOR, get("/volunteers/searches")),
    "POST /volunteers/searches": Entry(ANY_COORDINATOR, sent("/volunteers/searches", name="全部")),
    "DELETE /volunteers/searches/<string:search_id>": Entry(
        ANY_COORDINATOR, get("/volunteers/searches/0")
    ),
    "GET /volunteers/messages": Entry(ANY_COORDINATOR, get("/volunteers/messages")),
    "POST /volunteers/messages": Entry(
        ANY_COORDINATOR, sent("/volunteers/messages", title="通知", text="周六开会")
    ),
    f"GET /volunteers/{ONE}": Entry(COORDINATORS, on_person()),
    f"PATCH /volunteers/{ONE}": Entry(COORDINATORS, on_person(name="王大芳")),
    f"POST /volunteers/{ONE}/sign-in-code": Entry(COORDINATORS, on_person("/sign-in-code")),
    "GET /volunteers/duplicates": Entry(ANY_COORDINATOR, get("/volunteers/duplicates")),
    f"POST /volunteers/{ONE}/merge": Entry(COORDINATORS, to_merge),
    f"POST /volunteers/{ONE}/unmerge": Entry(COORDINATORS, to_unmerge),
    f"GET /volunteers/{ONE}/guardians": Entry(COORDINATORS, on_person("/guardians")),
    f"POST /volunteers/{ONE}/guardians": Entry(COORDINATORS, to_link),
    f"DELETE /volunteers/{ONE}/guardians/<string:guardian_id>": Entry(COORDINATORS, to_unlink),
    f"POST /volunteers/{ONE}/not-duplicate": Entry(COORDINATORS, to_dismiss),
    f"POST /volunteers/{ONE}/vouch": Entry(COORDINATORS, provisional),
    f"POST /volunteers/{ONE}/suspend": Entry(COORDINATORS, on_person("/suspend", reason="x")),
    f"POST /volunteers/{ONE}/leave": Entry(COORDINATORS, on_person("/leave", reason="x")),
    f"POST /volunteers/{ONE}/return": Entry(COORDINATORS, on_person("/return", reason="x")),
    "POST /volunteers/me/second-factor": Entry(SIGNED_IN, sent("/volunteers/me/second-factor")),
    "PUT /volunteers/me/second-factor": Entry(
        SIGNED_IN, sent("/volunteers/me/second-factor", one_time_code="0")
    ),
    "DELETE /volunteers/me/second-factor": Entry(SIGNED_IN, sent("/volunteers/me/second-factor")),
    f"DELETE /volunteers/{ONE}/second-factor": Entry(COORDINATORS, on_person("/second-factor")),
    "POST /volunteers/me/data": Entry(SIGNED_IN, get("/volunteers/me/data")),
    "GET /volunteers/me/data": Entry(SIGNED_IN, get("/volunteers/me/data")),
    "POST /volunteers/me/erasure": Entry(SIGNED_IN, sent("/volunteers/me/erasure", password="x")),
    f"POST /volunteers/{ONE}/erasure": Entry(COORDINATORS, erasure),
    f"GET /volunteers/{ONE}/erasure": Entry(COORDINATORS, on_person("/erasure")),
    f"GET /volunteers/{ONE}/death": Entry(COORDINATORS, on_person("/death")),
    f"POST /volunteers/{ONE}/death": Entry(COORDINATORS, on_person("/death", died_on=None)),
    f"DELETE /volunteers/{ONE}/death": Entry(COORDINATORS, recorded_death),
    "POST /sessions": Entry(EVERYBODY, sent("/sessions", **SIGN_IN)),
    "POST /sessions/refresh": Entry(
        EVERYBODY, lambda s: ("/sessions/refresh", {"json": s.tokens()})
    ),
    "DELETE /sessions/current": Entry(
        EVERYBODY, lambda s: ("/sessions/current", {"json": s.tokens()})
    ),
    "GET /sessions": Entry(SIGNED_IN, get("/sessions")),
    "DELETE /sessions/<string:session_id>": Entry(SIGNED_IN, get("/sessions/0")),
    "DELETE /sessions": Entry(SIGNED_IN, get("/sessions")),
    "GET /organisations": Entry(EVERYBODY, get("/organisations")),
    "POST /organisations": Entry(
        frozenset({"administrator"}), lambda s: ("/organisations", {"json": s.new_unit()})
    ),
    f"GET /organisations/{OFFICE}": Entry(EVERYBODY, lambda s: (f"/organisations/{s.town}", {})),
    f"PATCH /organisations/{OFFICE}": Entry(
        frozenset({"administrator"}),
        lambda s: (f"/organisations/{s.unit()}", {"json": {"status": "closed"}}),
    ),
    "GET /teams": Entry(SIGNED_IN, get("/teams")),
    "POST /teams": Entry(
        COORDINATORS,
        lambda s: ("/teams", {"json": {"name": s.person(), "organisation_id": s.town}}),
    ),
    f"GET /teams/{TEAM}": Entry(SIGNED_IN, lambda s: (f"/teams/{s.team()}", {})),
    f"PATCH /teams/{TEAM}": Entry(
        COORDINATORS, lambda s: (f"/teams/{s.team()}", {"json": {"status": "dissolved"}})
    ),
    f"PUT /teams/{TEAM}/members/{ONE}": Entry(ORGANISERS, member),
    f"DELETE /teams/{TEAM}/members/{ONE}": Entry(ORGANISERS, member),
    "GET /imports/hours": Entry(
        ANY_COORDINATOR, lambda s: (s.hours_import().rpartition("/")[0], {}), hides=True
    ),
    "GET /imports/hours/template": Entry(ANY_COORDINATOR, get("/imports/hours/template")),
    "POST /imports/hours": Entry(
        COORDINATORS, lambda s: ("/imports/hours", {"data": s.hours_form()})
    ),
    "GET /imports/hours/<job_id>": on_hours(),
    "GET /imports/hours/<job_id>/problems": on_hours("/problems"),
    "POST /imports/hours/<job_id>/decision": on_hours("/decision", accept_valid=True),
    "GET /imports/hours/<import_id>/approval": on_hours("/approval"),
    "GET /imports/hours/<import_id>/rows": on_hours("/rows"),
    "POST /imports/hours/<import_id>/approve": on_hours("/approve"),
    "POST /imports/hours/<import_id>/reject": on_hours("/reject", reason="有误"),
    "POST /imports/hours/<import_id>/reverse": on_hours("/reverse", reason="有误"),
    "GET /grants": Entry(ANY_COORDINATOR, get("/grants"), hides=True),
    f"GET /grants/{ONE}/uses": Entry(COORDINATORS, lambda s: (f"/grants/{s.organiser()}/uses", {})),
    "POST /grants": Entry(COORDINATORS, grant),
    f"DELETE /grants/{ONE}/<string:role>/{OFFICE}": Entry(COORDINATORS, withdraw),
    "GET /imports/volunteers/template": Entry(
        ANY_COORDINATOR, get("/imports/volunteers/template?format=csv")
    ),
    "POST /imports/volunteers": Entry(
        COORDINATORS, lambda s: ("/imports/volunteers", {"data": s.import_()})
    ),
    "GET /imports/volunteers/<job_id>": Entry(
        COORDINATORS, lambda s: (f"/imports/volunteers/{s.job()}", {})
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
