"""Search ignores case, accents, spaces and punctuation in names, titles and addresses."""

from urllib.parse import quote

import pytest

from shared.contracts.volunteers import VolunteerChanged
from shared.ids import id_from
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields, volunteer_state
from tests.integration.activities.scenario import ShiftScenario

NAMES = (
    ("Anne-Marie Dupont", ["annemariedupont", "amd"]),
    ("O'Brien Mary", ["obrienmary", "om"]),
    ("José Núñez", ["josenunez", "jn"]),
    ("阿依古丽·买买提", ["ayigulimaimaiti", "ayglmmt"]),
    ("王芳", ["wangfang", "wf"]),
    ("Greta Strauß", ["gretastrauss", "gs"]),
)
SEARCHES = (
    ("Anne-Marie Dupont", "anne‑marie"),
    ("Anne-Marie Dupont", "Anne Marie"),
    ("O'Brien Mary", "o’brien"),
    ("José Núñez", "NÚÑEZ"),
    ("José Núñez", "nunez"),
    ("阿依古丽·买买提", "阿依古丽•买买提"),
    ("阿依古丽·买买提", "古丽・买"),
    ("阿依古丽·买买提", "阿依古丽买买提"),
    ("王芳", "王　芳"),
    ("王芳", "wang fang"),
    ("Greta Strauß", "strauß"),
)


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service, people=len(NAMES), places=len(NAMES))
    for number, (name, pinyin) in enumerate(NAMES):
        volunteer_id = id_from("v", str(number))
        state = volunteer_state(volunteer_id, name=name, pinyin=pinyin, revision=2)
        service.deliver(VolunteerChanged, state)
    return scenario


def test_volunteers_are_found_on_rosters_and_on_the_days_page(scenario: ShiftScenario) -> None:
    for name, text in SEARCHES:
        path = f"/rosters?shift_id={scenario.shift_id}&q={quote(text)}"
        response = scenario.service.request("GET", path, by=scenario.organiser_headers())
        assert [person["name"] for person in response.json["items"]] == [name], text
        page = organiser_browser(scenario.service).get(f"/onsite/{scenario.shift_id}", {"q": text})
        assert [person.text for person in page.html.select(".day-row strong")] == [name], text


@pytest.mark.parametrize(
    "text", ["世界读书日•朗读", "世界读书日朗读", "cafe", "CAFÉ", "新昌 路8号"]
)
def test_activities_are_found_by_title_and_address(service: ActivitiesService, text: str) -> None:
    fields = {"title": "“世界读书日”·朗读（Café）", "address": "新昌路 8 号"}
    activity = service.publish_activity(**fields, shifts=[shift_fields(service)])
    service.publish_activity(title="义诊")
    items = service.request("GET", f"/activities?q={quote(text)}").json["items"]
    assert [item["activity_id"] for item in items] == [activity["activity_id"]]
