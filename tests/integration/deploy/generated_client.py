"""Generate a client from a running installation's reference, and do the main job with it."""

import json
import subprocess
import sys
import time
from collections.abc import Callable
from datetime import datetime, timedelta
from importlib import import_module
from pathlib import Path
from typing import Any

import requests

_OPTIONS = Path(__file__).parents[3] / "docs/api/openapi-python-client.yml"
_PACKAGE = "kindhours_client"
_MAIN_TAGS = {"Sign-in", "Activities", "Sign-ups", "Attendance", "Rosters", "Hours"}
_SECONDS = 30


def generate(url: str, folder: Path) -> None:
    """Write the package into ``folder``. Only the main job's tags are generated, to save time."""
    reference = requests.get(f"{url}/api/openapi.json", timeout=_SECONDS).json()
    assert "x-missing-services" not in reference["info"]
    reference["paths"] = {
        path: item
        for path, item in reference["paths"].items()
        if any(_MAIN_TAGS.intersection(item[key]["tags"]) for key in item.keys() - {"parameters"})
    }
    (folder / "openapi.json").write_text(json.dumps(reference))
    subprocess.run(
        [sys.executable, "-m", "openapi_python_client", "generate", "--fail-on-warning",
         "--path", "openapi.json", "--config", _OPTIONS, "--meta", "none"],
        cwd=folder, check=True,
    )  # fmt: skip


def _call(client: Any, operation: str, *path: str, **arguments: Any) -> Any:
    """Return the parsed response of ``tag.operation_id``, waiting out any 503."""
    send = import_module(f"{_PACKAGE}.api.{operation}").sync_detailed
    response = _wait_for(
        lambda: send(*path, client=client, **arguments), lambda row: row.status_code != 503
    )
    assert response.status_code < 300, response.parsed
    return response.parsed


def _wait_for(read: Callable[[], Any], is_ready: Callable[[Any], Any]) -> Any:
    deadline = time.monotonic() + _SECONDS
    while not is_ready(result := read()) and time.monotonic() < deadline:
        time.sleep(0.1)
    return result


def publish_to_roster(
    url: str,
    accounts: tuple[dict[str, str], dict[str, str]],
    organisation_id: str,
    now: datetime,
    move_clock: Callable[[datetime], None],
) -> Any:
    """Let an organiser and a volunteer hold a short shift, and return its roster once credited."""
    package, models = import_module(_PACKAGE), import_module(f"{_PACKAGE}.models")

    def sign_in(account: dict[str, str]) -> Any:
        body = models.SignInInput(**account)
        session = _call(package.Client(url), "sign_in.post_sessions", body=body)
        return package.AuthenticatedClient(url, token=session.access_token)

    def enter_code(operation: str) -> None:
        code = _call(organiser, "attendance.get_shift_code", shift_id)
        _call(volunteer, operation, body=models.ClaimInput(shift_id=shift_id, digits=code.digits))

    organiser, volunteer = map(sign_in, accounts)
    # Hours count in clock minutes: from 09:08:59.9 to 09:14:00.1 would be six of them.
    this_minute = now.replace(second=0, microsecond=0)
    shift = models.ShiftInput(
        start=this_minute + timedelta(minutes=5),
        end=this_minute + timedelta(hours=1),
        roles=[models.RoleInput(name="reader", places=3)],
    )
    activity = models.NewActivity(
        title="Reading hour",
        kind="culture",
        organisation_id=organisation_id,
        description="Read picture books aloud.",
        risks="None known.",
        address="Village library",
        shifts=[shift],
    )
    draft = _call(organiser, "activities.post_activities", body=activity)
    published = _call(organiser, "activities.post_activity_publish", draft.activity_id)
    shift_id = published.shifts[0].shift_id
    _call(volunteer, "sign_ups.post_shift_sign_ups", shift_id, body=models.SignUpInput())
    move_clock(shift.start)
    enter_code("attendance.post_check_ins")
    move_clock(shift.start + timedelta(minutes=5))
    enter_code("attendance.post_check_outs")
    return _wait_for(
        lambda: _call(organiser, "rosters.get_rosters", shift_id=shift_id).items,
        lambda lines: all(line.minutes_credited for line in lines),
    )
