"""A team's hours are those of its members at the time, wherever they are shown."""

from collections import Counter

import pytest

from tests.integration.activities.back_entries.held_activity import Held, text
from tests.integration.activities.back_entries.town import at
from tests.simulation.county import Refused


class Team:
    """In March, Mei has served 2.5 hours on the 11th and 3 on the 28th, and Fang 3 on the 28th."""

    def __init__(self, town, *members, name="巾帼队"):
        self.town = town
        self.host_id = town.county.organisation("East Town").id
        self.id = town.call("POST teams", name=name, organisation_id=self.host_id)["team_id"]
        self.url = f"/office/teams/{self.id}"
        for person in members:
            self.add(person)

    def add(self, person, query="", by=None):
        self.town.call(f"PUT teams/{self.id}/members/{person.id}{query}", by)

    def remove(self, person):
        self.town.call(f"DELETE teams/{self.id}/members/{person.id}")

    def read_groups(self):
        query = f"organisation_id={self.host_id}&from=2026-01-01&to=2026-12-31&group_by=team"
        groups = self.town.call(f"GET hours/by-person?{query}")["groups"]
        minutes = Counter()
        for group in groups:  # guests and those in no team have the same id
            minutes[group["id"]] += group["minutes"]
        return minutes

    def check(self, minutes, reader=None):
        """Compare the table by person, the team's page and its figures of the year."""
        self.town.county.bus.settle(all_jobs=True)
        assert self.read_groups()[self.id] == minutes
        browser = self.town.browser(reader)
        subtitle = text(browser.get(self.url), ".page-subtitle")
        figures = " ".join(browser.get(f"/registers/parts/teams/{self.id}").html.text.split())
        if minutes:
            hours = f"{minutes // 60} h" + (f" {minutes % 60} min" if minutes % 60 else "")
            assert f"served {hours} while" in subtitle
            assert f"Members' hours {hours} Members" in figures
        else:
            assert "served" not in subtitle


def test_leaving_the_team_or_the_service_changes_no_earlier_hours(town):
    team = Team(town, town.mei, town.fang)
    Held(town)
    team.check(510)

    team.remove(town.fang)
    team.check(510)
    town.call(f"POST volunteers/{town.mei.id}/death")
    team.check(510)
    assert town.fang.name in text(town.browser().get(team.url), "#former-members")


def test_a_new_member_brings_last_year_only_if_the_office_says_so(town):
    Held(town)
    town.county.wait_until(at(8, 9).replace(year=2027, month=1))
    team = Team(town, town.fang)
    team.check(0)

    team.add(town.mei, "?since=2026-03-20")
    team.check(180)
    assert team.read_groups()[""] == 150 + 180 + 60  # Mei's first shift, Fang and Lan

    town.county.post_page(town.cadre, f"{team.url}/periods", {"all_since": "2026-03-01"})
    team.check(510)


def test_her_dates_are_corrected_and_a_mistake_is_deleted_on_the_page(town):
    team = Team(town, town.mei)
    Held(town)
    team.remove(town.mei)
    browser = town.browser()

    def save(fields):
        page = browser.get(team.url).click("^Dates")
        [form] = (form for form in page.forms.values() if "period" in form.fields)
        for name, value in fields.items():
            form[f"periods.0.{name}"] = value
        return form.submit(expect_errors=True)

    save({"until": "2025-12-01"}).mustcontain("cannot be before her first")
    save({"until": "2026-03-11"})
    team.check(150)
    save({"is_deleted": True})
    team.check(0)


def test_dates_from_a_stale_page_do_not_undo_a_colleagues_change(town):
    team = Team(town, town.mei)
    page = town.browser().get(team.url).click("^Dates")
    [form] = (form for form in page.forms.values() if "period" in form.fields)
    form["periods.0.since"] = "2025-06-01"
    periods = [{"since": "2024-01-01", "until": "2024-12-31"}, {"since": "2026-01-01"}]
    town.call(f"PUT teams/{team.id}/periods/{town.mei.id}", periods=periods)
    stored = town.call(f"GET teams/{team.id}/periods")

    form.submit(status=412).mustcontain("Not saved")

    assert town.call(f"GET teams/{team.id}/periods") == stored


