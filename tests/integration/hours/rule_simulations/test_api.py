"""A rule change is simulated on a past period, then applied by a second person.

The API calls a simulation a "trial". Coordinator FIRST starts it for TOWN and May 2026, and
coordinator SECOND applies it. ``client.lines`` returns each volunteer's change in minutes;
``client.finish`` applies the simulation and runs the worker.

``serve(service, volunteer, check_in, check_out)`` credits an attendance, by default at
a 09:00 to 11:30 shift; volunteers are named for their behaviour. ``grace_before`` (default 15) and
``grace_after`` (default 0) are the minutes that count around a shift; ``minimum_share`` is the
percentage of it that must be attended. ``day`` counts from 3 May, so 29 is in June.
"""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.oversight.rule_simulations.operations import recount as simulations_operations
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.oversight.rule_simulations.operations.requests import PROPAGATION_DELAY
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.service import HoursService, organisation, person
from tests.support.tables import read_table
from tests.unit.hours.attendances import attendance

COUNTY, TOWN = "c" * 24, "d" * 24
PATHS = {COUNTY: f"/{COUNTY}/", TOWN: f"/{COUNTY}/{TOWN}/"}
FIRST, SECOND = "1" * 24, "2" * 24
Bearer = Callable[..., dict[str, str]]


class SimulationClient:
    """Calls the simulation API as two coordinators, and runs the worker."""

    def __init__(self, service: HoursService, api: FlaskClient, bearer: Bearer) -> None:
        self.service, self.api = service, api
        self.headers = {
            coordinator: bearer(coordinator, [("coordinator", PATHS[COUNTY])], "en")
            for coordinator in (FIRST, SECOND)
        }

    def start(self, values: Any, **more: Any) -> TestResponse:
        body = {"organisation_id": TOWN, "from": "2026-05-01", "to": "2026-05-31", **more}
        return self.api.post(
            "/api/v1/rules/trials", json=body | {"values": values}, headers=self.headers[FIRST]
        )

    def simulate(self, values: Any, **more: Any) -> dict[str, Any]:
        """Start a simulation, run it to its end and return it."""
        response = self.start(values, **more)
        assert response.status_code == 202, response.get_json()
        self.run_worker()
        return self.read(response.get_json()["trial_id"])

    def run_worker(self) -> None:
        while recount_by_rules(context=self.service.context):
            pass

    def read(self, trial_id: str, more: str = "") -> Any:
        response = self.api.get(
            f"/api/v1/rules/trials/{trial_id}{more}", headers=self.headers[SECOND]
        )
        assert response.status_code == 200, response.get_json()
        return response.get_json()

    def lines(self, trial_id: str) -> dict[str, int]:
        result = self.read(trial_id, "/lines")["items"]
        return {item["volunteer_id"]: item["difference"] for item in result}

    def apply(self, trial_id: str, who: str = SECOND) -> TestResponse:
        return self.api.post(
            f"/api/v1/rules/trials/{trial_id}/apply",
            json={"reason": "按新办法重新计算"},
            headers=self.headers[who],
        )

    def finish(self, trial_id: str) -> dict[str, Any]:
        assert self.apply(trial_id).status_code == 202
        self.service.clock.now += PROPAGATION_DELAY
        self.run_worker()
        result: dict[str, Any] = self.read(trial_id)
        assert result["state"] == "applied"
        return result


@pytest.fixture
def client(service: HoursService, api: FlaskClient, bearer: Bearer) -> SimulationClient:
    tree = [organisation(name, path) for name, path in zip("县镇", PATHS.values(), strict=True)]
    service.replicate(OrganisationChanged, *tree)
    service.clock.now = datetime(2026, 6, 3, tzinfo=UTC)
    return SimulationClient(service, api, bearer)


def serve(service: HoursService, who: str, start: str, end: str, **more: Any) -> None:
    where = {"organisation_id": TOWN, "organisation_path": PATHS[TOWN], "volunteer_id": who}
    service.credit(attendance(start, end, **{"name": who + start, **where, **more}))


def balances(service: HoursService) -> dict[str, int]:
    rows = service.database["accounts"].find({"_id": {"$regex": "^volunteer:"}})
    return {row["_id"].removeprefix("volunteer:"): row["minutes"] for row in rows}


def credit_sample_hours(service: HoursService) -> None:
    """Credit early, late and short attendances, and some outside the town or period."""
    serve(service, "early", "08:20", "11:30")
    serve(service, "late", "09:00", "12:10")
    serve(service, "short", "09:00", "09:40")
    serve(service, "both", "09:00", "11:50")
    elsewhere = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    serve(service, "both", "11:40", "12:30", shift=("11:30", "12:30"), name="b", **elsewhere)
    serve(service, "county", "09:00", "11:50", **elsewhere)
    serve(service, "june", "09:00", "11:50", day=29)
    serve(service, "april", "09:00", "11:50", day=-3)
    for number in range(5):
        serve(service, "often", "09:00", "11:40", day=number, name=f"often{number}")


