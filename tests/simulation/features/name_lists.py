"""An office saves a list of names by every route, under the law "Each line is a person".

The women of a list are outside the cast, and their names are used only once in a history.
"""

import json
from dataclasses import dataclass
from datetime import datetime, timedelta

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused, Reply
from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features.activities import build_shift, publish
from tests.simulation.features.picking import pick_office
from tests.simulation.features.uploads import Upload
from tests.simulation.laws.lines import LISTS, NameList, Saved, Woman, check_saved, phone_of
from tests.support.pages import open_browser

feature = Feature(needs=["activities"])

# No two of these sound alike, and none is in the cast.
_SURNAMES = "蒋韩曹董潘袁蔡杜叶魏苏吕丁卢姚沈"
_GIVEN_NAMES = ("翠萍", "凤仙", "金娣", "荷珠", "素琴", "雪娟")
_MAX_ROUNDS = 3


@dataclass
class UsedNames:
    count: int = 0


@dataclass(frozen=True)
class Office:
    county: County
    cadre: Person
    organisation: Organisation

    def take_name(self) -> str:
        used = self.county.notes(UsedNames)
        given, surname = divmod(used.count, len(_SURNAMES))
        if given >= len(_GIVEN_NAMES):
            raise NotApplicable
        used.count += 1
        return _SURNAMES[surname] + _GIVEN_NAMES[given]

    def call(self, route: str, **body):
        return self.county.call(self.cadre, route, **body)

    def register(self, name: str, has_left: bool = False) -> Woman:
        """Put a woman on file. Her year of birth tells her from any namesake."""
        people = self.county.db.volunteers["people"]
        known_ids = people.distinct("_id", {"name": name})
        row = {"姓名": name, "性别": "女", "出生日期": str(1960 + 10 * len(known_ids))}
        row |= {"手机号": phone_of(name), "本人同意": "是"}
        Upload("volunteers", self.organisation, [row]).send(self.county, self.cadre)
        profile = people.find_one({"name": name, "_id": {"$nin": known_ids}})
        if profile is None:
            raise NotApplicable
        if has_left:
            self.call(f"POST volunteers/{profile['_id']}/leave", reason="搬去外地了")
        self.county.bus.settle()
        return Woman(name, profile["_id"], profile["number"], has_left)

    def publish_shift(self, start: datetime) -> dict:
        shifts = [build_shift(start, 1, places=5)]
        return publish(self.county, self.cadre, self.organisation, shifts=shifts)["shifts"][0]

    def open_sheet(self, url: str):
        app = self.county.system.clients["activities"].application
        browser = open_browser(app, self.county.token(self.cadre), language="en")
        page = browser.get(url, expect_errors=True)
        if "sheet-form" not in page.forms:
            raise NotApplicable
        return page.forms["sheet-form"]

    def list_recorded_ids(self) -> list[str]:
        return self.county.db.activities["attendance_marks"].distinct("volunteer_id")


def _paste(office: Office, names: NameList) -> Saved:
    shift = office.publish_shift(office.county.from_now(days=3))
    route = f"POST shifts/{shift['shift_id']}/pasted-list"
    body = {"text": names.text, "word": "接龙", "adults": True}
    rows = office.call(route, dry_run=True, **body)["rows"]
    answers = {
        row["row"]: names.answer(row["row"])
        for row in rows
        if row["outcome"] == "choose" or names.stranger
    }
    choices = [
        {"row": row, **({who: True} if who in ("new", "skip") else {"volunteer_id": who})}
        for row, who in answers.items()
    ]
    office.call(route, choices=choices, **body)
    query = {"shift_id": shift["shift_id"], "status": "accepted"}
    return Saved(
        len(choices), office.county.db.activities["sign_ups"].distinct("volunteer_id", query)
    )


