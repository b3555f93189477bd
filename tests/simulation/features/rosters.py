"""Organisers accept, decline, add, move, invite and message people, and read their rosters."""

from tests.simulation.county import Refused
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import ACTIVE, track
from tests.simulation.features.programme import (
    find_activities,
    find_sign_ups,
    pick_manager,
    pick_volunteer,
    require_done,
    upcoming_shifts,
)
from tests.simulation.features.sign_ups import sign_up
from tests.simulation.violations import Violation

feature = Feature(needs=["sign_ups"])


def _pick_sign_up(county, turn, *statuses):
    row = turn.pick("sign-up", find_sign_ups(county, *statuses, end={"$gt": county.now}))
    return row, pick_manager(county, turn, row)


def _pick_role(county, turn):
    shift = turn.pick("shift", upcoming_shifts(county))
    role = turn.pick("role", shift["roles"], lambda row: row["name"])
    return shift, role["role_id"], pick_manager(county, turn, shift)


def _decide(county, organiser, row, verb, **body):
    """Send a decision, which a responsible organiser must be allowed to make."""
    is_settled = county.bus.is_settled
    try:
        with track(county, f"{verb}s"):
            county.call(organiser, f"POST sign-ups/{row.id}/{verb}", **body)
    except Refused as refusal:
        is_responsible = organiser in county.staff("organiser", row.activity["organisation_id"])
        if is_settled and is_responsible and refusal.reply.problem == "out-of-scope":
            kind = "the responsible organiser may not decide a sign-up"
            county.report(Violation("No orphan", kind, f"{organiser} on {row}."))
        raise


@feature.action(weight=6)
def accept(county, turn):
    row, organiser = _pick_sign_up(county, turn, "applied", "declined")
    turn.say(f"{organiser} accepts {row}")
    _decide(county, organiser, row, "accept")


@feature.action(weight=2)
def decline(county, turn):
    row, organiser = _pick_sign_up(county, turn, *ACTIVE)
    is_final = turn.chance("for good", 0.3)
    turn.say(f"{organiser} declines {row}{' for good' * is_final}")
    _decide(county, organiser, row, "decline", reason="人手已够", again=not is_final)


@feature.action()
def withdraw_on_request(county, turn):
    row, organiser = _pick_sign_up(county, turn, *ACTIVE)
    turn.say(f"{organiser} cancels the sign-up of {row}, at her request")
    with track(county, "gives up"):
        county.call(organiser, f"POST sign-ups/{row.id}/withdraw", reason="本人来电")


@feature.action(weight=2)
def move(county, turn):
    row, organiser = _pick_sign_up(county, turn, "accepted")
    targets = {
        f"{shift} as {role['name']}": {"shift_id": shift.id, "role_id": role["role_id"]}
        for shift in upcoming_shifts(county, _id=row["activity_id"])
        for role in shift["roles"]
        if (shift.id, role["role_id"]) != (row["shift_id"], row["role_id"])
    }
    target, over_places = turn.pick("target", targets), turn.chance("over places", 0.3)
    turn.say(f"{organiser} moves {row} to {target}")
    with track(county, "moves"):
        route = f"POST sign-ups/{row.id}/move"
        county.call(organiser, route, over_places=over_places, **targets[target])


def _add(county, organiser, person, shift_id, **body):
    body |= {"people": [{"volunteer_id": person.id}], "word": "电话确认"}
    with track(county, "admits", [person]):
        require_done(county.call(organiser, f"POST shifts/{shift_id}/entries", **body))


@feature.action(weight=2)
def add_person(county, turn):
    (shift, role_id, organiser), person = _pick_role(county, turn), pick_volunteer(county, turn)
    over_places = turn.chance("over places", 0.3)
    turn.say(f"{organiser} adds {person} to {shift}")
    _add(county, organiser, person, shift.id, role_id=role_id, over_places=over_places)


@feature.action(weight=1.5)
def admit_waiting(county, turn):
    row, organiser = _pick_sign_up(county, turn, "waitlisted", "applied")
    turn.say(f"{organiser} admits {row} with Add people")
    person = county.person(row["volunteer_id"])
    _add(county, organiser, person, row["shift_id"], role_id=row["role_id"], over_places=True)


@feature.action()
def invite(county, turn):
    (shift, role_id, organiser), person = _pick_role(county, turn), pick_volunteer(county, turn)
    turn.say(f"{organiser} invites {person} to {shift}")
    route = f"POST shifts/{shift.id}/invitations"
    county.call(organiser, route, role_id=role_id, volunteer_ids=[person.id])


@feature.action()
def answer_invitation(county, turn):
    shifts = {shift.id: shift for shift in upcoming_shifts(county)}
    rows = county.db.activities["invitations"].find({"shift_id": {"$in": list(shifts)}})
    invited = {
        f"{county.label_of(row['volunteer_id'])} to {shifts[row['shift_id']]}": row for row in rows
    }
    row = invited[turn.pick("invitation", sorted(invited))]
    person, shift = county.person(row["volunteer_id"]), shifts[row["shift_id"]]
    if turn.chance("accepts"):
        sign_up(county, turn, person, shift)
    else:
        turn.say(f"{person} declines her invitation to {shift}")
        county.call(person, f"POST shifts/{shift.id}/invitations/decline")


@feature.action(weight=0.5)
def send_message(county, turn):
    row, organiser = _pick_sign_up(county, turn, "accepted")
    turn.say(f"{organiser} messages everybody in {county.label_of(row['activity_id'])}")
    county.call(organiser, f"POST activities/{row['activity_id']}/messages", text="请带水杯。")


@feature.action()
def read_roster(county, turn):
    activity = turn.pick("activity", find_activities(county, "published", "ended", "closed"))
    reader = turn.pick("reader", county.people)
    turn.say(f"{reader} asks for the roster and emergency contacts of {activity}")
    county.send(reader, f"GET activities/{activity.id}/emergency-contacts")
    county.send(reader, "GET rosters")
    county.call(reader, f"GET rosters/export?activity_id={activity.id}&format=csv")


@feature.action(weight=0.3)
def save_and_delete_view(county, turn):
    organiser = turn.pick("organiser", county.staff("organiser"))
    is_deleted = turn.chance("deletes")
    turn.say(f"{organiser} saves a roster view{' and deletes it' * is_deleted}")
    view = county.call(organiser, "PUT rosters/views", name="待审核", words={"status": "applied"})
    if is_deleted:
        county.call(organiser, f"DELETE rosters/views/{view['view_id']}")
