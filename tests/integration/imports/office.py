"""Generate an office through the API, with every field set and texts that tempt a reader."""

from datetime import timedelta
from random import Random

from services.registers.records.venues.cases.venues import STANDARD
from shared.imports.quoting import quote
from shared.spreadsheets import write_csv
from tests.integration.imports.lists import card
from tests.unit.hours.attendances import attendance, attendance_event

AWKWARD = (
    *(
        "米、面,油;盐",
        "第一行\n第二行",
        "=1+1",
        "'=1+1",
        '="01"',
        "'123",
        "无",
        "同上",
        "合计",
        "/",
    ),
    *(
        "一、助老",
        "🌹👩‍👧",
        "0012",
        "#N/A",
        "⟦甲⟧",
        "甲×2、乙",
        "(空)",
        "A. 甲  乙",
        "本级",
        "备注:姓名",
    ),
)
_LONGEST = "长" * 5000


class Office:
    """Fills an ``Installation``. Each text gets one record of each kind, in all of its fields."""

    def __init__(self, installation, seed):
        self._installation, self._random = installation, Random(seed)

    def generate(self):
        texts = [*AWKWARD, _LONGEST, *("".join(self._random.sample(AWKWARD, 2)) for _ in range(3))]
        self._random.shuffle(texts)
        towns = [
            self._post("organisations", name=name, level="town", code=code)
            for name, code in (("东镇", "310101001"), ("西镇", "310101002"))
        ]
        for town in towns:
            self._post("organisations", name="和平村", level="village", parent_id=town)
        records = []
        for index, text in enumerate(texts):
            parent_id = self._random.choice(towns)
            village = self._post(
                "organisations", name=text[:100], level="village", parent_id=parent_id
            )
            person = self._add_volunteer(2 * index + 2, text, village)
            team = self._post(
                "teams",
                name=text[:100],
                organisation_id=village,
                leader_ids=[person],
                founded_on="2019-03-08",
            )
            self._send("PUT", f"teams/{team}/members/{person}")
            records.append((text, village, person, team))
        self._add_namesakes(towns)
        self._installation.work()
        venues = [self._add_venue(text, village, person) for text, village, person, _ in records]
        self._installation.work()
        for venue, (text, village, person, team) in zip(venues, records, strict=True):
            self._add_recognition(text, village, person)
            self._add_planned_activity(text, village, person, team, venue)
            self._add_past_activity(text, village)
        self._add_earlier_records(records)
        self._installation.work()

    def _send(self, method, path, **body):
        services = {"places": "registers", "activities": "activities"}
        services |= dict.fromkeys(("honours", "trainings"), "hours")
        service = services.get(path.partition("/")[0], "volunteers")
        response = self._installation.call(service, method, path, json=body)
        assert response.status_code < 300, (path, response.json)
        return response.json if response.data else None

    def _post(self, path, **body):
        """Create a record, by default in the county, and return its id."""
        if path == "organisations":
            body.setdefault("parent_id", self._installation.root)
        name = {"activities": "activity_id", "volunteers/enter": "volunteer_id"}
        return self._send("POST", path, **body)[name.get(path, f"{path[:-1]}_id")]

    def _add_volunteer(self, index, text, organisation_id, born="1980-02-01", **details):
        person = self._post(
            "volunteers/enter",
            name=text[:50] if text.isalpha() else "Mary-Jane O Li",
            sex="female",
            birth_date=born,
            identity={"kind": "resident_card", "number": card(index, born.replace("-", ""))},
            residence_code="330106",
            phone=f"138{index:08}",
            organisation_id=organisation_id,
            consent_version="1",
            email=f"v{index}@example.org",
            wants_email=True,
            language="en",
            skills=[text[:40], "手语"],
            service_kinds=[text[:40]],
            **details,
        )
        self._send(
            "PATCH",
            f"volunteers/{person}",
            qualifications=[text[:40], "社工"],
            qualification_expiry=[{"name": text[:40], "until": "2031-06-30"}],
        )
        background = {"political_status": "non_member", "ethnicity": "hui", "education": "master"}
        self._send("PATCH", f"volunteers/{person}/background", **background, workplace=text[:100])
        self._send("PUT", f"volunteers/{person}/note", note=text[:2000])
        self._send("PUT", f"volunteers/{person}/name-choice", is_left_off=True)
        preferences = {"accepts_messages": False, "accepts_invitations": False}
        self._installation.database("volunteers")["people"].update_one(  # only she can set these
            {"_id": person}, {"$set": preferences | {"availability": ["sat_morning"]}}
        )
        return person

    def _add_namesakes(self, towns):
        """Add four 王芳, of them a child, a suspended and a deceased one, and namesake teams."""
        born = f"{self._installation.clock().year - 12}-01-01"
        guardian = {"name": "无", "relation": "mother", "phone": "13900000000", "accompanies": True}
        people = [
            self._add_volunteer(200, "王芳", towns[0], born, guardian=guardian),
            *(self._add_volunteer(index, "王芳", towns[0]) for index in (202, 204, 206)),
        ]
        for town, person in zip(towns, people, strict=False):
            team = self._post("teams", name="助老队", organisation_id=town)
            self._send("PUT", f"teams/{team}/members/{person}")
        self._send("POST", f"volunteers/{people[2]}/suspend", reason="休养")
        self._send("POST", f"volunteers/{people[3]}/death", died_on="2025-12-01")

    def _add_venue(self, text, organisation_id, keeper_id):
        return self._post(
            "places",
            title=text[:100],
            address=text[:200],
            rooms=text[:200],
            hours=text[:100],
            type="children",
            point="29.4501, 119.8902",
            map="gcj02",
            radius=150,
            **{"level": "city", "until": "2031-01-01", **dict.fromkeys(STANDARD, True)},
            organisation_id=organisation_id,
            keeper_id=keeper_id,
            keeper_since="2024-05",
        )

    def _add_recognition(self, text, organisation_id, person):
        """Add an honour from two bodies, and three sessions of one day, two of them identical."""
        common = {"title": text[:100], "date": "2021-05-01"}
        for unit in (text[:100], "市妇联"):
            honour = {"unit": unit, "level": "city", "for_year": 2020}
            self._post("honours", volunteer_id=person, **honour, **common)
        common |= {"volunteer_ids": [person], "unit": text[:100], "content": text[:2000]}
        for minutes in (self._random.randint(1, 60_000), 95, 95):
            self._send(
                "POST", "trainings", organisation_id=organisation_id, minutes=minutes, **common
            )

    def _moment(self, days, minutes=0):
        now = self._installation.clock().replace(minute=0, second=0, microsecond=0)
        return (now + timedelta(days=days, minutes=minutes)).isoformat()

    def _period(self, days):
        """Return a shift of any start and length, so that many run overnight."""
        start, length = self._random.randrange(1440), self._random.randint(1, 1440)
        return {"start": self._moment(days, start), "end": self._moment(days, start + length)}

    def _add_planned_activity(self, text, organisation_id, person, team, venue):
        roles = [
            {"name": text[:50], "places": 100, "minimum": 3, "gives": "training"},
            {"name": "引导", "places": 2},
        ]
        shifts = [self._period(days) | {"roles": roles} for days in (10, 12)]
        activity = self._post(
            "activities",
            title=text[:100],
            kind=text[:50],
            description=text,
            risks=text[:2000],
            insurance=text[:200],
            bring=text[:500],
            address=text[:200],
            contact=text[:50],
            qualifications=[text[:50], "社工"],
            co_hosts=["司法所", "青禾村委会"],
            bodily_risk=True,
            minimum_age=18,
            maximum_age=65,
            withdrawal_minutes=45,
            opens_at=self._moment(1),
            closes_at=self._moment(5),
            team_ids=[team],
            mode="organiser_chooses",
            point={"latitude": 30.123456, "longitude": 120.654321},
            check_in={"location": True, "radius": 300},
            course={"qualification": text[:50], "share": 60, "months": 24},
            organisation_id=organisation_id,
            person_in_charge_id=person,
            place_id=venue,
            shifts=[*shifts, shifts[0]],
        )
        questions = [{"text": text[:100], "options": [text[:50], "否"], "required": True}]
        self._send(
            "PUT",
            f"activities/{activity}/sign-up-form",
            emergency_contact="required",
            questions=[*questions, {"text": "其他"}],
        )
        self._send("PUT", f"activities/{activity}/agreement", text=f"一、{text[:100]}\n二、其他")
        self._send("POST", f"activities/{activity}/joining", allowed=False)

    def _add_past_activity(self, text, organisation_id):
        results = {
            "guests": 20,
            "fen": self._random.randrange(10**6),
            "goods": {text[:30]: 20, "米": 1},
        }
        self._send(
            "POST",
            "activities/held",
            **{"title": text[:100], "kind": text[:50], "summary": text, **self._period(-5)},
            organisation_id=organisation_id,
            results=results,
        )

    def _add_earlier_records(self, records):
        """Add hours, and what only an import can hold: head counts and dates without a day."""
        installation, hours = self._installation, []
        people = installation.contexts["volunteers"].store.people
        for index, (text, _, person, _) in enumerate(records):
            number, root = people.get(person)["number"], installation.root
            hours += [(number, day, "7分钟", quote(text[:100])) for day in ("2018", "2019-03-05")]
            host = {"organisation_id": root, "organisation_path": f"/{root}/"}
            served = attendance(
                name=str(index), volunteer_id=person, activity_title=text[:100], **host
            )
            installation.deliver([attendance_event(served)])
        installation.load(
            "hours", write_csv(("志愿者编号", "服务日期", "服务时长", "活动名称"), hours)
        )
        for kind, table in {
            "volunteers": "姓名,所属组织,出生年月,身份证号,同意\n"
            "孙桂花,东镇/和平村,1970年5月,,是\n",
            "honours": f"志愿者编号,荣誉,日期,授予单位\n{number},标兵,2019年,县妇联\n",
            "trainings": f"志愿者编号,课程,日期,时长,主办单位\n{number},急救,2019年3月,2,县妇联\n",
            "qualifications": f"志愿者编号,证书,有效期\n{number},救生员,2031年6月\n",
            "activities": "活动名称,类别,活动时间,志愿者人数,已结束的活动\n"
            "义诊,健康,2019年3月5日上午,12,归档\n巡河,环保,2019年3月-5月,7,归档\n"
            "清扫,环保,2019年3月5日-7日,5,归档\n夜巡,平安,2019年3月5日 22:00-02:00,3,归档\n",
        }.items():
            installation.load(kind, table)
