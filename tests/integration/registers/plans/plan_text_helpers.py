"""Helpers that test_plan_text.py shares with other test files."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.registers.office_records import USER_ID
from tests.integration.registers.plans.plans_helpers import COORDINATOR
from tests.unit.registers.sample_events import TOWN

TEXT = """湖镇妇联2026年工作计划
今年，镇妇联围绕中心工作，服务妇女和家庭。
一、提升妇女技能
1、3月至5月，举办两期家政培训班。
2、开展美丽庭院评比，为100户挂牌。
二、做好维权服务
1、6月，开展普法宣传活动5场。
湖镇妇联
2026年1月8日"""


@pytest.fixture
def office(app, visitor):
    return visitor(app, USER_ID, COORDINATOR, language="en")


@pytest.fixture
def call(client, bearer) -> Callable[..., Any]:
    def request(method, path, body=None, grants=tuple(COORDINATOR), **headers):
        headers = bearer(USER_ID, list(grants), "en") | headers
        return client.open(f"/api/v1/{path}", method=method, json=body, headers=headers)

    return request


def words(call, year=2026):
    blocks = call("GET", f"plans/{year}/text").json["blocks"]
    return "".join(block["marker"] + block["text"] for block in blocks)


def block_with(blocks, text):
    return next(block["block_id"] for block in blocks if text in block["text"])


def review_of(office, text):
    form = office.get(f"/desk/plan/import?organisation_id={TOWN}").forms[0]
    form["text"] = text
    return form.submit().follow()
