"""Women with a name and numbers that nobody shares leave traces, and are erased.

Forgotten: after a woman's erasure, no collection and no search has her name, nickname, phone or ID
number, except where docs/guide/personal-data.md says so. She joins the cast, so all other features
use her.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import timedelta

from shared.contracts.catalogue import SERVICES
from shared.contracts.envelope import decode_body
from shared.storage import outbox
from tests.simulation.cast import Person
from tests.simulation.feature import Feature
from tests.simulation.features.founding import register
from tests.simulation.features.picking import pick_coordinator
from tests.simulation.features.programme import build_shift, pick_host, publish
from tests.simulation.features.uploads import Upload
from tests.simulation.violations import Violation

feature = Feature(needs=["attendance", "custom_registers"])

_RARE_CHARACTERS = "翡鸾曦鹭蘅芷菡萏芊葭"
_SIGNED = {"hours.certificates", "hours.journals", "hours.currency_journals"}
# These may hold a name that somebody typed into a record without linking it to her profile.
_TYPED_NAMES = {"registers.nominations", "registers.committee_members"}


@dataclass
class Marked:
    """The labels of the marked women."""

    labels: list[str] = field(default_factory=list)
    nicknames: dict[str, list[str]] = field(default_factory=dict)  # that were linked, by label


def _marked_women(county) -> list[Person]:
    return [county.person(label) for label in county.notes(Marked).labels]


def _pick_living(county, turn) -> Person:
    living = [woman for woman in _marked_women(county) if not county.profile(woman).get("closed")]
    return turn.pick("person", living)


@feature.action(weight=2)
def register_marked(county, turn):
    step = county.step_number
    name = "郗" + "".join(_RARE_CHARACTERS[int(digit)] for digit in f"{step:03}")
    woman = Person(f"Marked {step}", name, "1981-09-12", "Hill Village", phone=f"13576{step:03}482")
    turn.say(f"{woman} registers")
    register(county, woman)
    county.people.append(woman)
    county.notes(Marked).labels.append(woman.label)


@feature.action(weight=2)
def publish_her_phone(county, turn):
    woman = _pick_living(county, turn)
    organiser, organisation = pick_host(county, turn)
    place = turn.pick("field", ("address", "title"))
    turn.say(f"{organiser} publishes an activity with the phone of {woman} in its {place}")
    phone = county.profile(woman)["phone"].removeprefix("+86")
    spaced = f"{phone[:3]} {phone[3:7]} {phone[7:]}"
    publish(county, organiser, organisation, **{place: f"义务理发 {spaced} 2楼"})


@feature.action(weight=2)
def misspell_her_name(county, turn):
    """The import's report answers with the name and number that were probably meant."""
    woman = _pick_living(county, turn)
    coordinator = pick_coordinator(county, turn, woman)
    turn.say(f"{coordinator} imports a register's row that misspells the name of {woman}")
    home = county.current_organisation(county.profile(woman)["organisation_id"])
    kind = f"custom-registers/{county.things('register')[0].id}"
    cells = {"名称": f"竹编坊{county.step_number}", "联系人": f"{woman.name}x"}
    county.bus.settle()
    Upload(kind, county.organisation(home["_id"]), [cells]).send(county, coordinator)


def _log_activity(county, coordinator, woman: Person) -> str:
    """Log an activity that she attended, and return its id."""
    home = county.current_organisation(county.profile(woman)["organisation_id"])
    body = {"title": "义务理发", "kind": "助老", "organisation_id": home["_id"], "closed": False}
    body["start"] = county.from_now(hours=-2).isoformat()
    body["end"] = county.from_now(hours=-1).isoformat()
    held = county.call(coordinator, "POST activities/held", **body)
    # An erasure leaves a text alone unless something shows that it is about her.
    lines = [{"shift_id": held["shifts"][0]["shift_id"], "volunteer_id": woman.id}]
    county.call(coordinator, "POST attendances/batches", lines=lines, reason="签到表遗失")
    return held["activity_id"]


@feature.action(weight=2)
def write_about_her(county, turn):
    """Her name gets into a summary and its excerpt, a bulletin's own text and a news item."""
    woman = _pick_living(county, turn)
    coordinator = pick_coordinator(county, turn, woman)
    turn.say(f"{coordinator} logs an activity with {woman}, and names her in the news")
    activity_id = _log_activity(county, coordinator, woman)
    path = f"activities/{activity_id}"
    county.call(coordinator, f"PUT {path}/summary", summary=f"{woman.name}为十位老人理发。")
    county.call(coordinator, f"PUT {path}/co-hosts", co_hosts=["敬老院"])  # publishes the excerpt
    draft = county.call(coordinator, "POST activities/bulletins", activity_ids=[activity_id])
    bulletin = f"activities/bulletins/{draft['bulletin_id']}"
    county.call(coordinator, f"PATCH {bulletin}", headline=f"{woman.name}的剪刀")
    county.call(coordinator, f"PUT {bulletin}/news", photo_id=None)


