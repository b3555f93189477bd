"""Decide which members may see and visit a family that is paired with their whole team.

Leaders and coordinators elsewhere can add anybody to a team, so membership alone opens nothing.
Saving the pairing approves the members of that moment, and its coordinators decide on later ones.

A pairing lists the decided members under CONFIRMED and DECLINED, and a member in neither list is
waiting. If it names ``visitors``, only those may visit and the lists are not used.
"""

from collections.abc import Sequence
from functools import partial
from typing import Literal, TypedDict

from services.registers.casework.families.cases.policy import VOLUNTEER
from services.registers.casework.families.cases.visitors import NotInTeam
from services.registers.casework.families.store import CONFIRMED, DECLINED
from services.registers.context import Context
from shared.cases import CaseChange, Record, Transition

MemberStatus = Literal["waiting", "confirmed", "declined"]


class TeamMember(TypedDict):
    volunteer_id: str
    number: str
    name: str
    status: MemberStatus


def is_whole_team(pairing: Record) -> bool:
    """Return whether a pairing is between a family and a team, and names no visitors."""
    return bool(pairing.get("family_id") and pairing.get("team_id") and not pairing.get("visitors"))


def has_member_decisions(pairing: Record) -> bool:
    """Return whether confirming a member can open the family. Children's visitors are named."""
    return is_whole_team(pairing) and pairing["status"] == "open" and not pairing["has_children"]


def list_members(pairings: Sequence[Record], context: Context) -> dict[str, list[TeamMember]]:
    """Return the active members of each pairing's team, by pairing id, in two queries."""
    pairings = [*filter(has_member_decisions, pairings)]
    replicas = context.store.replicas
    teams = replicas.teams(pairing["team_id"] for pairing in pairings)
    people = replicas.team_members([key for key in teams if teams[key]["status"] == "active"])
    return {
        pairing["_id"]: [
            TeamMember(
                volunteer_id=person["_id"],
                number=person["number"],
                name=person["name"],
                status=_get_status(pairing, person["_id"]),
            )
            for person in people
            if pairing["team_id"] in person["team_ids"] and person["status"] == "active"
        ]
        for pairing in pairings
    }


def _get_status(pairing: Record, volunteer_id: str) -> MemberStatus:
    if volunteer_id in pairing.get(CONFIRMED, ()):
        return "confirmed"
    return "declined" if volunteer_id in pairing.get(DECLINED, ()) else "waiting"


def list_member_ids(pairing: Record, context: Context) -> list[str]:
    return [row["_id"] for row in context.store.replicas.team_members([pairing["team_id"]])]


def approve_present_members(change: CaseChange) -> None:
    """Confirm the team's members only when a pairing begins to cover all of them.

    Naming visitors clears both lists. Any other edit leaves them, so it approves no newcomer.
    """
    record = change.record
    if is_whole_team(record) != is_whole_team(change.before):
        member_ids = list_member_ids(record, change.context) if is_whole_team(record) else []
        record |= {CONFIRMED: member_ids, DECLINED: []}


def remove_decision(volunteer_id: str, change: CaseChange) -> None:
    for name in (CONFIRMED, DECLINED):
        change.record[name] = [key for key in change.record.get(name, ()) if key != volunteer_id]


def _decide(list_name: str, change: CaseChange) -> None:
    volunteer_id = change.values["volunteer_id"]
    if volunteer_id not in list_member_ids(change.record, change.context):
        raise NotInTeam(field="volunteer_id")
    remove_decision(volunteer_id, change)
    change.record[list_name].append(volunteer_id)


# Each names its member, so that nobody who joins after the page was opened is confirmed unseen.
CONFIRM_MEMBER = Transition(
    "confirm_member",
    "确认队员",
    "Confirm member",
    when=has_member_decisions,
    inputs=(VOLUNTEER,),
    on_apply=partial(_decide, CONFIRMED),
    saved_message=(
        "已确认。该队员可在“我的结对”中看到这个家庭。",
        "Confirmed. This member now finds the family under My pairings.",
    ),
)
DECLINE_MEMBER = Transition(
    "decline_member",
    "不安排该队员走访",
    "Decline member",
    when=has_member_decisions,
    inputs=(VOLUNTEER,),
    on_apply=partial(_decide, DECLINED),
    saved_message=(
        "已设为不安排走访。该队员看不到这个家庭，以后仍可确认。",
        "Declined. This member cannot see the family. You can still confirm them later.",
    ),
)
