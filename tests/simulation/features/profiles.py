"""A volunteer's life, from registration to erasure or death. Some of it happens to staff too."""

from dataclasses import replace

from tests.simulation.cast import Person
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.founding import register
from tests.simulation.features.picking import (
    organisations_where,
    people_where,
    pick_coordinator,
    pick_subject,
)

feature = Feature(is_change=True)

_NEW_NAMES = ("钱小红", "李桂英", "王芳")
_BIRTH_DATES = {"an adult": "1985-04-12", "a teenager": "2011-06-20", "a child": "2018-02-14"}
_GUARDIAN = {"name": "李淑华", "relation": "mother", "phone": "13700000000", "accompanies": True}
_DETAILS = {
    "language": {"language": "en"},
    "skills": {"skills": ["理发"]},
    "availability": {"availability": ["sat_morning", "sun_morning"]},
    "messages": {"accepts_messages": False},
    "invitations": {"accepts_invitations": False},
    "email": {"email": "volunteer@example.org", "wants_email": True},
}


def new_phone(county) -> str:
    return f"138{county.step_number:08}"


def _join(county, person: Person) -> None:
    register(county, person)
    county.people.append(person)


@feature.action()
def register_newcomer(county, turn):
    name = turn.pick("name", _NEW_NAMES)
    home = turn.pick("organisation", organisations_where(county, {"level": "village"}))
    label = f"Newcomer {county.step_number}"
    turn.say(f"{label} registers in {home}")
    _join(county, Person(label, name, "1983-05-17", home.label, phone=new_phone(county)))


@feature.action()
def register_again(county, turn):
    """Open a second account: with the same document after an erasure, or else with a passport."""
    erased = people_where(county, {"closed": "erased"})
    is_returning = bool(erased) and turn.chance("after erasure", 0.7)
    first = turn.pick("person", erased if is_returning else county.volunteers)
    home = county.current_organisation(county.profile(first)["organisation_id"])
    label = f"{first.woman}'s account {county.step_number}"
    passport = {"kind": "passport", "number": f"G{county.step_number:08}"}
    second = replace(first, label=label, role="", same_as=first.woman)
    second.organisation = county.label_of(home["_id"])
    second.document = first.identity if is_returning else passport
    second.phone = first.phone or new_phone(county)
    turn.say(f"{first} registers again, as {label}")
    _join(county, second)


@feature.action(weight=4)
def move(county, turn):
    person = pick_subject(county, turn)
    elsewhere = {"_id": {"$ne": county.profile(person)["organisation_id"]}, "status": "active"}
    home = turn.pick("organisation", organisations_where(county, elsewhere)[::-1])
    turn.say(f"{person} moves to {home}")
    county.call(person, "PATCH volunteers/me", organisation_id=home.id)


@feature.action(weight=4)
def change_own_details(county, turn):
    person, detail = pick_subject(county, turn), turn.pick("detail", [*_DETAILS, "phone"])
    body = _DETAILS.get(detail) or {"phone": new_phone(county)}
    turn.say(f"{person} changes her profile: {detail}")
    county.call(person, "PATCH volunteers/me", password=person.password, **body)


@feature.action(weight=1.5)
def attest_qualification(county, turn):
    person, days = pick_subject(county, turn), turn.pick("days", (365, 5, 0))
    coordinator = pick_coordinator(county, turn, person)
    expiry = [{"name": "急救", "until": today(county, days)}] if days else []
    held = f"a qualification for {days} days" if days else "no qualification"
    turn.say(f"{coordinator} attests that {person} holds {held}")
    body = {"qualifications": [row["name"] for row in expiry], "qualification_expiry": expiry}
    county.call(coordinator, f"PATCH volunteers/{person.id}", **body)


@feature.action()
def correct_name(county, turn):
    person, name = pick_subject(county, turn), turn.pick("name", _NEW_NAMES)
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} corrects the name of {person} to {name}")
    county.call(coordinator, f"PATCH volunteers/{person.id}", name=name)


