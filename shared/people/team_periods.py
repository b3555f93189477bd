"""When a volunteer belonged to a team. A team's hours are those of its members at the time.

A person's ``team_ids`` are her present teams, and her ``team_periods`` are rows of {team_id, since,
until}. Both days are included, and "" leaves that side open. A row without an end counts only while
she is in that team. A present team without such a row has no known start, so all her hours count.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

Record = Mapping[str, Any]


class TeamPeriod(NamedTuple):
    """An unbroken time in one team."""

    team_id: str
    since: str = ""
    until: str = ""

    def covers(self, dated: str) -> bool:
        """Check whether she belonged on a day, or on any day of a month or year.

        >>> period = TeamPeriod("team", since="2026-03-10")
        >>> [period.covers(dated) for dated in ("2026-03-09", "2026-03", "2025", "")]
        [False, True, False, False]
        """
        if not dated:
            return not self.since
        has_begun = self.since[: len(dated)] <= dated
        return has_begun and (not self.until or dated <= self.until)


def list_periods(person: Record) -> list[TeamPeriod]:
    """Return her periods by team and start. Those that overlap are joined."""
    team_ids = person.get("team_ids", ())
    periods = [
        TeamPeriod(row["team_id"], row["since"], row["until"])
        for row in person.get("team_periods", ())
        if row["until"] or row["team_id"] in team_ids
    ]
    dated_ids = {period.team_id for period in periods if not period.until}
    periods += [TeamPeriod(key) for key in team_ids if key not in dated_ids]
    return _join_overlapping(periods)


def list_counted_periods(person: Record, teams: Mapping[str, Record]) -> list[TeamPeriod]:
    """Return her periods in these teams, which end when their team was dissolved."""
    counted = []
    for period in list_periods(person):
        if team := teams.get(period.team_id):
            ends = filter(None, (period.until, team.get("dissolved_on")))
            counted.append(period._replace(until=min(ends, default="")))
    return counted


def find_teams_on(periods: Iterable[TeamPeriod], dated: str) -> frozenset[str]:
    """Return the ids of the teams for which the hours of a day, month or year count."""
    return frozenset(period.team_id for period in periods if period.covers(dated))


def find_first_day(members: Iterable[Record], team_id: str) -> str:
    """Return the earliest known start of anyone's time in a team, or "" if there is none."""
    periods = (period for member in members for period in list_periods(member))
    return min((row.since for row in periods if row.team_id == team_id and row.since), default="")


def match_members(team_ids: Iterable[str]) -> dict[str, Any]:
    """Build the query for the people who may ever have belonged to these teams."""
    among = {"$in": [*team_ids]}
    return {"$or": [{"team_ids": among}, {"team_periods.team_id": among}]}


def _join_overlapping(periods: Iterable[TeamPeriod]) -> list[TeamPeriod]:
    joined: list[TeamPeriod] = []
    for period in sorted(periods):
        last = joined[-1] if joined else None
        if last is None or last.team_id != period.team_id or "" < last.until < period.since:
            joined.append(period)
        elif last.until and period.until:
            joined[-1] = last._replace(until=max(last.until, period.until))
        else:
            joined[-1] = last._replace(until="")
    return joined
