"""Organisers write service agreements, which volunteers or guardians accept online or on paper.

Still true: an acceptance counts only while its signer could give it. Everyone notified: whoever has
to sign has been asked. As intended: one acceptance covers her dates with that text.
"""

from dataclasses import replace

from shared.time.births import age_of
from shared.time.dates import ADULT_AGE
from tests.simulation.cast import TEENAGER
from tests.simulation.feature import Feature
from tests.simulation.features.founding import link_mother, register
from tests.simulation.features.intentions import ACTIVE, holder_id, load_people
from tests.simulation.features.profiles import correct_age
from tests.simulation.features.programme import (
    find_activities,
    find_sign_ups,
    pick_manager,
    pick_volunteer,
    series_of,
    upcoming_shifts,
)
from tests.simulation.features.sign_ups import pick_own_sign_up, sign_up
from tests.simulation.violations import Violation
from tests.support.moments import START

feature = Feature(needs=["sign_ups", "series"])

_WITH_AGREEMENT = {"agreements": {"$exists": True}}


@feature.setup
def register_teenager(county):
    county.people.append(teenager := replace(TEENAGER))
    register(county, teenager)
    link_mother(county, teenager)
    county.expire_tokens()


def _text_of(activity) -> str:
    return (activity.get("agreements") or [""])[-1]


def _is_minor(person, at) -> bool:
    return age_of(person, at.astimezone(START.tzinfo).date()).may_be_under(ADULT_AGE)


def _signers_for(county, person, people) -> list[str]:
    """Return the ids of those who can accept for a person now."""
    if not _is_minor(person, county.now):
        return [person["_id"]]
    guardians = (people[holder_id(people[key])] for key in person.get("guardian_ids", ()))
    return [row["_id"] for row in guardians if not _is_minor(row, county.now)]


def _pick_bound_sign_up(county, turn):
    ids = [row.id for row in find_activities(county, "published", **_WITH_AGREEMENT)]
    return pick_own_sign_up(county, turn, activity_id={"$in": ids})


def _pending_ids(county, activity_id: str) -> set[str]:
    route = f"GET activities/{activity_id}/agreement/acceptances"
    lines = county.call(county.administrator, route)["items"]
    return {line["volunteer_id"] for line in lines if line["is_pending"]}


@feature.action()
def write_agreement(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", "draft"))
    organiser, name = (
        pick_manager(county, turn, activity),
        turn.pick("text", ("short", "long", "no")),
    )
    turn.say(f"{organiser} gives {activity} {name} terms of service")
    text = "" if name == "no" else f"The {name} agreement."
    county.call(organiser, f"PUT activities/{activity.id}/agreement", text=text)


@feature.action(weight=2)
def sign_up_under_agreement(county, turn):
    shift = turn.pick("shift", upcoming_shifts(county, **_WITH_AGREEMENT))
    is_teenager = turn.chance("teenager", 0.3)
    person = county.person(TEENAGER.label) if is_teenager else pick_volunteer(county, turn)
    sign_up(county, turn, person, shift, is_series="series" in shift.activity)


@feature.action()
def accept_agreement(county, turn):
    row, person, shift = _pick_bound_sign_up(county, turn)
    on_paper, people = turn.chance("paper", 0.3), load_people(county)
    signers = map(county.person, [*_signers_for(county, people[person.id], people), person.id])
    caller = pick_manager(county, turn, row) if on_paper else turn.pick("signer", signers)
    turn.say(f"{caller} accepts the agreement of {shift} for {person}{' on paper' * on_paper}")
    is_settled = county.bus.is_settled
    county.call(
        caller,
        f"POST activities/{row['activity_id']}/agreement/{'papers' if on_paper else 'acceptances'}",
        agreement_version=len(row.activity["agreements"]),
        volunteer_ids=[person.id],
    )
    for week in series_of(county, row.activity) if is_settled and not on_paper else ():
        is_covered = week["starts_at"] > county.now and _text_of(week.row) == _text_of(row.activity)
        if is_covered and person.id in _pending_ids(county, week.id):
            kind = "an accepted text is still pending for a date"
            county.report(Violation("As intended", kind, f"{person} in {week}."))


@feature.action(weight=0.3)
def correct_age_of_participant(county, turn):
    correct_age(county, turn, _pick_bound_sign_up(county, turn)[1])


@feature.check
def accepted_texts_never_change(county):
    for row in county.db.activities["agreement_acceptances"].find():
        activity = county.db.activities["activities"].find_one({"_id": row["activity_id"]})
        if activity["agreements"][row["version"] - 1] != row["text"]:
            detail = f"{county.label_of(row['volunteer_id'])}, version {row['version']}."
            yield Violation("Still true", "an accepted agreement has changed", detail)


@feature.check
def everybody_has_signed_or_been_asked(county):
    for activity in find_activities(county, "published", **_WITH_AGREEMENT):
        rows = find_sign_ups(county, *ACTIVE, activity_id=activity.id, end={"$gt": county.now})
        if not (rows and _text_of(activity.row)):
            continue
        people, pending = load_people(county), _pending_ids(county, activity.id)
        weeks = {week.id: week.row for week in series_of(county, activity.row)}
        for row in rows:
            if row["volunteer_id"] in pending:
                yield from _signers_are_asked(county, row, weeks, people)
            elif not _has_acceptance(county, row, weeks, people):
                kind = "an acceptance counts that its signer could not give"
                yield Violation("Still true", kind, f"{row}.")


def _has_acceptance(county, row, weeks, people) -> bool:
    person = people[row["volunteer_id"]]

    def counts(acceptance) -> bool:
        if guardian_id := acceptance["guardian_id"]:
            return holder_id(people[guardian_id]) in _signers_for(county, person, people)
        return acceptance["method"] == "paper" or not _is_minor(person, acceptance["at"])

    query = {"activity_id": {"$in": [*weeks]}, "text": _text_of(row.activity)}
    query["volunteer_id"] = {"$in": [person["_id"], *person.get("merged_ids", ())]}
    return any(map(counts, county.db.activities["agreement_acceptances"].find(query)))


def _signers_are_asked(county, row, weeks, people):
    requests = [
        event["id"]
        for event in county.bus.published
        if event["type"] == "activities.agreement_revised"
        and (week := weeks.get(event["data"]["activity_id"]))
        and week["agreements"][event["data"]["agreement_version"] - 1] == _text_of(row.activity)
    ]
    messages = county.db.notifications["messages"]
    asked = messages.distinct("volunteer_id", {"event_id": {"$in": requests}})
    person = people[row["volunteer_id"]]
    # A merge does not move a guardian link, so the kept profile cannot accept until it is linked.
    linked_ids = {person["_id"], *person.get("guardian_ids", ())}
    for key in _signers_for(county, person, people):
        if key in linked_ids and key not in asked and people[key]["status"] == "active":
            who = "a volunteer" if key == row["volunteer_id"] else "a guardian"
            kind = f"{who} has to accept an agreement, and is not asked"
            yield Violation("Everyone notified", kind, f"{county.label_of(key)}, for {row}.")
