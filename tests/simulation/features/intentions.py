"""What each account last asked for in each shift, and the conditions for getting a place.

Actions wrap their requests in ``track``. The checks compare sign-ups with these intentions.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Literal

from shared.storage.mongo import Document
from shared.time.births import AgeRange, age_of
from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.violations import Violation
from tests.support.moments import START

ACTIVE = ("applied", "accepted", "waitlisted")
Deed = Literal["signs up", "gives up", "admits", "accepts", "declines", "moves"]
State = Literal["wants", "gave up", "removed", "unknown", "nothing"]


@dataclass
class Intention:
    """One account's wish for one shift. ``texts`` are its answers and contact, by topic.

    ``merged_revisions`` are those of this account and its guardian's, if it was merged into another
    when the state changed: after an undo, the product may restore either state.
    """

    person_id: str
    shift_id: str
    activity_id: str
    state: State = "wants"
    texts: dict[str, str] = field(default_factory=dict)
    hidden: dict[str, str] = field(default_factory=dict)  # why an edit did not show a topic's text
    guardian_id: str = ""
    is_admitted: bool = False
    is_moved: bool = False
    merged_revisions: dict[str, int] = field(default_factory=dict)


@dataclass
class Intentions:
    by_person_and_shift: dict[tuple[str, str], Intention] = field(default_factory=dict)


def all_intentions(county: County) -> dict[tuple[str, str], Intention]:
    return county.notes(Intentions).by_person_and_shift


def load_people(county: County) -> dict[str, Document]:
    """Return the activities service's copies of people, which say what it knows of merges."""
    return {row["_id"]: row for row in county.db.activities["people"].find()}


def holder_id(person: Document) -> str:
    return (person.get("merge_chain") or [person["_id"]])[-1]


def intentions_behind(county: County, row: Document, people: Mapping) -> list[Intention]:
    """Return the intentions for a sign-up's shift, of all accounts that its volunteer holds."""
    held = [
        intention
        for (person_id, shift_id), intention in all_intentions(county).items()
        if shift_id == row["shift_id"] and holder_id(people[person_id]) == row["volunteer_id"]
    ]
    for intention in held:
        if any(people[key]["revision"] != old for key, old in intention.merged_revisions.items()):
            intention.state, intention.merged_revisions = "unknown", {}
    return held


def own_intention(county: County, row: Document) -> Intention:
    key = (row["volunteer_id"], row["shift_id"])
    return all_intentions(county).setdefault(key, Intention(*key, row["activity_id"], "nothing"))


@contextmanager
def track(
    county: County,
    deed: Deed,
    people: Sequence[Person] = (),
    texts: Mapping[str, str] | None = None,
) -> Iterator[None]:
    """Note what the enclosed requests mean for the sign-ups that they change.

    ``people`` are those who sign up, the guardian first, or those whom the organiser admits.
    """
    before, is_settled = _load_sign_ups(county), county.bus.is_settled
    yield
    after, copies = _load_sign_ups(county), load_people(county)
    named = {holder_id(copies[person.id]) for person in people if person.id in copies}
    begun = [row for key, row in after.items() if _is_active(row) > _is_active(before.get(key))]
    ended = [row for key, row in before.items() if _is_active(row) > _is_active(after.get(key))]
    granted = [
        row
        for key, row in after.items()
        if row["status"] == "accepted" != before.get(key, {}).get("status")
    ]
    for row in begun:
        if deed == "accepts":
            _set_state(county, row, copies, "wants", only_from=("removed", "unknown"))
        elif deed == "moves":
            _carry_over(county, ended, row, copies)
        else:
            _begin(county, row, people[0].id if deed == "signs up" else row["volunteer_id"], texts)
    for row in ended:
        newcomer_ids = {new["volunteer_id"] for new in begun if new["shift_id"] == row["shift_id"]}
        is_replaced = deed == "admits" and row["volunteer_id"] not in newcomer_ids
        if deed == "gives up":
            _set_state(county, row, copies, "gave up")
        elif is_replaced or not newcomer_ids:
            _set_state(county, row, copies, "removed")
    for row in granted:
        if deed == "admits" and row["volunteer_id"] in named:
            intention = own_intention(county, row)
            intention.state, intention.guardian_id, intention.is_admitted = "wants", "", True
        elif is_settled and deed != "moves":
            _check_grant(county, row, copies)