def test_simulation_reports_gains_and_losses_without_changing_the_ledger(
    client: SimulationClient,
) -> None:
    credit_sample_hours(client.service)
    before = client.service.journals()
    trial = client.simulate({"grace_before": 0, "grace_after": 20, "minimum_share": 50})
    assert trial["state"] == "counted"
    assert client.lines(trial["trial_id"]) == {
        "early": -15,  # no more grace before the shift
        "late": 20,
        "short": -40,  # attended less than half of the shift
        "both": 10,  # gains 20 in the town, and loses 10 overlapping ones in the county
        "often": 50,  # 10 minutes on each of five days
    }
    assert (trial["people"], trial["gained"], trial["lost"]) == (5, 80, 55)
    assert (trial["done"], trial["total"]) == (8, 8)  # volunteers examined: all who have hours
    assert client.service.journals() == before
    assert client.service.store.rules.book().rows == ()


def test_an_approver_who_would_gain_from_hours_credited_since_is_refused(
    client: SimulationClient,
) -> None:
    trial = client.simulate({"grace_after": 20})
    serve(client.service, SECOND, "09:00", "11:50")
    refusal = client.apply(trial["trial_id"])
    assert refusal.get_json()["type"].endswith("/gains-by-it")
    assert client.service.store.rules.book().rows == ()


def test_applied_changes_equal_the_simulated_ones(client: SimulationClient) -> None:
    credit_sample_hours(client.service)
    before, old = balances(client.service), client.service.journals()
    trial = client.simulate({"grace_before": 0, "grace_after": 20, "minimum_share": 50})
    done = client.finish(trial["trial_id"])["applied"]
    current_balances = balances(client.service)
    moved = {
        who: current_balances[who] - before[who]
        for who in current_balances
        if current_balances[who] != before[who]
    }
    assert moved == client.lines(trial["trial_id"])
    assert (done["people"], done["gained"], done["lost"]) == (5, 80, 55)
    client.service.verify_ledger()
    after = client.service.journals()
    assert [journal for journal in after if journal["_id"] in {row["_id"] for row in old}] == old
    assert len(after) - len(old) == done["journals"]
    reasons = {journal["reason"] for journal in after if journal["kind"] == "reversal"}
    assert "按新办法重新计算" in reasons
    notified = {event["data"]["volunteer_id"] for event in client.service.events("hours_corrected")}
    assert notified == set(moved)


def test_late_attendances_follow_the_applied_rules(client: SimulationClient) -> None:
    """The shift has 150 minutes. The 20 minutes of grace apply only to the simulated May."""
    serve(client.service, "late", "09:00", "12:10")
    client.finish(client.simulate({"grace_after": 20})["trial_id"])
    serve(client.service, "later", "09:00", "12:10", revision=2)
    serve(client.service, "june", "09:00", "12:10", day=29)
    assert balances(client.service) == {"late": 170, "later": 170, "june": 150}


def test_opposite_simulation_restores_the_balances(client: SimulationClient) -> None:
    credit_sample_hours(client.service)
    before = balances(client.service)
    values = {"grace_before": 0, "grace_after": 20, "step": 15, "travel_minutes": 10}
    first = client.simulate(values)
    client.finish(first["trial_id"])
    assert balances(client.service) != before
    # None restores a rule's earlier value.
    undo = client.simulate(dict.fromkeys(values))
    assert (undo["gained"], undo["lost"]) == (first["lost"], first["gained"])
    client.finish(undo["trial_id"])
    assert balances(client.service) == before
    client.service.verify_ledger()


def test_lower_daily_limit_moves_minutes_to_another_organisation(client: SimulationClient) -> None:
    """She serves 300 minutes in the town, then 360 in the county; a day counts 480 at most.

    When the town allows only 120, all of the county's fit, and the town's other 180 are "held" for
    approval.
    """
    serve(client.service, "long", "08:00", "13:00", shift=("08:00", "13:00"))
    elsewhere = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    serve(client.service, "long", "14:00", "20:00", shift=("14:00", "20:00"), **elsewhere)
    assert balances(client.service) == {"long": 480}
    trial = client.simulate({"day_limit": 120})
    assert client.lines(trial["trial_id"]) == {"long": 0}, (
        "the other organisation gains what this one loses"
    )
    client.finish(trial["trial_id"])
    stints = unreversed_stints(client.service.journals())
    assert {item.record["organisation_id"]: item.count.minutes for item in stints} == {
        TOWN: 120,
        COUNTY: 360,
    }
    [day] = client.service.database["approvals"].find()
    assert (day["minutes"], day["held"]) == (480, 180)


