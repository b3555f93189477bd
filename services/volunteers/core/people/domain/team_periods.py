"""Write a volunteer's ``team_periods``, which shared/people/team_periods.py explains.

Each function takes the person as she is before her ``team_ids`` change.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date

from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import (
    Team,
    TeamPeriodRow,
    Volunteer,
    VolunteerChanges,
)
from shared.people.team_periods import TeamPeriod, list_counted_periods
from shared.refusal import Invalid
from shared.time.periods import first_day


class PeriodReversed(Invalid):
    zh = "离队日期不能早于入队日期。"
    en = "Her last day in the team cannot be before her first."


class OpenPeriodMismatch(Invalid):
    zh = "现有队员须有一段不填离队日期的时间；已离队的，每段时间都须填写离队日期。"
    en = "A present member needs one period without a last day. A former member can have none."


def suggest_start(person: Volunteer, team: Team, today: date, own_teams: Mapping[str, Team]) -> str:
    """Return the day from which a new member's hours count if the office states none.

    Offices enter members long after they began, so this year counts. If she has left a team this
    year, or this year counts for one of ``own_teams``, her earlier days are accounted for, and she
    starts today.
    """
    new_year = date(today.year, 1, 1)
    last_days = [row["until"] for row in person.get("team_periods", ())]
    last_days += [row.until or today.isoformat() for row in list_counted_periods(person, own_teams)]
    if any(day >= new_year.isoformat() for day in last_days):
        return today.isoformat()
    founded_on = team.get("founded_on")
    return max(new_year, first_day(founded_on) if founded_on else new_year).isoformat()


def begin_period(
    person: Volunteer, team_id: str, since: str, source_id: str | None = None
) -> VolunteerChanges:
    """Start her time in a team. ``source_id`` is the duplicate through which she joins."""
    row = TeamPeriodRow(team_id=team_id, since=since, until="")
    if source_id:
        row["merged_from"] = source_id
    return {"team_periods": [*_list_rows(person), row]}


def end_periods(person: Volunteer, team_ids: Collection[str], today: date) -> VolunteerChanges:
    """End her time in these teams after today."""
    if not {*team_ids} & {*person["team_ids"]}:
        return {}
    rows = _list_rows(person)
    for row in rows:
        if row["team_id"] in team_ids and not row["until"]:
            row["until"] = today.isoformat()
    return {"team_periods": rows}


def resume_periods(person: Volunteer, team_ids: Collection[str]) -> VolunteerChanges:
    """Take back the ``end_periods`` that last ended her time in these teams."""
    if not (rows := _list_rows(person)):
        return {}
    last_days = {row["team_id"]: row["until"] for row in sorted(rows, key=lambda row: row["until"])}
    for row in rows:
        if row["team_id"] in team_ids and row["until"] == last_days[row["team_id"]]:
            row["until"] = ""
    return {"team_periods": rows}


def interrupt_periods(
    person: Volunteer, team_id: str, dissolved_on: str, restored_on: str
) -> VolunteerChanges:
    """Take out of her time in a team the days between its dissolution and its restoration."""
    rows: list[TeamPeriodRow] = []
    for row in _list_rows(person):
        last_day = row["until"] or restored_on
        if row["team_id"] != team_id or last_day <= dissolved_on:
            rows.append(row)
            continue
        if row["since"] <= dissolved_on:
            rows.append({**row, "until": dissolved_on})
        if last_day >= restored_on:
            rows.append({**row, "since": restored_on})
    return {"team_periods": rows}


def replace_periods(
    person: Volunteer, team_id: str, periods: Iterable[TeamPeriod]
) -> VolunteerChanges:
    """Replace all her periods in one team."""
    others = [row for row in _list_rows(person) if row["team_id"] != team_id]
    rows = [TeamPeriodRow(team_id=team_id, since=row.since, until=row.until) for row in periods]
    return {"team_periods": [*others, *rows]}


def check_periods(periods: Sequence[TeamPeriod], today: date, *, is_member: bool) -> None:
    """Raise DateOutOfRange, PeriodReversed or OpenPeriodMismatch."""
    for index, period in enumerate(periods):
        check_stated(period.since, today, f"periods.{index}.since")
        check_stated(period.until, today, f"periods.{index}.until")
        if "" < period.until < period.since:
            raise PeriodReversed(field=f"periods.{index}.until")
    if sum(not period.until for period in periods) != int(is_member):
        raise OpenPeriodMismatch(field="periods")


def inherit_periods(survivor: Volunteer, duplicate: Volunteer) -> VolunteerChanges:
    """Add the duplicate's periods, since her hours pass to the survivor."""
    rows: list[TeamPeriodRow] = [
        {**row, "merged_from": duplicate["_id"]} for row in _list_rows(duplicate)
    ]
    return {"team_periods": [*_list_rows(survivor), *rows]} if rows else {}


def disinherit_periods(
    survivor: Volunteer, duplicate_id: str, team_ids: Collection[str]
) -> VolunteerChanges:
    """Undo ``inherit_periods``. In the ``team_ids`` that she keeps, she keeps a start too."""
    if "team_periods" not in survivor:
        return {}
    rows = _list_rows(survivor)
    own = [row for row in rows if row.get("merged_from") != duplicate_id]
    startless_ids = {*team_ids} - {row["team_id"] for row in own if not row["until"]}
    adopted = [
        TeamPeriodRow(team_id=row["team_id"], since=row["since"], until="")
        for row in rows
        if row["team_id"] in startless_ids and not row["until"]
    ]
    return {"team_periods": [*own, *adopted]}


def _list_rows(person: Volunteer) -> list[TeamPeriodRow]:
    """Copy the rows that count, and add one for each team in which she has no known start."""
    before_merge = person.get("before_merge")
    team_ids = before_merge["team_ids"] if before_merge else person["team_ids"]
    rows = [
        row.copy()
        for row in person.get("team_periods", ())
        if row["until"] or row["team_id"] in team_ids
    ]
    dated_ids = {row["team_id"] for row in rows if not row["until"]}
    undated_ids = [key for key in team_ids if key not in dated_ids]
    return rows + [TeamPeriodRow(team_id=key, since="", until="") for key in undated_ids]