def _load_sign_ups(county: County) -> dict[str, Document]:
    keys = ["status", "volunteer_id", "shift_id", "activity_id", "start"]
    return {row["_id"]: row for row in county.db.activities["sign_ups"].find({}, keys)}


def _is_active(row: Document | None) -> bool:
    return bool(row) and row["status"] in ACTIVE


def _begin(county: County, row: Document, author_id: str, texts: Mapping | None) -> None:
    intention = Intention(row["volunteer_id"], row["shift_id"], row["activity_id"])
    if author_id != intention.person_id:
        intention.guardian_id = author_id
    elif texts:
        intention.texts = dict(texts)
    all_intentions(county)[intention.person_id, intention.shift_id] = intention


def _set_state(county, row, people, state: State, only_from: Sequence[State] = ()) -> None:
    if state == "gave up":
        own_intention(county, row)
    for intention in intentions_behind(county, row, people):
        if intention.state in (only_from or ("wants", "unknown", "nothing")):
            intention.state = state
            intention.merged_revisions = {
                key: people[key]["revision"]
                for key in (intention.person_id, intention.guardian_id)
                if key and holder_id(people[key]) != key
            }


def give_up_cancelled(county: County, rows: Sequence[Document]) -> None:
    """Note that leaving a series or course includes these sign-ups, if they have already ended."""
    people = load_people(county)
    for row in rows:
        if row["status"] in ("cancelled", "withdrawn"):
            _set_state(county, row, people, "gave up")


def _carry_over(county, old_rows: Sequence[Document], new: Document, people: Mapping) -> None:
    for old in (row for row in old_rows if row["volunteer_id"] == new["volunteer_id"]):
        for intention in intentions_behind(county, old, people):
            texts = dict(intention.texts)
            moved = replace(intention, shift_id=new["shift_id"], texts=texts, is_moved=True)
            all_intentions(county)[moved.person_id, moved.shift_id] = moved


def _check_grant(county: County, row: Document, people: Mapping) -> None:
    activity = county.db.activities["activities"].find_one({"_id": row["activity_id"]})
    for condition in unmet_conditions(county, row, activity, people):
        detail = f"{county.label_of(row['volunteer_id'])} in {county.label_of(row['shift_id'])}."
        county.report(Violation("Still true", f"a place is granted despite {condition}", detail))


def age_at(person: Document, row: Document) -> AgeRange:
    """Return the person's age on the day of the sign-up's shift."""
    day = row["start"].astimezone(START.tzinfo).date()
    return age_of(person, day)


def unmet_conditions(county: County, row: Document, activity: Document, people: Mapping):
    """Return the conditions that the sign-up's volunteer clearly fails, as rosters flag them."""
    person, teams = people[row["volunteer_id"]], set(activity["team_ids"])
    age, day = age_at(person, row), row["start"].astimezone(START.tzinfo).date().isoformat()
    expired = {
        item["name"] for item in person.get("qualification_expiry", ()) if item["until"] < day
    }
    earned = {item["qualification"] for item in person.get("earned", ()) if not item.get("void")}
    held = set(person["qualifications"]) - expired | earned
    is_admitted = any(
        intention.is_admitted and intention.activity_id == activity["_id"]
        for intention in all_intentions(county).values()
    )
    failures = {
        "too_young": age.is_under(activity["minimum_age"] or 0),
        "age_unknown": not age.label and not age.youngest,
        "too_old": age.youngest > (activity["maximum_age"] or age.youngest),
        "qualification_missing": not held >= set(activity["qualifications"]),
        "not_in_team": teams and not is_admitted and teams.isdisjoint(person["team_ids"]),
    }
    return [name for name, is_failed in failures.items() if is_failed]