def _link_in_rota(county, coordinator, home, nickname: str, woman: Person) -> None:
    """Paste a rota with the nickname, say who is meant, and paste one that relies on that."""
    first = (county.now + timedelta(days=40)).date().replace(day=1)
    duty = {"title": "妇女之家值班", "address": "妇女之家", "organisation_id": home["_id"]}
    duty |= {"weekdays": ["wed"], "times": [{"start": "09:00", "end": "11:00"}], "places": 2}
    duty["risks"] = "无特殊风险"
    duty |= {"starts_on": first.isoformat(), "ends_on": first.replace(day=28).isoformat()}
    duty_id = county.call(coordinator, "POST schedule/duties", **duty)["duty_id"]
    route = f"POST schedule/duties/{duty_id}/months/{first:%Y-%m}/rotas"
    text = f"{first.month}月值班表\n每周三：{nickname}"
    [rota] = county.call(coordinator, route, text=text)["items"]
    [key] = [question["key"] for question in rota["questions"] if question["kind"] == "person"]
    county.call(coordinator, f"{route}/answers", rota_id=rota["rota_id"], key=key, value=woman.id)
    county.call(coordinator, route, text=text)


def _link_in_list(county, coordinator, home, nickname: str, woman: Person) -> None:
    shifts = [build_shift(county.from_now(days=3))]
    activity = publish(county, coordinator, county.organisation(home["_id"]), shifts=shifts)
    route = f"POST shifts/{activity['shifts'][0]['shift_id']}/pasted-list"
    choices = [{"row": 0, "volunteer_id": woman.id}]
    county.call(coordinator, route, text=f"1. {nickname}", word="接龙", choices=choices)


@feature.action(weight=2)
def link_her_nickname(county, turn):
    """Staff say whom a nickname means, and then use it in a summary."""
    woman = _pick_living(county, turn)
    coordinator = pick_coordinator(county, turn, woman)
    source = turn.pick("source", ("a rota", "a pasted list"))
    turn.say(f"{coordinator} links a nickname in {source} to {woman}, and uses it in a summary")
    county.bus.settle()
    home = county.current_organisation(county.profile(woman)["organisation_id"])
    nickname = "岚" + "".join(_RARE_CHARACTERS[int(digit)] for digit in f"{county.step_number:03}")
    link = _link_in_rota if source == "a rota" else _link_in_list
    link(county, coordinator, home, nickname, woman)
    if not county.db.activities["remembered_names"].find_one({"name": nickname}):
        return  # the list's line was refused, so nothing was linked
    county.notes(Marked).nicknames.setdefault(woman.label, []).append(nickname)
    path = f"activities/{_log_activity(county, coordinator, woman)}"
    county.call(coordinator, f"PUT {path}/summary", summary=f"{nickname}为十位老人理发。")


@feature.action(weight=2)
def erase_marked(county, turn):
    woman = county.holder(_pick_living(county, turn))
    if turn.chance("by herself", 0.3):
        turn.say(f"{woman} deletes her account")
        county.call(woman, "POST volunteers/me/erasure", password=woman.password)
        return
    coordinator = pick_coordinator(county, turn, woman)
    turn.say(f"{coordinator} deletes the account of {woman} at her request")
    route = f"POST volunteers/{woman.id}/erasure"
    county.call(coordinator, route, number=woman.number, received="in_person")


def _stored_texts(county) -> Iterator[tuple[str, str]]:
    """Yield each collection's name with all its content as text, without spaces."""
    for service in SERVICES:
        database = county.db.of(service)
        for name in database.list_collection_names():
            rows = list(database[name].find())
            if name == outbox.HISTORY:
                rows = [decode_body(row["body"]) for row in rows]
            yield f"{service}.{name}", repr(rows).replace(" ", "")


def _list_markers(county, woman: Person) -> list[tuple[str, str]]:
    """Return the details that an erased woman's request must have removed, with their kind."""
    request = county.db.volunteers["data_requests"].find_one(
        {"kind": "erasure", "record_ids": woman.id, "completed_at": {"$ne": None}}
    )
    if not request:
        return []
    markers = [("ID number", woman.identity["number"])]
    markers += [("nickname", text) for text in county.notes(Marked).nicknames.get(woman.label, ())]
    # A second account has the same details. An edit leaves her earlier ones in others' text.
    accounts = [person for person in county.people if person.woman == woman.woman]
    edits = (f"{woman.id} PATCH volunteers/me", f"PATCH volunteers/{woman.id}")
    if len(accounts) > 1 or any(edit in text for text in county.writes for edit in edits):
        return markers
    if not county.profile(woman).get("role_history"):  # decisions keep the names of staff
        markers.append(("name", woman.name))
    if not request["own_records_only"]:
        markers.append(("phone", woman.phone))
    return markers


@feature.check
def erased_women_are_forgotten(county):
    markers = [
        (woman, kind, text)
        for woman in _marked_women(county)
        for kind, text in _list_markers(county, woman)
    ]
    if not markers:
        return
    for place, content in _stored_texts(county):
        for woman, kind, text in markers:
            is_allowed = place in _SIGNED or (kind == "name" and place in _TYPED_NAMES)
            if text in content and not is_allowed:
                yield Violation("Forgotten", f"{place} keeps an erased {kind}", str(woman))
    for woman, kind, text in markers:
        found = county.call(county.administrator, f"GET search/activities?word={text}")
        if any(activity.id in str(found) for activity in county.things("activity")):
            yield Violation("Forgotten", f"the search finds an erased {kind}", str(woman))