def _answer_and_save(office: Office, form, names: NameList) -> Saved:
    """Submit a sheet until it is saved. A question is a group of radio buttons without a choice."""
    form["reason"] = "签到表遗失"
    page = form.submit("do", index=0, expect_errors=True)
    questions = 0
    for _ in range(_MAX_ROUNDS):
        form = page.forms["sheet-form"]
        fields = [name for name in form.fields if name and name.startswith("who.")]
        unanswered = [name for name in fields if form[name].value is None]
        # Of two lines about one name, the later is asked about first.
        positions = [at for at, woman in enumerate(names.women) if woman.has_left]
        positions = positions or range(len(names.women))[-len(unanswered) :]
        for name, position in zip(unanswered, positions, strict=False):
            form[name] = names.answer(position)
        questions += len(unanswered)
        page = form.submit(expect_errors=True)
        if page.status_int == 303:
            return Saved(questions, office.list_recorded_ids())
    # Something else is in the way, such as rules that forbid back-entries.
    raise Refused(form.action, Reply(page.status_int, page.text))


def _log_past_activity(office: Office, names: NameList) -> Saved:
    form = office.open_sheet("/organise/held")
    title = f"清扫{office.county.notes(UsedNames).count}号弄"
    values = {"title": title, "kind": "环保", "people": names.text}
    values |= {"day": str(office.county.from_now(days=-2).date()), "start": "09:00", "end": "10:00"}
    for name, value in (values | {"organisation_id": office.organisation.id}).items():
        form[name].force_value(value)
    return _answer_and_save(office, form, names)


def _open_past_shift(office: Office, planned: list[Woman]):
    shift = office.publish_shift(office.county.from_now(minutes=5))
    if planned:
        people = [{"volunteer_id": woman.id} for woman in planned]
        office.call(f"POST shifts/{shift['shift_id']}/entries", people=people, word="电话")
    office.county.wait_until(datetime.fromisoformat(shift["end"]) + timedelta(minutes=1))
    return office.open_sheet(f"/organise/held?shift_id={shift['shift_id']}")


def _back_enter(office: Office, names: NameList) -> Saved:
    form = _open_past_shift(office, [])
    form["people"] = names.text
    return _answer_and_save(office, form, names)


def _name_stand_ins(office: Office, names: NameList) -> Saved:
    form = _open_past_shift(office, [office.register(office.take_name()) for _ in names.lines])
    fields = [name for name in form.fields if name and name.startswith("by.")]
    for name, line in zip(fields, names.lines, strict=True):
        form[name] = line
    return _answer_and_save(office, form, names)


def _import_rota(office: Office, names: NameList) -> Saved:
    first = (office.county.from_now(days=45)).date().replace(day=1)
    duty = office.call(
        "POST schedule/duties",
        title="妇女之家值班",
        address="妇女之家",
        risks="无特殊风险。",
        organisation_id=office.organisation.id,
        weekdays=["wed"],
        times=[{"start": "09:00", "end": "11:30"}],
        places=2,
        starts_on=str(first),
        ends_on=str(first.replace(day=7)),
    )
    path = f"schedule/duties/{duty['duty_id']}/months/{first:%Y-%m}/rotas"
    text = f"{first.month}月值班表\n每周三：{'、'.join(names.lines)}"
    [rota] = office.call(f"POST {path}", text=text)["items"]
    asked = [question for question in rota["questions"] if question["kind"] == "person"]
    for question, woman in zip(asked[::-1], names.women[::-1], strict=False):
        answer = {"rota_id": rota["rota_id"], "key": question["key"], "value": woman.id}
        [rota] = office.call(f"POST {path}/answers", **answer)["items"]
    if names.stranger:
        woman = office.register(names.women[0].name)
        for person in rota["people"]:
            answer = {"rota_id": rota["rota_id"], "key": person["key"], "value": woman.id}
            [rota] = office.call(f"POST {path}/answers", **answer)["items"]
    for question in rota["questions"]:
        answer = {"rota_id": rota["rota_id"], "key": question["key"], "value": "yes"}
        office.call(f"POST {path}/answers", **answer)
    drafted = office.county.db.activities["duty_entries"].find({"duty_id": duty["duty_id"]})
    return Saved(len(asked), [row.get("volunteer_id") for row in drafted if "cell_id" in row])


