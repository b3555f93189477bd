"""Build the town that the city repeats, with the product's API, handlers and jobs."""

from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

from pymongo import MongoClient

from deploy.county import actions
from deploy.county.users import User
from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from shared.json_types import JsonDict
from shared.spreadsheets import write_xlsx
from tests.benchmarks.decade.builder import find_county, sign_in
from tests.benchmarks.decade.history import History, Size, first_day
from tests.benchmarks.decade.services import open_services
from tests.benchmarks.installation import Installation, run_installation
from tests.benchmarks.office_work import add_office_work
from tests.benchmarks.releases import WORKING_TREE
from tests.benchmarks.volunteers import HEADINGS, import_volunteers, person, sign_tokens
from tests.support.moments import START

VILLAGES, VOLUNTEERS, SHIFTS_PER_WEEK, WEEKS, PLACES = 29, 1_000, 30, 52, 5
BUILT_AT = START + timedelta(hours=5, minutes=10)
"""Ten minutes into the week's first shifts."""
VILLAGE_COORDINATOR_PHONE = "13805750004"
_CORRECTIONS, _APPLICATIONS = 3, 7
_SIGNED_UP_AHEAD = (2, PLACES, PLACES, PLACES, PLACES)
_FIRST_VILLAGE, _FIRST_VILLAGE_CODE = "青禾村妇联", "330603100200"
_DAILY_JOBS = (
    "activities.remind",
    "activities.end_activities",
    "activities.close_old",
    "hours.settle_notices",
    "hours.detect",
    "hours.seal_books",
)


def build_town(data: Path, log: Path, say: Callable[[str], object]) -> None:
    clock = RehearsalClock(data / "clock", first_day(WEEKS) - timedelta(hours=12))
    with run_installation(WORKING_TREE, log, data, clock) as system:
        _found(system)
    say("the town has its volunteers")
    with open_services(data, first_day(WEEKS)) as services:
        size = Size(VOLUNTEERS, SHIFTS_PER_WEEK * WEEKS, SHIFTS_PER_WEEK * WEEKS * PLACES)
        History(services, size, WEEKS, _SIGNED_UP_AHEAD).write(lambda _: None)
        services.now = BUILT_AT
        for name in _DAILY_JOBS:
            services.run_job(name)
        services.finish()
    say("the town has its year")
    clock.move_to(BUILT_AT)
    with run_installation(WORKING_TREE, log, data, clock) as system:
        add_office_work(sign_in(system, "coordinator"), find_county(system))
        _add_requests(system)
        system.wait_until_quiet()


def _found(system: Installation) -> None:
    """Add the villages, each with a team."""
    administrator = sign_in(system, "administrator")
    villages = [_FIRST_VILLAGE, *(f"第{number}村妇联" for number in range(2, VILLAGES + 1))]
    [first] = administrator.get(f"organisations?code={_FIRST_VILLAGE_CODE}")["items"]
    for name in villages:
        key = first["organisation_id"]
        if name != _FIRST_VILLAGE:
            key = actions.add_organisation(
                administrator, name, "village", system.rush.town_id, None
            )
        administrator.post("teams", {"name": f"{name[:-2]}服务队", "organisation_id": key})
    rows = []
    for index in range(VOLUNTEERS):
        village = villages[index % VILLAGES]
        rows.append((*person(index), "330603", "是", village, f"{village[:-2]}服务队"))
    workbook = write_xlsx((*HEADINGS, "所属组织", "服务队"), rows, "名单")
    import_volunteers(system, workbook, VOLUNTEERS, system.rush.town_id)
    chair = sign_in(system, "volunteer", VILLAGE_COORDINATOR_PHONE)
    chair.token()
    actions.grant_role(administrator, chair, "coordinator", first["organisation_id"])
    system.rush.publish_shift(PLACES)
    system.wait_until_quiet()


def _add_requests(system: Installation) -> None:
    """Leave some applications and corrections to be decided."""
    organiser = sign_in(system, "organiser")
    roles = [{"name": "讲解员", "places": PLACES}]
    body = {
        "title": "家风故事会",
        "kind": "culture",
        "organisation_id": system.rush.town_id,
        "description": "讲述家风故事。",
        "risks": "无。",
        "address": "文化礼堂",
        "mode": "organiser_chooses",
        "shifts": [actions.build_shift(START + timedelta(days=3), 2, roles)],
    }
    [shift] = actions.publish(organiser, body)["shifts"]
    with MongoClient[JsonDict](system.mongo_uri) as mongo:
        latest = mongo["kindhours_volunteers"]["people"].find().sort("service.last", -1)
        for number, token in enumerate(sign_tokens(system, latest.limit(_APPLICATIONS))):
            volunteer = User(organiser.api, "", "")
            volunteer.use_token(token, BUILT_AT + timedelta(hours=1))
            actions.sign_up(volunteer, shift)
            if number < _CORRECTIONS:
                actions.request_correction(volunteer, actions.list_credits(volunteer)[0])
        replicas = mongo["kindhours_registers"]["activities"]
        wait_for(lambda: bool(replicas.find_one({"title": body["title"]})), "the last activity")