@feature.action(weight=1.5)
def correct_birth_date(county, turn):
    correct_age(county, turn, pick_subject(county, turn))


def correct_age(county, turn, person: Person) -> None:
    age = turn.pick("age", _BIRTH_DATES)
    coordinator = pick_coordinator(county, turn, person)
    identity = replace(person, born=_BIRTH_DATES[age], document=None).identity
    body = {"birth_date": _BIRTH_DATES[age], "identity": identity}
    if age != "an adult" and not county.profile(person).get("guardian"):
        body["guardian"] = _GUARDIAN
    turn.say(f"{coordinator} corrects the birth date of {person}, who is {age}")
    county.call(coordinator, f"PATCH volunteers/{person.id}", **body)
    person.document = identity


@feature.action(weight=2)
def suspend(county, turn):
    person = pick_subject(county, turn)
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} suspends {person}")
    county.call(coordinator, f"POST volunteers/{person.id}/suspend", reason="多次无故缺席")


@feature.action(weight=2)
def leave(county, turn):
    person = pick_subject(county, turn)
    is_recorded = turn.chance("by a coordinator")
    actor = pick_coordinator(county, turn, person) if is_recorded else person
    turn.say(f"{actor} records that {person} has left" if is_recorded else f"{person} leaves")
    county.call(actor, f"POST volunteers/{person.id}/leave", reason="搬到外地")


@feature.action(weight=6)
def reinstate(county, turn):
    query = {"status": {"$ne": "active"}, "closed": None, "merged_into": None}
    person = turn.pick("person", people_where(county, query))
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} reinstates {person}")
    county.call(coordinator, f"POST volunteers/{person.id}/return", reason="本人申请恢复")


@feature.action()
def erase(county, turn):
    person = pick_subject(county, turn)
    if turn.chance("by a coordinator"):
        coordinator = pick_coordinator(county, turn, person)
        turn.say(f"{coordinator} deletes the account of {person} at her request")
        route = f"POST volunteers/{person.id}/erasure"
        county.call(coordinator, route, number=person.number, received="in_person")
    else:
        turn.say(f"{person} deletes her account")
        county.call(person, "POST volunteers/me/erasure", password=person.password)


@feature.action(weight=1.5)
def record_death(county, turn):
    person = pick_subject(county, turn)
    coordinator = pick_coordinator(county, turn, person)
    body = {"died_on": today(county, -2)} if turn.chance("dated") else {}
    turn.say(f"{coordinator} records the death of {person}")
    county.call(coordinator, f"POST volunteers/{person.id}/death", **body)


@feature.action(weight=3)
def undo_death(county, turn):
    person = turn.pick("person", people_where(county, {"closed": "deceased"}))
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} undoes the record of the death of {person}")
    county.call(coordinator, f"DELETE volunteers/{person.id}/death")


@feature.action(weight=1.5)
def link_guardian(county, turn):
    child = turn.pick("child", people_where(county, {"guardian": {"$ne": None}, "closed": None}))
    guardian = turn.pick("guardian", [row for row in county.volunteers if row is not child])
    coordinator = pick_coordinator(county, turn, child, guardian)
    turn.say(f"{coordinator} confirms {guardian} as a guardian of {child}")
    county.call(coordinator, f"POST volunteers/{child.id}/guardians", guardian_id=guardian.id)
    county.expire_tokens()


@feature.action()
def unlink_guardian(county, turn):
    child = turn.pick("child", people_where(county, {"guardian_links.0": {"$exists": True}}))
    links = county.profile(child)["guardian_links"]
    guardian = turn.pick("guardian", [county.person(link["guardian_id"]) for link in links])
    coordinator = pick_coordinator(county, turn, child)
    turn.say(f"{coordinator} removes {guardian} as a guardian of {child}")
    county.call(coordinator, f"DELETE volunteers/{child.id}/guardians/{guardian.id}")