def _say_another(office: Office, upload: Upload) -> dict[str, str]:
    """Return the answer of the review that makes the first row another woman."""
    path = upload.start(office.county, office.cadre, preview=True)
    [row] = office.call(f"GET {path}/review")["rows"]
    office.call(f"POST {path}/decision", discard=True)
    options = (option for question in row["settled"] for option in question["options"])
    another = (option for option in options if option["en"].startswith("Someone else"))
    return next((option["choices"]["answers"] for option in another), {})


def _import_hours(office: Office, names: NameList) -> Saved:
    """Upload an hour for each line. Nobody approves it."""
    rows = [
        {"姓名": name, "手机号": phone_of(name), "年份": "2019", "时长": "1"}
        for name in names.lines
    ]
    upload = Upload("hours", office.organisation, rows)
    answers = _say_another(office, upload) if names.stranger else {}
    mapping = json.dumps({"answers": answers}).encode()
    job = office.call(f"GET {upload.start(office.county, office.cadre, mapping)}")
    groups = office.county.db.volunteers["earlier_hours"]
    return Saved(len(job["questions"]), groups.distinct("volunteer_id"))


def _import_list(office: Office, names: NameList) -> Saved:
    """Import the lines as rows. A clean row has her own phone, as an office's list would."""
    rows = []
    for line in names.lines:
        name, _, phone = line.partition(" ")
        phone = phone_of(name) if names.is_clean or names.stranger else phone
        rows.append({"姓名": name, "手机号": phone, "本人同意": "是"})
    upload = Upload("volunteers", office.organisation, rows)
    answers = _say_another(office, upload) if names.stranger else {}
    for _ in range(_MAX_ROUNDS):
        mapping = json.dumps({"answers": answers}).encode() if answers else None
        job = office.call(f"GET {upload.start(office.county, office.cadre, mapping)}")
        if job["state"] == "done":
            break
        if not job["questions"]:
            raise Refused("an import", Reply(422, job["problems"]))
        for question in job["questions"]:
            position = int(question["rows"]) - 2  # the first row is the header
            woman = names.women[position]
            is_other = not woman.id and woman not in names.women[:position]
            answers[question["key"]] = "new" if is_other else woman.number or "row 2"
    return Saved(len(answers))


_NAMESAKES = ("two new namesakes", "a known woman and her new namesake")
_PHONE = "a known woman with a new phone"
_MISTAKEN = "a new woman with a known name"
_SHEET_LISTS = [kind for kind in LISTS if kind != _MISTAKEN]
ROUTES = {
    "a pasted list": (_paste, [*LISTS]),
    "a past activity": (_log_past_activity, _SHEET_LISTS),
    "a back-entry": (_back_enter, _SHEET_LISTS),
    "a stand-in": (_name_stand_ins, ["known women", *_NAMESAKES, "namesakes with marks", _PHONE]),
    "a rota": (_import_rota, ["known women", "namesakes with marks", _PHONE, _MISTAKEN]),
    "an import": (_import_list, ["known women", *_NAMESAKES, "one woman twice", _PHONE, _MISTAKEN]),
    "an import of hours": (_import_hours, ["known women", _MISTAKEN]),
}
"""For each route, its function and the kinds of list that it can hold."""


def save_list(office: Office, route: str, kind: str) -> None:
    """Save a list of this kind, and report where it breaks the law. Raises Refused."""
    names = LISTS[kind](office.take_name(), office.take_name(), office.register)
    saved = ROUTES[route][0](office, names)
    for violation in check_saved(office.county, route, names, saved):
        office.county.report(violation)


@feature.action(weight=3)
def save_names(county, turn):
    cadre, organisation = pick_office(county, turn)
    route = turn.pick("route", ROUTES)
    kind = turn.pick("list", ROUTES[route][1])
    if county.current_organisation(organisation.id)["_id"] != organisation.id:
        raise NotApplicable
    turn.say(f"{cadre} saves {route} with {kind} for {organisation}")
    save_list(Office(county, cadre, organisation), route, kind)
