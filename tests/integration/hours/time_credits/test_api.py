"""The time-credit API: wallets, statements, donations and transfers.

Time credits are spendable minutes, kept in wallets. VOLUNTEER (V000001, wallet LI) starts with
100 and leads TEAM. THIRD is a member of the team, and OTHER (V000002, wallet WANG) is not. POOL
is the town's donation pool. ``send(method, path, who, **body)`` calls the API, ``fill`` funds a
wallet, and ``wallets`` returns the balances by name.
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.hours.core.time_credits.domain.journals import (
    build_cap_donation,
    build_earning,
    build_earning_reversal,
    build_time_credit_journal,
)
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import AT, HoursService
from tests.integration.hours.time_credits.wallets import (
    NUMBERS,
    TEAM,
    THIRD,
    fill,
    open_office,
    post,
    wallets,
)
from tests.support.weak_sessions import session_headers
from tests.unit.hours.attendances import attendance

Send = Callable[..., Any]
LI, WANG, POOL = f"volunteer:{VOLUNTEER}", f"volunteer:{OTHER}", f"pool:{TOWN}"


@pytest.fixture
def send(service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Send:
    """Return a function that calls the time-credit API, by default as VOLUNTEER."""
    open_office(service)
    fill(service, **{f"volunteer__{VOLUNTEER}": 100})

    def call(
        method: str, path: str, who: str = VOLUNTEER, language: str = "zh", **body: Any
    ) -> Any:
        headers = bearer(who, language=language) | {"Accept-Language": language}
        return api.open(
            f"/api/v1/currency{path}", method=method, headers=headers, json=body or None
        )

    return call


def test_wallet_shows_its_balance_and_limits(send: Send) -> None:
    assert send("GET", "/me").get_json() == {
        "volunteer_id": VOLUNTEER,
        "minutes": 100,
        "earned": 100,
        "received": 0,
        "spent": 0,
        "frozen": None,
        "cap_minutes": 90_000,  # by default, a wallet holds 1,500 hours at most
        "redeem_from": 6_000,  # and rewards need 100 hours of service
        "teams": [
            {"team_id": TEAM, "name": "湖滨队", "leads": True, "minutes": 0, "earned": 0,
             "received": 0, "spent": 0, "frozen": None},
        ],
    }  # fmt: skip
    nobody = send("GET", "/me", who="9" * 24).get_json()
    assert (nobody["minutes"], nobody["teams"]) == (0, [])


def test_donation_goes_to_the_volunteers_organisation(send: Send, service: HoursService) -> None:
    response = send("POST", "/donations", minutes=40, reason="给敬老院")
    assert response.status_code == 201
    line = response.get_json()
    assert (line["kind"], line["minutes"]) == ("donate", -40)
    assert line["explanation"] == "捐赠 40 分钟给“湖镇”：给敬老院"
    assert {name: wallets(service)[name] for name in (LI, POOL)} == {LI: 60, POOL: 40}
    given = send("GET", "/me").get_json()
    assert (given["earned"], given["spent"], given["minutes"]) == (100, 40, 60)


def test_member_gives_to_the_team_and_only_its_leader_donates_from_it(
    send: Send, service: HoursService
) -> None:
    assert send("POST", "/donations", minutes=30, team_id=TEAM).status_code == 201
    assert send("POST", "/donations", who=OTHER, minutes=1, team_id=TEAM).status_code == 403
    assert send("GET", f"/teams/{TEAM}", who=THIRD).get_json()["minutes"] == 30
    team = f"/teams/{TEAM}/donations"
    assert send("POST", team, who=THIRD, minutes=10).status_code == 403
    assert send("POST", team, minutes=31).status_code == 409
    assert send("POST", team, minutes=10).get_json()["explanation"] == "捐赠 10 分钟给“湖镇”"
    assert wallets(service)[f"team:{TEAM}"] == 20
    lines = send("GET", f"/teams/{TEAM}/statement", who=THIRD, language="en").get_json()["items"]
    assert [line["explanation"] for line in lines] == [
        "10 minutes donated to 湖镇",
        "30 minutes donated by V000001",
    ]


def test_transfer_finds_the_recipient_by_number(send: Send, service: HoursService) -> None:
    response = send("POST", "/transfers", number=NUMBERS[OTHER], minutes=1)
    assert response.get_json()["explanation"] == "转给“V000002”1 分钟"
    assert {name: wallets(service)[name] for name in (LI, WANG)} == {LI: 99, WANG: 1}
    [line] = send("GET", "/me/statement", who=OTHER, language="en").get_json()["items"]
    assert line["explanation"] == "1 minute transferred by V000001"


@pytest.mark.parametrize(
    ("path", "body", "status"),
    [
        ("/donations", {"minutes": 0}, 422),
        ("/donations", {"minutes": -5}, 422),
        ("/donations", {"minutes": 2.5}, 422),
        ("/donations", {"minutes": "5"}, 422),
        ("/donations", {"minutes": True}, 422),
        ("/donations", {"minutes": 10**18}, 422),
        ("/donations", {"minutes": 10**40}, 422),
        ("/donations", {}, 422),
        ("/donations", {"minutes": 5, "team_id": "f" * 24}, 404),
        ("/donations", {"minutes": 5, "team_id": {"$ne": 1}}, 422),
        ("/donations", {"minutes": 5, "reason": "x" * 201}, 422),
        ("/donations", {"minutes": 5, "into": "volunteer:me"}, 422),
        ("/donations", {"minutes": 101}, 409),
        ("/transfers", {"minutes": 5}, 422),
        ("/transfers", {"minutes": 5, "number": "V999999"}, 404),
        ("/transfers", {"minutes": 5, "number": {"$gt": ""}}, 422),
        ("/transfers", {"minutes": 5, "number": NUMBERS[VOLUNTEER]}, 422),
        ("/transfers", {"minutes": 101, "number": NUMBERS[OTHER]}, 409),
        (f"/teams/{'f' * 24}/donations", {"minutes": 5}, 404),
    ],
)
def test_invalid_request_is_refused_and_changes_no_wallet(
    send: Send, service: HoursService, path: str, body: dict[str, Any], status: int
) -> None:
    before = wallets(service)
    response = send("POST", path, **body)
    assert response.status_code == status, response.get_data(as_text=True)[:300]
    assert wallets(service) == before


def test_transfer_cannot_exceed_the_recipients_cap(send: Send, service: HoursService) -> None:
    fill(service, **{f"volunteer__{OTHER}": 90_000 - 20})  # 20 below the default cap
    refused = send("POST", "/transfers", number=NUMBERS[OTHER], minutes=21, language="en")
    assert refused.status_code == 409
    assert "can receive up to 20 min" in refused.get_json()["detail"]
    assert send("POST", "/transfers", number=NUMBERS[OTHER], minutes=20).status_code == 201


def test_suspended_volunteers_and_ended_teams_cannot_receive(
    send: Send, service: HoursService
) -> None:
    service.database["people"].update_one({"_id": OTHER}, {"$set": {"status": "suspended"}})
    service.database["teams"].update_one({"_id": TEAM}, {"$set": {"status": "ended"}})
    assert send("POST", "/transfers", number=NUMBERS[OTHER], minutes=5).status_code == 404
    assert send("POST", "/donations", minutes=5, team_id=TEAM).status_code == 404


def test_frozen_wallet_refuses_a_donation_and_shows_the_reason(
    send: Send, service: HoursService
) -> None:
    service.store.transaction(
        lambda session: service.store.wallets.freeze(
            LI, by="x", at=AT, reason="核查中", session=session
        )
    )
    refused = send("POST", "/donations", minutes=5)
    assert (refused.status_code, refused.get_json()["type"]) == (409, "/problems/purse-frozen")
    assert send("GET", "/me").get_json()["frozen"] == "核查中"


def test_volunteer_who_is_not_replicated_yet_gets_503(send: Send) -> None:
    assert send("POST", "/donations", who="9" * 24, minutes=5).status_code == 503


def test_statement_explains_each_journal_in_both_languages(
    send: Send, service: HoursService
) -> None:
    service.credit(attendance(volunteer_id=OTHER, organisation_id=TOWN, organisation_path=PATH))
    [credit] = service.journals()
    earning = build_earning(credit, 148, AT)
    post(
        service,
        earning,
        build_cap_donation(earning, 48, TOWN, AT),
        build_earning_reversal(earning, "不在现场", AT),
    )
    fill(service, **{WANG.replace(":", "__"): 200})
    shop = f"shop:{TOWN}"
    post(
        service,
        build_time_credit_journal(
            "redeem:1", "redeem", {WANG: -60, shop: 60}, at=AT, reason="洗衣液"
        ),
        build_time_credit_journal("give_back:1", "give_back", {WANG: 60, shop: -60}, at=AT),
        build_time_credit_journal(
            "expire:1", "expire", {WANG: -1, f"expired:{TOWN}": 1}, at=AT, refers="2025-05"
        ),
    )
    published = {
        language: {
            item["kind"]: item["explanation"]
            for item in send("GET", "/me/statement", OTHER, language).get_json()["items"]
            if item["refers"] != "x-000"
        }
        for language in ("zh", "en")
    }
    assert published["zh"] == {
        "earn": "2026-05-03 “敬老院陪伴”公示期满，获得 148 分钟",
        "cap": "2026-05-03 “敬老院陪伴”所得超过上限，48 分钟捐入“湖镇”公益池",
        "earn_reversal": "2026-05-03 “敬老院陪伴”的时长已冲销，扣回 148 分钟：不在现场",
        "redeem": "兑换支出 60 分钟：洗衣液",
        "give_back": "兑换取消，退回 60 分钟",
        "expire": "2025-05 以前所得的 1 分钟已过期",
    }
    assert published["en"] == {
        "earn": "148 minutes earned for “敬老院陪伴” on 2026-05-03, after public notice",
        "cap": "48 minutes from “敬老院陪伴” on 2026-05-03 exceeded the wallet limit "
        "and went to the donation pool of 湖镇",
        "earn_reversal": "148 minutes deducted: the hours for “敬老院陪伴” on 2026-05-03 "
        "were reversed: 不在现场",
        "redeem": "60 minutes spent on a reward: 洗衣液",
        "give_back": "60 minutes refunded for a cancelled reservation",
        "expire": "1 minute received before 2025-05 expired",
    }


def test_statement_is_paginated(send: Send, service: HoursService) -> None:
    for _ in range(4):
        fill(service, **{f"volunteer__{VOLUNTEER}": 1})
    seen: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        block = send("GET", f"/me/statement?limit=2{cursor and '&cursor=' + cursor}").get_json()
        seen += [item["journal_id"] for item in block["items"]]
        cursor = block["next_cursor"]
    assert len(seen) == len(set(seen)) == 5  # with the fixture's first 100 minutes
    # Invalid cursors: no Base64, then the encoded [], [1,2] and [null,null].
    for wrong in ("x", "W10", "WzEsMl0", "W251bGwsbnVsbF0"):
        assert send("GET", f"/me/statement?cursor={wrong}").status_code == 422


def test_recipient_is_notified_once_with_only_the_senders_number(
    send: Send, service: HoursService
) -> None:
    assert send("POST", "/transfers", number=NUMBERS[OTHER], minutes=7, reason="谢谢")
    assert send("POST", "/transfers", number=NUMBERS[OTHER], minutes=1000).status_code == 409
    blocks = service.database["currency_journals"].find({"outbox": {"$exists": True}})
    [published] = [
        event
        for block in blocks
        for event in unpack_events(block["outbox"])
        if event["type"] == "hours.minutes_received"
    ]
    assert published["data"].pop("number").startswith("V"), "no name, no id"
    assert published["data"] == {"volunteer_id": OTHER, "minutes": 7, "reason": "谢谢"}
    assert VOLUNTEER not in str(published["data"])


@pytest.mark.parametrize(
    ("proof", "path", "body", "status"),
    [
        ("staff", "/transfers", {"number": NUMBERS[OTHER]}, 403),
        ("staff", "/donations", {}, 403),
        ("phone", "/donations", {}, 201),
        ("phone", f"/teams/{TEAM}/donations", {}, 403),
    ],
)
@pytest.mark.usefixtures("send")
def test_unconfirmed_account_gives_away_no_more_than_its_proof_allows(
    service, api, token_keys, clock, proof, path, body, status
):
    fill(service, **{f"team__{TEAM}": 100})
    before, headers = wallets(service), session_headers(VOLUNTEER, token_keys, clock, proof=proof)
    response = api.post(f"/api/v1/currency{path}", headers=headers, json={"minutes": 10, **body})
    assert response.status_code == status
    if status == 403:
        assert (response.json["type"], wallets(service)) == (
            "/problems/confirmation-needed",
            before,
        )
