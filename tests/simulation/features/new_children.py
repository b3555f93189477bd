"""Volunteers bring children by name and age, and coordinators check the links.

Private: a guardian's own word links only the profile that she created, which is never merged.
"""

from tests.simulation.cast import Person
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.picking import people_where, pick_coordinator
from tests.simulation.features.programme import pick_volunteer, upcoming_shifts
from tests.simulation.features.responses import Form
from tests.simulation.violations import Violation

feature = Feature(needs=["sign_ups"])

_UNCHECKED = {"guardian_links.is_own_word": True}


@feature.action(weight=3)
def bring_child(county, turn):
    """Name a child, sometimes with the name of one who has a profile."""
    person, shift = pick_volunteer(county, turn), turn.pick("shift", upcoming_shifts(county))
    name = turn.pick("name", ["王小禾", county.person("Fang's child").name])
    age = turn.pick("age", [4, 8, 12])
    label = f"Child {county.step_number}"
    form = Form(county, person, shift.activity, new_child=label)
    texts = {topic: form.write(topic) for topic in form.topics}
    body = form.as_body(texts) | {"new_children": [{"name": name, "age": age}]}
    if (versions := shift.activity.get("agreements")) and versions[-1]:
        body["agreement_version"] = len(versions)
    turn.say(f"{person} signs up for {shift} and brings {name}, aged {age}")
    with track(county, "signs up", [person], texts):
        role_id = shift["roles"][0]["role_id"]
        county.call(person, f"POST shifts/{shift.id}/sign-ups", role_id=role_id, **body)
        known = [row.id for row in county.people]
        query = {"stated_age": {"$exists": True}, "_id": {"$nin": known}}
        created = county.db.activities["people"].find_one(query)
        if created:
            home = county.label_of(created["organisation_id"])
            born = f"{county.now.year - age}-01-01"  # which the product is not given
            child = Person(label, name, born, home, guardian=person.label, id=created["_id"])
            county.people.append(child)
    county.bus.settle()
    if created:
        child.number = county.profile(child)["number"]
    county.expire_tokens()


@feature.action()
def check_guardian(county, turn):
    child = turn.pick("child", people_where(county, _UNCHECKED))
    guardian = county.person(child.guardian)
    coordinator = pick_coordinator(county, turn, child, guardian)
    turn.say(f"{coordinator} confirms that {guardian} is the guardian of {child}")
    county.call(coordinator, f"POST volunteers/{child.id}/guardians", guardian_id=guardian.id)


@feature.check
def own_word_opens_no_other_profile(county):
    for row in county.db.volunteers["people"].find(_UNCHECKED):
        links = (link for link in row["guardian_links"] if link.get("is_own_word"))
        is_foreign = any(link["guardian_id"] != row["created_by"] for link in links)
        if is_foreign or row.get("merged_into") or row.get("merged_ids"):
            kind = "an unchecked guardian is linked to a profile that she did not create"
            yield Violation("Private", kind, f"{county.label_of(row['_id'])}.")
