"""No role lets a user record their own attendance, by any route."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, PATHS, problem
from tests.integration.activities.scenario import CHIEF, Site

POINT = {"latitude": 29.4498, "longitude": 119.8855}
Road = Callable[[Site, Any], str]


def ask(site: Site, path: str, body: Any, her: Any) -> str:
    return problem(site.office.ask("POST", path, body, by=her))


def call(site: Site, her: Any, action: str, **more: Any) -> str:
    """Her own row of a roll; the roll is answered, the row is refused."""
    row = {"volunteer_id": site.people[0], "action": action, **more}
    answer: Any = site.call(row, by=her).json
    return str(answer["rows"][0]["problem"])


def roll_in(site: Site, her: Any) -> str:
    return call(site, her, "in")


def roll_walk_in(site: Site, her: Any) -> str:
    return call(site, her, "in", walk_in=True)


def roll_out(site: Site, her: Any) -> str:
    site.call({"volunteer_id": site.people[0], "action": "in"})
    site.later(minutes=30)
    return call(site, her, "out")


def own_token(site: Site, her: Any) -> str:
    token = site.code(by=her)["url"]
    return ask(site, "/check-ins", {"token": token}, her)


def own_digits(site: Site, her: Any) -> str:
    body = {"shift_id": site.shift_id, "digits": site.code(by=her)["digits"]}
    return ask(site, "/check-ins", body, her)


def own_token_out(site: Site, her: Any) -> str:
    site.call({"volunteer_id": site.people[0], "action": "in"})
    site.later(minutes=30)
    token = site.code(by=her)["url"]
    return ask(site, "/check-outs", {"token": token}, her)


def own_place(site: Site, her: Any) -> str:
    body = {"shift_id": site.shift_id, **POINT, "accuracy": 5}
    return ask(site, "/check-ins", body, her)


def _correct(site: Site, her: Any, **body: Any) -> str:
    site.call({"volunteer_id": site.people[0], "action": "in"})
    site.later(minutes=30)
    site.call({"volunteer_id": site.people[0], "action": "out"})
    key = site.row()["intervals"][0]["attendance_id"]
    path = f"/attendances/{key}/correct"
    return ask(site, path, {"reason": "更正", **body}, her)


def later_end(site: Site, her: Any) -> str:
    end = site.row()["end"].isoformat()
    return _correct(site, her, check_out_at=end)


def other_times_void(site: Site, her: Any) -> str:
    return _correct(site, her, void=True)


ROADS: dict[Road, str] = {
    roll_in: "own-attendance",
    roll_walk_in: "own-attendance",
    roll_out: "own-attendance",
    own_token: "own-code",
    own_digits: "own-code",
    own_token_out: "own-code",
    own_place: "own-attendance",
    later_end: "own-attendance",
    other_times_void: "own-attendance",
}


@pytest.mark.parametrize("road", ROADS, ids=lambda road: road.__name__)
def test_administrator_cannot_record_their_own_attendance(road: Road, office: Office) -> None:
    where: dict[str, Any] = {"point": POINT, "check_in": {"location": True, "radius": 200}}
    site = Site(office, 2, places=150, **where)
    her = office.bearer(site.people[0], [("administrator", "/")])
    assert site.people[0] != CHIEF
    assert road(site, her) == ROADS[road]


def test_code_displayed_before_signing_up_cannot_be_used(office: Office) -> None:
    site = Site(office, people=1, places=3)
    office.clock.advance(minutes=-10)  # check-in is open, and sign-up is still
    her = office.volunteer()
    role = office.bearer(her, [("organiser", PATHS[COUNTY])])
    token = site.code(by=role)["url"]
    assert office.sign_up(site.shift_id, her).status_code == 201
    answer = office.ask("POST", "/check-ins", {"token": token}, by=her)
    assert (answer.status_code, problem(answer)) == (403, "own-code")
    assert site.call({"volunteer_id": her, "action": "in"}).json["done"] == 1


def test_lockout_does_not_reveal_the_correct_digits(office: Office) -> None:
    site = Site(office, people=2)
    waiting, here = site.people
    office.store.sign_ups.rows.update_one(
        {"_id": site.sign_up_ids[0]}, {"$set": {"status": "waitlisted"}}
    )
    site.come(here)
    good = site.code()["digits"]
    wrong = f"{(int(good) + 1) % 10**6:06}"
    for guesser in (waiting, here):
        for road in ("check-ins", "check-outs"):
            for digits in [*[wrong] * 6, good]:
                body = {"shift_id": site.shift_id, "digits": digits}
                told = problem(office.ask("POST", f"/{road}", body, by=guesser))
            assert told == "too-many-tries"
