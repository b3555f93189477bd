"""A night of help requests on the whole system, with outages and a stand-in for the SMS vendor."""

import re
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
import requests
from rich.console import Console

from deploy.demo.temporary_stack import open_demo_stack
from deploy.demo.waiting import wait_for
from tests.browser.scene import ZONE, Scene
from tests.browser.scene_desk import set_up_desk
from tests.integration.notifications.vendors import vendors

MARKER = "he-broke-the-door"
SMS = {
    "SMS_APP_ID": "1400006666",
    "SMS_SECRET_ID": "our-id",
    "SMS_SECRET_KEY": "our-secret",
    "SMS_SIGN": "爱心计时",
    "SMS_TEMPLATE": "1110",
    "SMS_ALERT_TEMPLATE": "3330",
}


@pytest.mark.timeout(400)
def test_requests_and_alerts_survive_a_crowd_and_restarts():
    with (
        vendors() as vendor,
        open_demo_stack(
            1, Console(quiet=True), settings=SMS | {"SMS_ADDRESS": vendor.address}
        ) as demo,
    ):
        scene = Scene(demo)
        page = requests.get(f"{scene.url}/help", timeout=30).text
        assert "tel:12338" in page
        assert "<form" not in page
        staff_county_and_city(scene)
        check_escalation(scene, vendor)
        check_crowd(scene)
        check_outage(scene)
        logs = {path.stem: path.read_text() for path in demo.stack.folder.glob("logs/*.log")}
        assert "/help" not in logs["nginx"]
        assert MARKER not in str([logs, vendor.texts])


def post(scene, **values):
    return requests.post(f"{scene.url}/help?lang=en", {"story": MARKER, **values}, timeout=60)


def receipt_in(response):
    assert response.status_code == 200
    return re.search(r'id="receipt">([\d ]{19})<', response.text)[1]


def staff_county_and_city(scene):
    set_up_desk(scene)
    administrator, colleague, member = (
        scene.people["administrator"],
        scene.people["colleague"],
        scene.organiser,
    )
    city = {"organisation_id": administrator.organisation_id}
    for person in (colleague, member):
        scene.post(
            "grants",
            {**city, "volunteer_id": person.volunteer_id, "role": "coordinator"},
            administrator,
        )
        login = {"phone": person.phone, "password": person.password}
        person.token = scene.client.send_ok("POST", "/api/v1/sessions", login)["access_token"]
    scene.settle()
    seat = scene.post("desk-members", {**city, "volunteer_id": member.volunteer_id}, colleague)
    scene.post(f"desk-members/{seat['desk_member_id']}/confirm", None, administrator)
    scene.post(
        f"desk-members/{scene.known['desk_member_id']}/set_contact",
        {"hours": "8:30-17:00"},
        scene.coordinator,
    )


def check_escalation(scene, vendor):
    def texts_to(person):
        return [text for text in vendor.texts if text["PhoneNumberSet"] == [f"+86{person.phone}"]]

    county, city, now = scene.coordinator, scene.organiser, scene.clock.now()
    holidays = (datetime(year, 10, 1, 2, tzinfo=ZONE) for year in (now.year, now.year + 1))
    scene.clock.move_to(next(holiday for holiday in holidays if holiday > now))
    vendor.answers["3330"] = "FailedOperation.TemplateIncorrectOrUnapproved"
    page = post(scene, dangers="violence").text
    assert all(text in page for text in ("tel:110", "8:30-17:00", "cannot promise"))
    scene.post("incidents", {"what": MARKER, "dangers": ["minor"]}, scene.people["volunteer"])
    wait_for(lambda: len(texts_to(county)) == 2, "SMS to the county")
    assert {text["TemplateId"] for text in vendor.texts} == {"1110"}
    assert not texts_to(city)
    vendor.answers.clear()
    scene.theatre.stack.process("registers.worker").kill_group()
    scene.pass_by(minutes=30)
    wait_for(lambda: len(vendor.texts) == 7, "the second round", seconds=120)
    assert [len(texts_to(person)) for person in (county, city, scene.people["volunteer"])] == [
        4,
        2,
        1,
    ]
    assert all(text["TemplateParamSet"] == [] for text in vendor.texts)


def check_crowd(scene):
    with ThreadPoolExecutor(30) as crowd:  # everyone taps twice
        receipts = {*crowd.map(lambda tap: receipt_in(post(scene, command=tap // 2)), range(60))}
    assert len(receipts) == 30
    cases = scene.get("help-requests", scene.coordinator)["items"]
    assert sum(case["channel"] == "web" for case in cases) == 31
    page = post(scene, form="lookup", receipt=receipts.pop()).text
    assert "Received" in page
    assert MARKER not in page


def check_outage(scene):
    web = scene.theatre.stack.process("registers.web")

    def refused():
        web.kill_group()  # the supervisor restarts it
        response = post(scene, command="during the outage")
        return response.status_code == 503 and all(
            text in response.text
            for text in ("tel:110", "tel:12338", "quick-exit", "may not have reached us")
        )

    wait_for(refused, "the error page")
