"""The routes that file and decide cases respond as the first release did.

A case is a record that staff decide, such as a correction request. DECISIONS holds that
release's data and its recorded requests by subject; ``ReleaseReplay`` sends them to today's
code. A row of ``asked`` is [caller, method, path, body, status, response, events]. Sentences
that were deliberately reworded are replaced in the last two before comparing. The release also
showed a coordinator the finding about herself, which she must no longer see.
"""

from typing import Any

import pytest
from flask.testing import FlaskClient

from tests.integration.hours.release_replay import ReleaseReplay, load_recordings
from tests.integration.hours.service import HoursService
from tests.releases.earlier import EARLIER

pytestmark = pytest.mark.slow

DECISIONS = EARLIER[0] / "decisions.json.gz"
_HELD_EN = "; 170 more are over the limit of 540 minutes a day and will count once approved"
_HELD_ZH = "；另有 170 分钟超出每日 540 分钟的上限，经上级组织批准后计入"
_FINDING_ABOUT_HER = "966c54c9d1fea5062b8c3f29"
_APPROVERS = ("V222222", "V444444", "V555555")
REWORDED = dict(
    [
        ("40 minutes taken back: 已核对", "40 minutes reversed: 已核对"),
        ("撤销 40 分钟：已核对", "冲销 40 分钟：已核对"),
        (
            (
                "At “敬老院陪伴” 1 people served 120 minutes in the night, 23:00 to 5:00. "
                "Please find out whether the times are right."
            ),
            (
                "“敬老院陪伴” has 120 minutes recorded at night, between 23:00 and 5:00 "
                "(volunteers: 1). Check that the times are correct."
            ),
        ),
        *(
            (
                f"06:00–17:50 of the shift 06:00–17:50, {minutes} minutes count{note}",
                f"Attended 06:00–17:50 (shift 06:00–17:50), {minutes} minutes credited{note}",
            )
            for minutes, note in ((710, ""), (540, _HELD_EN))
        ),
        *(
            (
                f"06:00–17:50 的班次，06:00 签到、17:50 签退，计 {minutes} 分钟{note}",
                f"06:00–17:50 的场次，06:00 签到、17:50 签退，计 {minutes} 分钟{note}",
            )
            for minutes, note in ((710, ""), (540, _HELD_ZH))
        ),
        *(
            (
                (
                    "09:13–11:00 of the shift 09:00–12:00, 107 minutes count; "
                    f"entered afterwards by V111111, approved by {by}"
                ),
                (
                    "Attended 09:13–11:00 (shift 09:00–12:00), 107 minutes credited; "
                    f"back-entered by V111111, approved by {by}"
                ),
            )
            for by in _APPROVERS
        ),
        *(
            (
                f"09:00–12:00 的班次，补录 09:13–11:00，计 107 分钟；由 V111111 补录，{by} 批准",
                f"09:00–12:00 的场次，补录 09:13–11:00，计 107 分钟；由 V111111 补录，{by} 批准",
            )
            for by in _APPROVERS
        ),
    ]
)
"""Whole sentences for people that were reworded since the release, old to new."""


def reword(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: reword(item) for key, item in value.items()}
    if isinstance(value, list):
        return [reword(item) for item in value]
    return REWORDED.get(value, value)


def hide_own_finding(row: list[Any]) -> list[Any]:
    """Return a recorded row with the response that the subject of the finding gets today."""
    who, method, path, body, _, response, _ = row
    if (who, method) != ("she as coordinator", "GET"):
        return row
    if path.endswith(_FINDING_ABOUT_HER):
        problem = ["/problems/concerned-herself"] if path.startswith("/api/") else None
        return [who, method, path, body, 403, problem, []]
    if path.partition("?")[0] == "/api/v1/findings" and not response["next_cursor"]:
        others = [item for item in response["items"] if item["finding_id"] != _FINDING_ABOUT_HER]
        return [who, method, path, body, 200, response | {"items": others}, []]
    return row


@pytest.mark.parametrize("subject", load_recordings(DECISIONS))
def test_responses_match_the_first_release(
    subject: str, service: HoursService, api: FlaskClient, bearer: Any
) -> None:
    recorded = load_recordings(DECISIONS)[subject]
    recorded["asked"] = [
        hide_own_finding([*row[:5], *reword(row[5:])]) for row in recorded["asked"]
    ]
    recording = ReleaseReplay(recorded, service.database, api, bearer)
    service.clock.now = recording.now
    assert "\n".join(recording.differences()) == ""