def test_undoing_a_removal_or_a_death_leaves_one_unbroken_period(town):
    team = Team(town)
    team.add(town.mei, "?since=2024-05-01")
    periods = town.call(f"GET teams/{team.id}/periods")

    team.remove(town.mei)
    team.add(town.mei)
    assert town.call(f"GET teams/{team.id}/periods") == periods
    town.call(f"POST volunteers/{town.mei.id}/death")
    town.call(f"DELETE volunteers/{town.mei.id}/death")
    assert town.call(f"GET teams/{team.id}/periods") == periods


def test_a_merge_carries_a_former_membership_and_its_undo_takes_it_back(town):
    team = Team(town, town.fang)
    Held(town)
    team.remove(town.fang)
    periods = town.call(f"GET teams/{team.id}/periods")
    checked = {"reason": "同一人", "documents_checked": True, "phone_checked": True}

    town.call(f"POST volunteers/{town.fang.id}/merge", into=town.sun.id, **checked)
    team.check(180)
    town.call(f"POST volunteers/{town.fang.id}/unmerge", reason="不是同一人")
    team.check(180)
    assert town.call(f"GET teams/{team.id}/periods") == periods


def test_the_days_on_which_a_team_was_dissolved_count_only_if_the_office_says_so(town):
    team = Team(town, town.fang)
    town.call(f"PATCH teams/{team.id}", status="dissolved")
    town.county.wait_until(at(3, 15).replace(month=4))
    times = {"start": at(2, 9).replace(month=4), "end": at(2, 10).replace(month=4)}
    body = {name: moment.isoformat() for name, moment in times.items()}
    held = town.call(
        "POST activities/held", title="走访", kind="助老", organisation_id=team.host_id, **body
    )
    line = {"shift_id": held["shifts"][0]["shift_id"], "volunteer_id": town.fang.id}
    town.submit(line, alone_reason="只有我一名干部")

    team.check(0)
    town.call(f"PATCH teams/{team.id}", status="active")
    team.check(0)
    items = town.call(f"GET teams/{team.id}/periods")["items"]
    assert [(row["since"], row["until"]) for row in items] == [
        ("2026-01-01", "2026-03-31"),
        ("2026-04-03", None),
    ]
    town.county.post_page(town.cadre, f"{team.url}/periods", {"all_since": "2026-01-01"})
    team.check(60)


def test_a_member_who_moves_to_another_town_stays_in_the_teams_hours(town):
    team = Team(town, town.mei)
    grant = {"role": "coordinator", "organisation_id": team.host_id}
    town.call("POST grants", volunteer_id=town.lan.id, **grant)
    new_home_id = town.county.organisation("West Town").id

    town.call("PATCH volunteers/me", town.mei, organisation_id=new_home_id)

    town.county.expire_tokens()
    team.check(150, reader=town.lan)
    assert town.mei.name not in town.browser(town.lan).get(team.url).text


def test_joining_the_new_team_before_leaving_the_old_one_counts_no_hour_twice(town):
    old = Team(town, town.mei)
    new = Team(town, town.mei, name="助老队")

    old.remove(town.mei)

    old.check(150)
    new.check(0)


def test_a_member_from_an_earlier_release_keeps_all_her_hours_when_she_leaves(town):
    team = Team(town, town.mei)
    for service in ("volunteers", "hours", "registers"):
        people = getattr(town.county.db, service)["people"]
        people.update_one({"_id": town.mei.id}, {"$unset": {"team_periods": ""}})
    team.check(150)

    team.remove(town.mei)

    team.check(150)
    [period] = town.call(f"GET teams/{team.id}/periods")["items"]
    assert (period["since"], period["until"]) == (None, "2026-03-31")


def test_a_leader_cannot_backdate_a_member(town):
    team = Team(town)
    town.call(f"PATCH teams/{team.id}", leader_ids=[town.fang.id])
    with pytest.raises(Refused, match="403"):
        team.add(town.mei, "?since=2020-01-01", by=town.fang)