def test_author_and_beneficiaries_cannot_apply(client: SimulationClient, bearer: Bearer) -> None:
    serve(client.service, SECOND, "09:00", "12:10")
    trial = client.simulate({"grace_after": 20})["trial_id"]
    assert client.apply(trial, FIRST).get_json()["type"] == "/problems/same-person-twice"
    assert client.apply(trial, SECOND).get_json()["type"] == "/problems/gains-by-it"
    client.headers["3"] = bearer("3" * 24, [("coordinator", PATHS[COUNTY])])
    assert client.apply(trial, "3").status_code == 202
    again = client.apply(trial, "3")
    assert (again.status_code, again.get_json()["state"]) == (202, "applying")


def test_only_a_finished_recent_simulation_can_be_applied(client: SimulationClient) -> None:
    trial = client.start({"grace_after": 20}).get_json()["trial_id"]
    assert client.apply(trial).get_json()["type"] == "/problems/trial-not-counted"
    client.run_worker()
    client.service.clock.now += timedelta(days=8)  # a result can be applied for 7 days
    assert client.apply(trial).get_json()["type"] == "/problems/trial-too-old"
    assert client.apply("0" * 24).status_code == 404


def test_recount_waits_until_all_processes_have_the_new_rules(
    client: SimulationClient,
) -> None:
    serve(client.service, "late", "09:00", "12:10")
    trial = client.simulate({"grace_after": 20})["trial_id"]
    client.apply(trial)
    client.run_worker()
    assert balances(client.service) == {"late": 150}
    client.service.clock.now += PROPAGATION_DELAY
    client.run_worker()
    assert balances(client.service) == {"late": 170}


def test_result_is_paginated_and_downloadable(client: SimulationClient) -> None:
    client.service.replicate(VolunteerRegistered, person("early", PATHS[TOWN]))
    credit_sample_hours(client.service)
    trial = client.simulate({"grace_before": 0, "grace_after": 20, "minimum_share": 50})["trial_id"]
    page = client.read(trial, "/lines?limit=2")
    assert [item["difference"] for item in page["items"]] == [-40, -15]
    assert page["items"][1]["name"] == "王秀英"
    rest = client.read(trial, f"/lines?limit=200&cursor={page['next_cursor']}")
    assert [item["difference"] for item in rest["items"]] == [10, 20, 50]
    for kind in ("csv", "xlsx"):
        url = f"/api/v1/rules/trials/{trial}/table?format={kind}"
        table = read_table(f"t.{kind}", client.api.get(url, headers=client.headers[FIRST]).data)
        assert len(table.rows) == 5
    listed = client.api.get(
        f"/api/v1/rules/trials?organisation_id={TOWN}", headers=client.headers[FIRST]
    )
    assert [item["trial_id"] for item in listed.get_json()["items"]] == [trial]


def test_small_steps_give_the_same_result(
    client: SimulationClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(simulations_operations, "JOURNALS_PER_STEP", 1)
    monkeypatch.setattr(simulations_operations, "MAX_CHANGES_PER_STEP", 2)
    credit_sample_hours(client.service)
    before = balances(client.service)
    trial = client.simulate({"grace_before": 0, "grace_after": 20, "minimum_share": 50})
    assert (trial["done"], trial["gained"], trial["lost"]) == (8, 80, 55)
    done = client.finish(trial["trial_id"])
    assert (done["done"], done["applied"]["gained"], done["applied"]["lost"]) == (8, 80, 55)
    current_balances = balances(client.service)
    assert {
        who: current_balances[who] - before[who]
        for who in current_balances
        if current_balances[who] != before[who]
    } == (client.lines(trial["trial_id"]))
    client.service.verify_ledger()


@pytest.mark.parametrize(
    ("more", "kind"),
    [
        ({"values": {"grace_after": -5}}, "rule-invalid"),
        ({"values": {"grace_after": 2.5}}, "rule-invalid"),
        ({"values": {"pay": 5}}, "rule-unknown"),
        ({"values": {"notice_days": 5}}, "rule-not-for-the-past"),
        ({"values": {}}, "rules-empty"),
        ({"from": "2026-05-31", "to": "2026-05-01"}, "trial-period-invalid"),
        ({"to": "2026-06-04"}, "trial-period-invalid"),
        ({"from": "2010-01-01"}, "trial-period-invalid"),
        ({"from": "1026-05-01"}, "trial-period-invalid"),
        ({"from": "0001-01-01", "to": "1001-01-01"}, "trial-period-invalid"),
        ({"from": "yesterday"}, "unprocessable-entity"),
        ({"organisation_id": "e" * 24}, "no-such-organisation"),
    ],
)
def test_invalid_simulation_is_refused(
    client: SimulationClient, more: dict[str, Any], kind: str
) -> None:
    values = more.pop("values", {"grace_after": 20})
    response = client.start(values, **more)
    assert response.get_json()["type"] == f"/problems/{kind}"
    assert client.service.database["trials"].count_documents({}) == 0
