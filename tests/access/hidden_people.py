"""Put people who may not be named into the office, wherever a name could surface.

The cadre is in charge of activities and records hours. The member serves, and offers her place.
Both names are left off shared lists. So is that of the newcomer, who has never served, and whose
name may be a word. Staff type all names and numbers into every free text.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

from PIL import Image

from services.registers.reporting.work_reports.domain.outline import ANNEXES
from tests.access.office import Office, settle
from tests.integration.activities.duties.office import DUTY
from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.feature import Turn
from tests.simulation.features.attendance import serve
from tests.simulation.features.field_values import today
from tests.simulation.features.founding import register
from tests.simulation.features.hidden_names import erase, name_in_messages
from tests.simulation.features.kiosks import add_kiosk
from tests.simulation.features.ledger import upload
from tests.simulation.features.plans import ITEMS, VENUES
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.features.projects import PROJECTS
from tests.simulation.features.workflows import Workflow

HIDDEN = ("hidden cadre", "hidden member", "child", "hidden newcomer")
"""The labels of the people whose names and numbers are markers."""

HIDDEN_LATER = ("hidden later", "erased later")
"""Their names are left off only after the fellow has had messages with them."""

READERS = ("stranger", "fellow", "latecomer")
"""Volunteers without a power. The stranger has no place, the fellow has one in every shift, and
the latecomer waits at the door. Each of them holds the forwarded code."""

_NEWCOMERS = {
    "hidden cadre": "澹台蘅",
    "hidden member": "闻人菡",
    "stranger": "钟离海",
    "fellow": "宇文兰",
    "latecomer": "长孙晴",
    "hidden newcomer": "高菡",
    "hidden later": "端木芷",
    "namesake": "端木芷",
    "erased later": "郗芷",
}
_OWN_RECORDS = [f"GET /api/v1/{name}" for name in ("evaluations", "honours", "trainings")]
_REPORT_LAYOUT = ("title", "addressee", "signature")
_WEEK_MINUTES = 7 * 24 * 60


def add_hidden_people(office: Office) -> list[Office]:
    """Add the people and their records. Return the office once for each activity to look at."""
    stage = _Stage(office)
    stage.introduce_child()
    stage.hide_after_messages()
    stage.leave_names_off()
    stage.furnish_village()
    scenes = [stage.hold_past_activity(), stage.staff_duty(), stage.cancel_activity()]
    scenes += [stage.offer_place(), *stage.open_doors()]
    stage.write_to_fellow()
    stage.write_papers()
    office.county.bus.settle(all_jobs=True)
    return scenes


def _blank(kind: str) -> BytesIO:
    file = BytesIO()
    Image.new("RGB", (64, 48)).save(file, kind)
    return BytesIO(file.getvalue())


class _Stage:
    """Hill Village with the hidden people and their readers."""

    def __init__(self, office: Office) -> None:
        self.office = office
        self.county: County = office.county
        self.hill = self.county.organisation("Hill Village")
        self.sun = self.county.person("Hill coordinator Sun")
        for index, (label, name) in enumerate(_NEWCOMERS.items()):
            person = Person(label, name, "1983-05-17", "Hill Village", phone=f"1376666481{index}")
            register(self.county, person)
            self.county.people.append(person)
        self.cadre, self.member, self.child, self.newcomer = map(self.county.person, HIDDEN)
        self.stranger, self.fellow, self.latecomer = map(self.county.person, READERS)
        office.callers = {label: self.county.person(label) for label in READERS}
        office.ids["volunteer_id"] = self.member.id
        grant = {"role": "coordinator", "organisation_id": self.hill.id}
        administrator = self.county.administrator
        self.call(administrator, "POST grants", volunteer_id=self.cadre.id, **grant)

    def call(self, person: Person, route: str, **body: Any) -> Any:
        data = self.county.call(person, route, **body)
        self.county.bus.settle()
        return data

    def text(self, field: str) -> str:
        """Return a text with every marker. It starts with ``field``, which traces a leak."""
        people = (self.cadre, self.member, self.child, self.newcomer)
        return f"{field}:" + "".join(f"{person.name}{person.phone}，" for person in people)

    def short_text(self, field: str) -> str:
        return f"{field}:{self.cadre.name}{self.cadre.phone}，{self.child.name}{self.newcomer.name}"

    def create(self, kind: Workflow, **values: Any) -> str:
        """Create a record of the village with the markers in each of its free texts."""
        texts = {
            field.name: self.short_text(f"{kind.type.name}-{field.name}")
            for field in kind.type.input_fields
            if field.kind in ("text", "prose")
        }
        values = texts | {"organisation_id": self.hill.id} | values
        return kind.create(self.county, Turn({}), self.sun, **values).id

    def activity_fields(self) -> dict[str, Any]:
        long = ("title", "description", "risks", "insurance", "bring", "address")
        fields: dict[str, Any] = {name: self.text(name) for name in long}
        return fields | {
            "contact": self.short_text("contact"),
            "co_hosts": [self.short_text("co-host").replace("，", "")],
            "person_in_charge_id": self.cadre.id,
        }

    def shift(self, start: datetime, places: int = 20) -> dict[str, Any]:
        return build_shift(start, places=places, name=self.short_text("role"))

    def scene(self, activity: dict[str, Any], **ids: str) -> Office:
        """Return the office in which requests name this activity, and the fellow's place in it."""
        shift_id = activity["shifts"][0]["shift_id"]
        ids |= {"activity_id": activity["activity_id"], "shift_id": shift_id}
        query = {"shift_id": shift_id, "volunteer_id": self.fellow.id}
        ids["sign_up_id"] = self.county.db.activities["sign_ups"].find_one(query)["_id"]
        return replace(self.office, ids=self.office.ids | ids, inputs=dict(self.office.inputs))

    def introduce_child(self) -> None:
        """The child serves once. A minor who has merely registered is hidden in fewer texts."""
        serve(self.county, self.sun, self.hill, [self.county.person("guardian"), self.child])
        self.county.bus.settle()

    def leave_names_off(self) -> None:
        duty = DUTY | {"organisation_id": self.hill.id, "person_in_charge_id": self.cadre.id}
        duty |= {name: self.text(f"duty-{name}") for name in ("address", "risks")}
        duty |= {"title": self.short_text("duty-title"), "places": 3}
        duty_id = self.call(self.cadre, "POST schedule/duties", **duty)["duty_id"]
        self.office.ids["duty_id"] = duty_id
        path = f"schedule/duties/{duty_id}"
        people = (self.cadre, self.member, self.fellow)
        self.call(self.sun, f"POST {path}/people", volunteer_ids=[row.id for row in people])
        self.month = f"{path}/months/{today(self.county, 31)[:7]}"
        for person in (self.cadre, self.member):
            route = f"POST {self.month}/sheet-names"
            self.call(self.sun, route, volunteer_id=person.id, is_named=False)
        self.leave_own_name_off(self.newcomer)

    def leave_own_name_off(self, person: Person) -> None:
        self.call(person, f"PUT volunteers/{person.id}/name-choice", is_left_off=True)

    def hide_after_messages(self) -> None:
        """One woman has a namesake who has served, and the other's short name is erased."""
        county = self.county
        serve(county, self.sun, self.hill, [county.person("namesake")])
        women = list(map(county.person, HIDDEN_LATER))
        name_in_messages(
            county, self.sun, self.hill, self.fellow, "、".join(row.name for row in women)
        )
        for woman in women:
            self.leave_own_name_off(woman)
        erase(county, self.sun, county.person("erased later"))

    def furnish_village(self) -> None:
        """Add what belongs to no activity: a chat group, a team, a venue and honours."""
        county, ids, home = self.county, self.office.ids, {"organisation_id": self.hill.id}
        group = f"PUT messages/groups/{county.organisation('East Town').id}"
        self.call(county.administrator, group, key="bot", language="zh")

        team = {
            "name": f"team:{self.cadre.name}{self.child.name}",
            "leader_ids": [self.cadre.id, self.member.id],
        }
        ids["team_id"] = self.call(self.sun, "POST teams", **team, **home)["team_id"]
        for person in (self.member, self.child, self.fellow):
            self.call(self.cadre, f"PUT teams/{ids['team_id']}/members/{person.id}")

        self.call(self.cadre, f"GET volunteers/{self.fellow.id}")  # enters the access log
        message = {"title": self.short_text("subject"), "text": self.text("directory-message")}
        self.call(self.cadre, "POST volunteers/messages", **message)

        venue = {name: self.text(f"venue-{name}") for name in ("title", "address", "hours")}
        venue |= {"keeper_id": self.cadre.id, "level": None, "map": None}
        ids["places"] = VENUES.create(county, Turn({}), self.sun, **venue, **home).id
        settle(county)

        honour = {name: self.short_text(f"honour-{name}") for name in ("title", "unit")}
        praise = {"volunteer_ids": [self.fellow.id], "for_year": 2025}
        commendation = self.call(self.sun, "POST honours/commendations", **praise, **honour)
        ids["commendation_id"] = commendation["commendation_id"]
        honour |= {"date": today(county, -1), "level": "village"}
        self.call(self.sun, "POST honours", volunteer_id=self.member.id, **honour)
        self.call(self.cadre, "POST honours", volunteer_id=self.fellow.id, **honour)
        training = {name: self.short_text(f"training-{name}") for name in ("title", "content")}
        training |= {"minutes": 90, "date": today(county)}
        trainee_ids = [self.member.id, self.fellow.id]
        self.call(self.cadre, "POST trainings", volunteer_ids=trainee_ids, **training, **home)

    def hold_past_activity(self) -> Office:
        """The cadre records hours, which reach the public notice, a certificate and the news."""
        county = self.county
        people = (self.member, county.person("guardian"), self.child, self.fellow)
        activity = serve(county, self.cadre, self.hill, people, **self.activity_fields())
        assert len(activity["attendances"]) == len(people)
        county.bus.settle(all_jobs=True)
        self.correct_hours(activity["shifts"][0])
        activity_id = activity["activity_id"]
        path = f"activities/{activity_id}"
        self.call(self.cadre, f"PUT {path}/summary", summary=self.text("summary"))
        evaluation = {"activity_id": activity_id, "kind": "organiser", "score": 5}
        evaluation["text"] = self.text("evaluation")
        self.call(self.cadre, "POST evaluations", volunteer_id=self.fellow.id, **evaluation)
        draft = self.call(self.cadre, "POST activities/bulletins", activity_ids=[activity_id])
        bulletin = f"activities/bulletins/{draft['bulletin_id']}"
        self.call(self.cadre, f"PATCH {bulletin}", headline=self.text("headline"))
        self.call(self.cadre, f"PUT {bulletin}/news", photo_id=None)
        news = {"title": self.short_text("news-title"), "text": self.text("news")}
        county.post_page(county.administrator, "/office/front/news", news)

        period = {"from": today(county, -30), "to": today(county)}
        (certificate,) = self.call(self.fellow, "POST certificates", **period)["items"]
        code = {"query_string": {"c": certificate["code"]}}
        self.office.ids["number"] = certificate["number"]
        self.office.inputs |= {
            "GET /certificates/{number}": code,
            "GET /api/v1/certificates/{number}/check": code,
            "POST /api/v1/certificates/preview": {"json": period},
            **{key: {"query_string": {"volunteer_id": self.fellow.id}} for key in _OWN_RECORDS},
            "POST /api/v1/certificates": {"json": period},
            "GET /api/v1/notices": {"query_string": {"organisation_id": self.hill.id}},
        }
        journal = county.db.hours["journals"].find_one({"volunteer_id": self.member.id})
        return self.scene(activity, journal_id=journal["_id"], volunteer_id=self.fellow.id)

    def correct_hours(self, shift: dict[str, Any]) -> None:
        """The cadre back-enters the latecomer's hours, and checks the fellow's correction."""
        ids = self.office.ids
        late = datetime.fromisoformat(shift["start"]) + timedelta(minutes=30)
        claim = {"check_in_at": late.isoformat(), "check_out_at": shift["end"]}
        entry = {"shift_id": shift["shift_id"], "volunteer_id": self.latecomer.id}
        entry["reason"] = self.text("back-entry")
        created = self.call(self.cadre, "POST back-entries", **entry, **claim)
        ids["back_entries"] = created["back_entry_id"]
        path = f"back-entries/{ids['back_entries']}"
        stored = upload(self.county, self.cadre, f"{path}/proof", "proof.pdf", _blank("PDF").read())
        self.call(self.sun, f"POST {path}/approve", proof_sha256=stored["proof"]["sha256"])

        journal = self.county.db.hours["journals"].find_one({"volunteer_id": self.fellow.id})
        request = {"journal_id": journal["_id"], "text": "时间记错了"}
        created = self.call(self.fellow, "POST corrections", **request, **claim)
        ids["corrections"] = created["correction_id"]
        route = f"POST corrections/{ids['corrections']}/check"
        self.call(self.cadre, route, finding=self.text("finding"))

    def staff_duty(self) -> Office:
        shift_id = self.call(self.sun, f"GET {self.month}")["shifts"][0]["shift_id"]
        for person in (self.cadre, self.member, self.fellow):
            route = f"POST {self.month}/assignments"
            self.call(self.sun, route, shift_id=shift_id, volunteer_id=person.id)
        version = self.call(self.sun, f"GET {self.month}")["version"]
        self.call(self.cadre, f"POST {self.month}/confirm", version=version)
        day = self.county.db.activities["activities"].find_one({"shifts.shift_id": shift_id})
        return self.scene(self.call(self.sun, f"GET activities/{day['_id']}"))

    def publish(self, start: datetime, places: int = 20, **fields: Any) -> dict[str, Any]:
        """Publish an activity, for which the member and the fellow sign up."""
        fields = self.activity_fields() | {"shifts": [self.shift(start, places)]} | fields
        activity = publish(self.county, self.cadre, self.hill, **fields)
        for person in (self.member, self.fellow):
            self.call(person, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")
        return activity

    def cancel_activity(self) -> Office:
        activity = self.publish(self.county.from_now(days=2))
        route = f"POST activities/{activity['activity_id']}/cancel"
        self.call(self.cadre, route, reason=self.text("cancellation"))
        return self.scene(activity)

    def offer_place(self) -> Office:
        """In a weekly activity with questions and an agreement, the member offers her place."""
        county = self.county
        activity = self.publish(county.from_now(days=5), withdrawal_minutes=_WEEK_MINUTES)
        path, shift_id = f"activities/{activity['activity_id']}", activity["shifts"][0]["shift_id"]
        guardian = county.person("guardian")
        self.call(guardian, f"POST shifts/{shift_id}/sign-ups", child_ids=[self.child.id])
        self.call(self.cadre, f"POST {path}/repeat", times=1, publish=True)
        invitation = {"volunteer_ids": [self.stranger.id], "note": self.text("invitation")}
        self.call(self.cadre, f"POST shifts/{shift_id}/invitations", **invitation)
        self.call(self.cadre, f"POST {path}/messages", text=self.text("message"))
        question = {"text": self.text("question"), "options": [self.short_text("option"), "否"]}
        form = {"emergency_contact": "optional", "questions": [question]}
        self.call(self.cadre, f"PUT {path}/sign-up-form", **form)
        self.call(self.cadre, f"PUT {path}/agreement", text=self.text("agreement"))

        county.wait_until(county.from_now(hours=1))
        query = {"shift_id": shift_id, "volunteer_id": self.member.id}
        sign_up_id = county.db.activities["sign_ups"].find_one(query)["_id"]
        self.call(self.member, f"POST sign-ups/{sign_up_id}/stand-in-offer")
        offer = county.db.activities["sign_ups"].find_one(query)["stand_in_offer"]
        return self.scene(activity, offer_id=offer["offer_id"])

    def open_doors(self) -> Iterator[Office]:
        """A full shift is running at a venue with a kiosk, and its code has been forwarded."""
        county, place_id = self.county, self.office.ids["places"]
        activity = self.publish(county.from_now(minutes=5), places=2, place_id=place_id)
        (shift,) = activity["shifts"]
        county.wait_until(county.from_now(minutes=6))
        arrival = {"action": "in", "volunteer_id": self.member.id}
        self.call(self.cadre, f"POST shifts/{shift['shift_id']}/roll-call", rows=[arrival])
        kiosk = add_kiosk(county, self.cadre, place_id)
        own_code = self.call(self.fellow, f"POST kiosks/codes/{self.fellow.id}")["code"]
        feed = self.call(self.fellow, "GET sign-ups/mine/calendar-link")
        code = self.call(self.cadre, f"GET shifts/{shift['shift_id']}/code")
        joining = {"token": code["url"], "role_id": shift["roles"][0]["role_id"]}
        waiting = self.call(self.latecomer, "POST check-ins/join", **joining)

        scene = self.scene(activity, token=code["url"].rpartition("/")[2])
        scene.inputs |= {
            "POST /api/v1/check-ins": {"json": {"token": code["url"]}},
            "POST /api/v1/check-ins/join": {"json": joining},
            "POST /c/{way}": {"data": {"digits": code["digits"]}},
            "POST /api/v1/kiosks/scans": {
                "json": {"token": kiosk.facts["token"], "code": own_code}
            },
            "GET /my/shifts/calendar.ics": {"query_string": feed["url"].partition("?")[2]},
        }
        yield scene
        yield replace(scene, ids=scene.ids | {"sign_up_id": waiting["sign_up_id"]})

    def write_to_fellow(self) -> None:
        """The office gives her reasons for what it decides, and offers a reward."""
        hours, whose = self.county.db.hours, {"volunteer_id": self.fellow.id}
        for kind in ("honours", "trainings"):
            route = f"POST {kind}/{hours[kind].find_one(whose, sort=[('date', 1)])['_id']}/revoke"
            self.call(self.sun, route, reason=self.text(f"{kind}-revocation"))
        route = f"POST hours/volunteers/{self.fellow.id}/freeze"
        self.call(self.sun, route, reason=self.text("freeze"))
        period = {"from": today(self.county, -20), "to": today(self.county)}
        (certificate,) = self.call(self.fellow, "POST certificates", **period)["items"]
        route = f"POST certificates/{certificate['number']}/revoke"
        self.call(self.county.administrator, route, reason=self.text("certificate-revocation"))
        offer = {
            name: self.short_text(f"offer-{name}") for name in ("title", "description", "place")
        }
        offer |= {"organisation_id": self.hill.id, "minutes": 60, "stock": 3, "keep_days": 30}
        self.call(self.sun, "POST offers", **offer)

    def write_papers(self) -> None:
        """The office plans its year, runs a project, sends a notice and submits a half-year."""
        county, ids = self.county, self.office.ids
        year = int(today(county)[:4])
        self.create(ITEMS, year=year, first_month=1, last_month=12, sessions=6)
        period = {"starts": today(county, -1), "ends": today(county, 120)}
        ids["projects"] = self.create(PROJECTS, budget=f"{self.cadre.name}讲课 3000", **period)
        notice = {"title": self.short_text("notice-title"), "text": self.text("notice")}
        notice |= {"organisation_id": county.organisation("East Town").id, "audience": "children"}
        self.call(county.administrator, "POST office-notices", due=today(county, 9), **notice)
        returns = county.db.registers["returns"].find({"organisation_id": self.hill.id})
        received = returns.sort("$natural", -1)[0]
        ids |= {"returns": received["_id"], "office_notices": received["notice_id"]}

        layout = {name: self.short_text(f"report-{name}") for name in _REPORT_LAYOUT}
        boxes = {name: self.text(f"report-{name}") for name in ("opening", "problems", "closing")}
        half = 1 if today(county)[5:7] <= "06" else 2
        for query in (
            f"organisation_id={self.hill.id}",
            f"organisation_id={self.hill.id}&half={half}",
        ):
            path = f"reports/{year}"
            self.call(self.sun, f"PATCH {path}?{query}", boxes=boxes, annexes=[*ANNEXES], **layout)
            self.call(self.sun, f"POST {path}/sections?{query}", title=self.short_text("section"))
            self.call(self.sun, f"POST {path}/sentences?{query}", text=self.text("paragraph"))
            form = {"photo": (_blank("JPEG"), "photo.jpg"), "caption": self.short_text("caption")}
            assert county.send(self.sun, f"POST {path}/photos?{query}", data=form).ok
        self.call(self.sun, f"POST {path}/send?{query}")
