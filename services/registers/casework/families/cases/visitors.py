"""Decide whether a volunteer may visit under a pairing. Nothing is cached between requests.

She must be active and not paused. To visit children she must also be named in the pairing, be an
adult, and have a guardian's consent and a current criminal record check.

A pairing with a whole team lists under CONFIRMED and DECLINED the members whom a coordinator has
approved or refused. A named visitor under SUSPENDED awaits a confirmation; see suspensions.py.
"""

from functools import cached_property

from services.registers.casework.families.cases.pauses import is_paused
from services.registers.casework.families.cases.screenings import is_screened
from services.registers.casework.families.domain import ADULT_AGE
from services.registers.casework.families.store import (
    CONFIRMED,
    DECLINED,
    REGRANTS,
    SUSPENDED,
    WHOLE_TEAM,
    Regrant,
)
from services.registers.context import Context
from shared.cases import Record
from shared.cases.context import Filter
from shared.refusal import Conflict
from shared.time.births import age_range


class VisitorUnavailable(Conflict):
    zh = "该志愿者目前不能走访。"
    en = "This volunteer cannot make visits at present."


class NotInTeam(Conflict):
    zh = "该志愿者不是所选服务队的队员。"
    en = "This volunteer is not a member of the team."


class VisitorsNotNamed(Conflict):
    zh = "这户家庭有儿童，请在结对的“走访队员”中逐一填写上门的队员。"
    en = "The pairing must name each team member who visits children."


class GuardianConsentMissing(Conflict):
    zh = "走访儿童须先征得监护人同意。"
    en = "A guardian must consent before children are visited."


class VisitorNotAdult(Conflict):
    zh = "走访儿童的志愿者须年满18周岁。资料中出生日期不全的，请先补填。"
    en = "Volunteers who visit children must be 18 or older. Complete a missing date of birth."


class ScreeningMissing(Conflict):
    zh = "走访儿童须有一年内的违法犯罪记录查询，请妇联干部先登记查询记录。"
    en = "Visiting children needs a record check from the last year. A coordinator can add one."


class PairingNotConfirmed(Conflict):
    zh = "该志愿者的档案已合并，须由妇联干部重新确认结对。"
    en = "This volunteer's profile was merged. A coordinator must confirm the pairing again."


class PairingSuspended(Conflict):
    zh = "该志愿者已卸任工作角色，结对暂停，须由妇联干部确认她是否继续走访。"
    en = "This volunteer has left a staff role. A coordinator must confirm that she still visits."


class MemberNotConfirmed(Conflict):
    zh = (
        "您是在该服务队与家庭结对后加入，或此后卸任了工作角色的。经该家庭所在地的妇联干部确认后，"
        "才能查看档案和走访；已提醒妇联干部。"
    )
    en = (
        "You joined this team, or left a staff role, after it was paired with a family. You can "
        "see and visit the family once its coordinator confirms you. The coordinator has been "
        "asked."
    )


def named_visitors(pairing: Record) -> dict[str, str]:
    """Return the ids of the people whom a pairing names, by input name."""
    if pairing.get("volunteer_id"):
        return {"volunteer_id": pairing["volunteer_id"]}
    rows = enumerate(pairing.get("visitors") or ())
    return {f"visitors.{index}.volunteer_id": row["volunteer_id"] for index, row in rows}


class Visitor:
    """A volunteer, together with the records that were merged into theirs.

    The pairing of such a record is theirs only once a coordinator has confirmed it for them.
    """

    def __init__(self, volunteer_id: str, context: Context) -> None:
        person = context.store.replicas.person(volunteer_id) or {"_id": volunteer_id}
        if person.get("merge_chain"):
            person = context.store.replicas.person(person["merge_chain"][-1]) or person
        self._context = context
        self.person = person
        self.ids: list[str] = [person["_id"], *(person.get("merged_ids") or ())]
        """The id of the remaining profile, followed by those that were merged into it."""

    def pairing_filters(self) -> list[Filter]:
        """Return the filters for the volunteer's current pairings; none during a pause."""
        return [{**own, SUSPENDED: {"$ne": self.ids[0]}} for own in self._own_filters()]

    def suspended_filters(self) -> list[Filter]:
        """Return the filters for the pairings that await a confirmation since she left a role."""
        return [{**own, SUSPENDED: self.ids[0]} for own in self._own_filters()]

    def _own_filters(self) -> list[Filter]:
        if not self._is_available:
            return []
        filters: list[Filter] = [{**own, "status": "open"} for own in self._named("volunteer_id")]
        if self._team_ids:
            team = {"team_id": {"$in": self._team_ids}, "status": "open"}
            # A team's pairing is hers if it is with a village and names no visitors, if she is a
            # confirmed member, or if it names her.
            filters.append({**team, "family_id": None, "visitors.0": {"$exists": False}})
            filters.append({**team, CONFIRMED: self.ids[0]})
            filters += [{**team, **own} for own in self._named("visitors.volunteer_id")]
        return filters

    def waiting_filter(self) -> Filter:
        """Return the filter for the pairings of the volunteer's teams that await a decision."""
        team_ids = self._team_ids if self._team_ids and self._is_available else []
        undecided = {name: {"$ne": self.ids[0]} for name in (CONFIRMED, DECLINED)}
        return {**WHOLE_TEAM, **undecided, "team_id": {"$in": team_ids}, "has_children": False}

    def _named(self, field: str) -> list[Filter]:
        """Match pairings whose ``field`` has her own id, or a merged profile's with a regrant."""
        own_id, *merged_ids = self.ids
        return [
            {field: own_id},
            *({field: key, REGRANTS: {"from_id": key, "to_id": own_id}} for key in merged_ids),
        ]

    def missing_regrants(self, pairing: Record) -> list[Regrant]:
        """Return the regrants needed if the pairing names only the volunteer's merged profiles."""
        own_id = self.ids[0]
        named = named_visitors(pairing).values()
        needed = [Regrant(from_id=key, to_id=own_id) for key in self.ids if key in named]
        is_held = own_id in named or any(row in pairing.get(REGRANTS, ()) for row in needed)
        return [] if is_held else needed

    def obstacle(self, pairing: Record) -> type[Conflict] | None:
        """Return the reason why the volunteer may not visit under one of their pairings."""
        if not self._is_available:
            return VisitorUnavailable
        if pairing.get("team_id") not in (None, *self._team_ids):
            return NotInTeam
        if self.missing_regrants(pairing):
            return PairingNotConfirmed
        if self.ids[0] in pairing.get(SUSPENDED, ()):
            return PairingSuspended
        if not pairing["has_children"]:
            return None
        age = age_range(self.person.get("birth_date") or "", self._context.today)
        conditions = {
            VisitorsNotNamed: bool(named_visitors(pairing)),
            GuardianConsentMissing: pairing.get("guardian_consent"),
            VisitorNotAdult: not age.may_be_under(ADULT_AGE),
            ScreeningMissing: self._is_screened,
        }
        return next((error for error, is_met in conditions.items() if not is_met), None)

    @cached_property
    def _is_available(self) -> bool:
        return self.person.get("status") == "active" and not is_paused(self.ids, self._context)

    @cached_property
    def _is_screened(self) -> bool:
        return is_screened(self.ids, self._context)

    @cached_property
    def _team_ids(self) -> list[str]:
        teams = self._context.store.replicas.teams(self.person.get("team_ids") or ())
        return [key for key, team in teams.items() if team["status"] == "active"]
