"""Decide whether a volunteer may visit under a pairing. Nothing is cached between requests.

A pairing assigns a volunteer or a team to visit a family or a village regularly.
"""

from functools import cached_property

from services.registers.cases.care.pauses import is_paused
from services.registers.cases.care.screening import is_screened
from services.registers.context import Context
from services.registers.domain.families import ADULT_AGE, is_within_years
from shared.cases import Record
from shared.cases.context import Filter
from shared.refusal import Conflict


class VisitorUnavailable(Conflict):
    zh = "该志愿者目前不能走访。"
    en = "This volunteer cannot make visits at present."


class NotInTeam(Conflict):
    zh = "该志愿者不是所选服务队的队员。"
    en = "This volunteer is not a member of the team."


class VisitorsNotNamed(Conflict):
    zh = "走访儿童的队员须在结对中逐一列明。"
    en = "The pairing must name each team member who visits children."


class GuardianConsentMissing(Conflict):
    zh = "走访儿童须先征得监护人同意。"
    en = "A guardian must consent before children are visited."


class VisitorNotAdult(Conflict):
    zh = "走访儿童的志愿者须年满18周岁。"
    en = "Volunteers who visit children must be 18 or older."


class ScreeningMissing(Conflict):
    zh = "走访儿童须有一年内的违法犯罪记录查询，请管理员先登记查询记录。"
    en = "Visiting children needs a record check from the last year. A coordinator can add one."


def named_visitors(pairing: Record) -> dict[str, str]:
    """Return the ids of the people whom a pairing names, by input name."""
    if pairing.get("volunteer_id"):
        return {"volunteer_id": pairing["volunteer_id"]}
    rows = enumerate(pairing.get("visitors") or ())
    return {f"visitors.{index}.volunteer_id": row["volunteer_id"] for index, row in rows}


class Visitor:
    """A volunteer, together with the records that were merged into theirs."""

    def __init__(self, volunteer_id: str, context: Context) -> None:
        person = context.store.copies.person(volunteer_id) or {"_id": volunteer_id}
        if person.get("merge_chain"):
            person = context.store.copies.person(person["merge_chain"][-1]) or person
        self._context, self.person = context, person
        self.ids: list[str] = [person["_id"], *(person.get("merged_ids") or ())]

    def pairing_filters(self) -> list[Filter]:
        """Return the filters for the volunteer's current pairings; none during a pause."""
        if not self._is_available:
            return []
        filters: list[Filter] = [{"volunteer_id": {"$in": self.ids}, "status": "open"}]
        if self._team_ids:
            team = {"team_id": {"$in": self._team_ids}, "status": "open"}
            filters.append(team | {"visitors.0": {"$exists": False}})
            filters.append(team | {"visitors.volunteer_id": {"$in": self.ids}})
        return filters

    def obstacle(self, pairing: Record) -> type[Conflict] | None:
        """Return the reason why the volunteer may not visit under one of their pairings."""
        if not self._is_available:
            return VisitorUnavailable
        if pairing.get("team_id") not in (None, *self._team_ids):
            return NotInTeam
        if not pairing["has_children"]:
            return None
        born, today = self.person.get("birth_date"), self._context.today
        conditions = {
            VisitorsNotNamed: bool(named_visitors(pairing)),
            GuardianConsentMissing: pairing.get("guardian_consent"),
            VisitorNotAdult: born and not is_within_years(born, ADULT_AGE, today),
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
        teams = self._context.store.copies.teams(self.person.get("team_ids") or ())
        return [key for key, team in teams.items() if team["status"] == "active"]
