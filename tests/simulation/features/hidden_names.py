"""A woman whose name is left off, and a child, are named in texts and put in charge.

Hidden stays hidden: no visitor, chat group or volunteer without a power is shown their names or
phones. Both join the cast, so all other features use them.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from tests.integration.activities.duties.office import DUTY
from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Reply, without_ids
from tests.simulation.feature import Feature, NotApplicable, Turn
from tests.simulation.features.attendance import serve
from tests.simulation.features.field_values import today
from tests.simulation.features.founding import link_mother, register
from tests.simulation.features.programme import (
    build_shift,
    find_activities,
    find_shifts,
    pick_manager,
    publish,
    send_edit,
)
from tests.simulation.laws.hidden import find_markers, read_announcements, read_inbox, read_messages
from tests.simulation.violations import Violation
from tests.support.readable_text import readable_text

feature = Feature(needs=["sign_ups", "attendance"])

_RARE_CHARACTERS = "璎珞瑾瑜琬琰璇玑珂玥"
_FIELDS = ("title", "address", "description", "risks", "bring", "contact")
_PUBLIC_ROUTES = ("GET /", "GET /activities", "GET activities")
_OWN_ROUTES = (
    *("GET /my/shifts", "GET /me/teams", "GET sign-ups/mine", "GET notices"),
    *("GET hours/me/statement", "GET volunteers/me/accesses", "GET volunteers/me/data"),
)
_READERS_PER_CHECK = 2
_ACTIVITIES_PER_CHECK = 4


@dataclass
class _Notes:
    """``hidden`` has the labels of the people who have been hidden ever since they registered.

    ``entitled_ids`` are the people who have had a power, with which they may have read a name.
    """

    hidden: list[str] = field(default_factory=list)
    entitled_ids: set[str] = field(default_factory=set)


def _list_hidden(county: County) -> list[Person]:
    return [county.person(label) for label in county.notes(_Notes).hidden]


def _list_readers(county: County) -> list[Person]:
    entitled_ids = county.notes(_Notes).entitled_ids
    return [person for person in county.volunteers if person.id not in entitled_ids]


def _pick_organiser(county: County, turn: Turn) -> Person:
    return turn.pick("organiser", county.staff("organiser", county.organisation("Hill Village").id))


def _pick_text(county: County, turn: Turn) -> tuple[Person, str, str]:
    """Choose a hidden person and a field, and return both with a text that names her."""
    person = turn.pick("person", _list_hidden(county))
    return person, turn.pick("field", _FIELDS), f"请找{person.name}，{person.phone}"


def _build_person(county: County, label: str, surname: str, born: str) -> Person:
    step = county.step_number
    name = surname + "".join(_RARE_CHARACTERS[int(digit)] for digit in f"{step:03}")
    return Person(f"{label} {step}", name, born, "Hill Village", phone=f"1358{born[:4]}{step:03}")


@feature.action(weight=2)
def hide_woman(county: County, turn: Turn) -> None:
    if any(not person.guardian for person in _list_hidden(county)):
        raise NotApplicable
    organiser, hill = _pick_organiser(county, turn), county.organisation("Hill Village")
    woman = _build_person(county, "Hidden woman", "郦", "1984-02-19")
    turn.say(f"{woman} registers, and {organiser} leaves her name off shared lists")
    register(county, woman)
    county.people.append(woman)
    county.bus.settle()
    month = today(county, 31)[:7]
    duty = DUTY | {"organisation_id": hill.id, "weekdays": ["wed"]}
    duty |= {"starts_on": f"{month}-01", "ends_on": f"{month}-14"}
    path = f"schedule/duties/{county.call(organiser, 'POST schedule/duties', **duty)['duty_id']}"
    county.call(organiser, f"POST {path}/people", volunteer_ids=[woman.id])
    route = f"POST {path}/months/{month}/sheet-names"
    county.call(organiser, route, volunteer_id=woman.id, is_named=False)
    county.bus.settle()
    county.notes(_Notes).hidden.append(woman.label)


@feature.action()
def bring_child(county: County, turn: Turn) -> None:
    """A child whom the office knows, because she has served with her mother."""
    if any(person.guardian for person in _list_hidden(county)):
        raise NotApplicable
    organiser, hill = _pick_organiser(county, turn), county.organisation("Hill Village")
    child = _build_person(county, "Hidden child", "邴", "2016-06-01")
    child.guardian = "Fang"
    turn.say(f"{child} registers, and serves with Fang in an activity of {organiser}")
    register(county, child)
    county.people.append(child)
    link_mother(county, child)
    county.bus.settle()
    serve(county, organiser, hill, [county.person("Fang"), child])
    county.bus.settle()
    if county.db.hours["journals"].find_one({"volunteer_id": child.id}):
        county.notes(_Notes).hidden.append(child.label)


@feature.action()
def set_up_group(county: County, turn: Turn) -> None:
    turn.say("East Town sets up a WeCom group")
    route = f"PUT messages/groups/{county.organisation('East Town').id}"
    county.call(county.administrator, route, key="bot", language="zh")


@feature.action(weight=3)
def publish_with_name(county: County, turn: Turn) -> None:
    organiser, hill = _pick_organiser(county, turn), county.organisation("Hill Village")
    person, name, text = _pick_text(county, turn)
    minutes = turn.pick("minutes ahead", (1500, 5))
    turn.say(f"{organiser} publishes activity {county.step_number} with {person} in its {name}")
    shifts = [build_shift(county.from_now(minutes=minutes), hours=4, places=2)]
    publish(county, organiser, hill, shifts=shifts, **{name: text})


@feature.action(weight=2)
def edit_name_in(county: County, turn: Turn) -> None:
    hill = county.organisation("Hill Village")
    activity = turn.pick("activity", find_activities(county, "published", organisation_id=hill.id))
    organiser = _pick_organiser(county, turn)
    person, name, text = _pick_text(county, turn)
    turn.say(f"{organiser} names {person} in the {name} of {activity}")
    send_edit(county, organiser, f"PATCH activities/{activity.id}", **{name: text})


@feature.action(weight=2)
def send_name_in_message(county: County, turn: Turn) -> None:
    hill = county.organisation("Hill Village")
    activity = turn.pick("activity", find_activities(county, "published", organisation_id=hill.id))
    organiser, person = _pick_organiser(county, turn), turn.pick("person", _list_hidden(county))
    turn.say(f"{organiser} names {person} in a message about {activity}")
    text = f"请找{person.name}，{person.phone}"
    county.call(organiser, f"POST activities/{activity.id}/messages", text=text)


@feature.action()
def write_name_in_report(county: County, turn: Turn) -> None:
    coordinator = county.person("Hill coordinator Sun")
    person = turn.pick("person", _list_hidden(county))
    turn.say(f"{coordinator} thanks {person} in the work report, and downloads it")
    url = f"reports/{today(county)[:4]}?organisation_id={county.organisation('Hill Village').id}"
    county.call(coordinator, f"PATCH {url}", boxes={"opening": f"感谢{person.name}{person.phone}"})
    paper = _read(county.send(coordinator, f"GET {url}&format=docx"))
    for violation in _judge(county, "the work report", "The parent office", paper):
        county.report(violation)


@feature.action()
def hide_after_messages(county: County, turn: Turn) -> None:
    """She leaves her name off herself, once messages have it. It may be a word, or be shared."""
    organiser, hill = _pick_organiser(county, turn), county.organisation("Hill Village")
    reader = turn.pick("reader", _list_readers(county))
    woman = _build_person(county, "Woman hidden later", "郗", "1985-03-20")
    if turn.chance("her name may be a word", 0.5):
        woman.name = f"高{woman.name[-1]}"
    has_namesake = turn.chance("a namesake has served", 0.5)
    is_erased = turn.chance("she is erased", 0.3)
    turn.say(f"{organiser} names {woman} to {reader}, and she then leaves her name off")
    register(county, woman)
    county.people.append(woman)
    if has_namesake:
        namesake = _build_person(county, "Namesake of hidden woman", "郗", "1975-04-21")
        namesake.name = woman.name
        register(county, namesake)
        county.people.append(namesake)
        county.bus.settle()
        serve(county, organiser, hill, [namesake])
    county.bus.settle()
    activity = name_in_messages(county, organiser, hill, reader, f"{woman.name}带队")
    county.call(woman, f"PUT volunteers/{woman.id}/name-choice", is_left_off=True)
    county.bus.settle()
    if is_erased:
        erase(county, county.person("Hill coordinator Sun"), woman)
    shown = [(f"the delivered message {kind}", text) for kind, text in read_inbox(county, reader)]
    if not (is_erased and has_namesake):  # an erasure does not rewrite what may mean the other
        page = _read(county.send_with_token("", f"GET activities/{activity['activity_id']}"))
        shown.append(("her organisation's activity", page))
    for place, text in shown:
        for sighting in find_markers(text, [woman]):
            kind = f"{place} shows a name that was left off later"
            county.report(Violation("Hidden stays hidden", kind, f"{reader} sees {sighting}"))


def name_in_messages(
    county: County, organiser: Person, host: Organisation, reader: Person, text: str
) -> dict[str, Any]:
    """Send the reader an automatic message and a typed one with the text. Return the activity."""
    shifts = [build_shift(county.from_now(days=40 + county.step_number), places=2)]
    activity = publish(county, organiser, host, shifts=shifts, title=text)
    county.call(reader, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")
    county.call(organiser, f"POST activities/{activity['activity_id']}/messages", text=text)
    county.bus.settle()
    return activity


def erase(county: County, coordinator: Person, person: Person) -> None:
    number = county.profile(person)["number"]
    county.call(
        coordinator, f"POST volunteers/{person.id}/erasure", number=number, received="in_person"
    )
    county.bus.settle()


@feature.action(weight=2)
def put_in_charge(county: County, turn: Turn) -> None:
    organiser, hill = _pick_organiser(county, turn), county.organisation("Hill Village")
    woman = turn.pick("person", [row for row in _list_hidden(county) if not row.guardian])
    turn.say(f"{organiser} starts activity {county.step_number} with {woman} in charge")
    shifts = [build_shift(county.from_now(minutes=5), hours=4, places=2)]
    fields = {"person_in_charge_id": woman.id, "mode": "organiser_chooses"}
    publish(county, organiser, hill, shifts=shifts, **fields)


@feature.action(weight=2)
def open_forwarded_code(county: County, turn: Turn) -> None:
    soon = county.from_now(hours=1)
    shifts = find_shifts(county, "published")
    running = [row for row in shifts if row["start"] < soon and row["end"] > county.now]
    shift = turn.pick("shift", running)
    organiser = pick_manager(county, turn, shift)
    reader = turn.pick("reader", _list_readers(county))
    turn.say(f"{reader} opens the code of {shift}, which {organiser} has forwarded")
    county.bus.settle()
    token = county.call(organiser, f"GET shifts/{shift.id}/code")["url"].rpartition("/")[2]
    page = county.read_page(reader, f"/c/{token}")
    for violation in _judge(county, "the door's page", reader, page):
        county.report(violation)


@feature.observer
def note_who_is_hidden(county: County) -> None:
    """Stop following a person whom the manual no longer hides, or whose markers have changed."""
    notes = county.notes(_Notes)
    if not notes.hidden:
        return
    activities, volunteers = county.db.activities, county.db.volunteers
    left_off_ids = volunteers["people"].distinct("_id", {"name_choice.is_left_off": True})
    hill_id = county.organisation("Hill Village").id
    for person in _list_hidden(county):
        profile = county.profile(person)
        is_same = (profile["name"], profile["birth_date"]) == (person.name, person.born)
        is_merged = profile.get("merged_into") or profile.get("merged_ids")
        is_local_child = person.guardian and profile["organisation_id"] == hill_id
        is_protected = is_local_child or person.id in left_off_ids
        if is_merged or profile.get("closed") or not (is_same and is_protected):
            notes.hidden.remove(person.label)
        guardian_ids = [link["guardian_id"] for link in profile.get("guardian_links", ())]
        notes.entitled_ids |= {person.id, *guardian_ids}
    with_role = {"grants.0": {"$exists": True}}
    of_entitled = {"merged_ids": {"$in": [*notes.entitled_ids]}}
    notes.entitled_ids |= {
        *volunteers["people"].distinct("_id", {"$or": [with_role, of_entitled]}),
        *volunteers["teams"].distinct("leader_ids"),
        *activities["activities"].distinct("person_in_charge_id"),
    }
    # A team without leaders yields None, which would match everybody without merged profiles.
    notes.entitled_ids = set(filter(None, notes.entitled_ids))


def _judge(county: County, place: str, reader: object, text: str) -> Iterator[Violation]:
    for sighting in find_markers(text, _list_hidden(county)):
        kind = f"{without_ids(place)} shows a hidden name or number"
        yield Violation("Hidden stays hidden", kind, f"{reader} sees {sighting}")


def _read(reply: Reply) -> str:
    content = reply.data if isinstance(reply.data, bytes) else str(reply.data).encode()
    return readable_text(content)


@feature.check
def hidden_stays_hidden(county: County) -> Iterator[Violation]:
    """Read all messages and announcements, and a sample of routes. The access matrix reads all."""
    if not county.notes(_Notes).hidden:
        return
    for text in read_announcements(county):
        yield from _judge(county, "a WeCom announcement", "The group", text)
    readers = _list_readers(county)
    for reader in readers:
        for kind, text in read_messages(county, reader):
            yield from _judge(county, f"the message {kind}", reader, text)

    routes = list(_PUBLIC_ROUTES)
    for activity in find_activities(county)[-_ACTIVITIES_PER_CHECK:]:
        routes += [f"GET /activities/{activity.id}", f"GET activities/{activity.id}"]
    for route in routes:
        yield from _judge(county, route, "A visitor", _read(county.send_with_token("", route)))
    busy_ids = county.db.activities["sign_ups"].distinct("volunteer_id")
    for reader in [row for row in readers if row.id in busy_ids][:_READERS_PER_CHECK]:
        token = county.token(reader)
        for route in _OWN_ROUTES if token else ():
            yield from _judge(county, route, reader, _read(county.send_with_token(token, route)))
