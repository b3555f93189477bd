"""A pasted name that resembles a listed one is a question, whose answer is remembered."""

from typing import Any

import pytest

from services.activities.store.inventory import INVENTORY
from shared.people.directory import Directory
from shared.people.similar_names import SimilarNames
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, TOWN
from tests.integration.activities.scenario import ShiftScenario
from tests.support.database_commands import count_examined

YAN, LAN = "a1" * 12, "a2" * 12
ELSEWHERE = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    service.put_volunteer(YAN, name="黄小燕")
    service.put_volunteer(LAN, name="孙兰")
    return ShiftScenario(service, people=0, places=20)


def paste(scenario: ShiftScenario, *lines: str, **fields: Any) -> list[Any]:
    text = "\n".join(f"{number}. {line}" for number, line in enumerate(lines, 1))
    body = {"text": text, "word": "接龙", "adults": True, **fields}
    path = f"/shifts/{scenario.shift_id}/pasted-list"
    response = scenario.service.request("POST", path, body, by=scenario.organiser_headers())
    assert response.status_code == 200, response.json
    return list(response.json["rows"])


def preview(scenario: ShiftScenario, *lines: str) -> list[str]:
    """Describe each row by its person, as "new", or by its candidates and a question mark."""

    def describe(row: Any) -> str:
        if row["person"]:
            return "new" if row["new"] else row["person"]["name"]
        return " ".join(person["name"] for person in row["found"]) + "?"

    return [describe(row) for row in paste(scenario, *lines, dry_run=True)]


def answer(scenario: ShiftScenario, line: str, volunteer_id: str, **fields: Any) -> str:
    choices = [{"row": 0, "volunteer_id": volunteer_id}]
    return str(paste(scenario, line, choices=choices, **fields)[0]["outcome"])


def stored_names(scenario: ShiftScenario) -> list[str]:
    return list(scenario.service.store.remembered_names.rows.distinct("name"))


def test_sound_alikes_and_nicknames_are_questions(scenario: ShiftScenario) -> None:
    scenario.service.put_volunteer(name="黄筱艳", **ELSEWHERE)
    lines = (
        "黄晓燕",
        "黄晓燕 女 46",
        "桥头村黄小燕 女 46",
        "AAA建材黄小燕",
        "建材黄晓燕",
        "小燕妈妈",
    )
    assert preview(scenario, *lines) == ["黄小燕?"] * len(lines)
    assert preview(scenario, "燕子-黄小燕", "孙兰（兰花）") == [
        "黄小燕?",
        "黄小燕",
        "孙兰",
        "孙兰?",
    ]
    assert preview(scenario, "黄小燕🌹、赵小红", "钱英 和孙兰一起") == [
        "黄小燕",
        "new",
        "new",
        "孙兰?",
    ]


def test_an_answer_holds_for_the_same_text_in_the_same_office(scenario: ShiftScenario) -> None:
    assert answer(scenario, "黄晓燕", YAN) == "done"
    assert answer(scenario, "AAA建材", LAN) == "done"
    assert preview(scenario, "黄晓燕🌹 晚到", "AAA建材") == ["黄小燕", "孙兰"]
    assert preview(scenario, "黄晓燕 女 30", "黄晓燕 请假", "AAA保险") == [
        "黄小燕?",
        "黄小燕?",
        "?",
    ]
    county = ShiftScenario(scenario.service, people=0, hours=73, organisation_id=COUNTY)
    assert preview(county, "黄晓燕") == ["黄小燕?"]
    scenario.service.put_organisation(TOWN, status="closed", successor_id=COUNTY, revision=9)
    assert preview(county, "黄晓燕") == ["黄小燕"]
    answer(county, "黄晓燕", LAN)
    assert preview(county, "黄晓燕") == ["孙兰"]


def test_a_new_volunteer_replaces_the_answer(scenario: ShiftScenario) -> None:
    answer(scenario, "黄晓燕", YAN)
    assert stored_names(scenario) == ["黄晓燕"]
    paste(scenario, "黄晓燕", choices=[{"row": 0, "new": True}])
    assert (preview(scenario, "黄晓燕"), stored_names(scenario)) == (["黄晓燕"], [])


def test_previews_refusals_namesakes_and_strangers_are_not_remembered(
    scenario: ShiftScenario,
) -> None:
    service = scenario.service
    assert answer(scenario, "黄晓燕", YAN, dry_run=True) == "done"
    assert answer(scenario, "黄晓燕", service.put_volunteer(status="suspended")) == "refused"
    assert answer(scenario, "孙兰", service.put_volunteer(name="孙兰")) == "done"
    assert answer(scenario, "开心果", service.put_volunteer(**ELSEWHERE)) == "done"
    assert stored_names(scenario) == []


def test_an_answer_follows_her_profile(scenario: ShiftScenario) -> None:
    service = scenario.service
    answer(scenario, "开心果", YAN)
    later = ShiftScenario(service, people=0, hours=73)
    merged = {"merged_into": LAN, "merge_chain": [LAN], "merge_targets": [LAN]}
    separated = {"merged_into": None, "merge_chain": [], "merge_targets": [LAN]}
    states = (
        ({"status": "left", **merged}, "孙兰"),
        (separated, "黄小燕"),
        ({"status": "suspended"}, "黄小燕?"),
        (ELSEWHERE, "?"),
        ({"status": "left", "closed": "deceased"}, "?"),
    )
    for revision, (state, expected) in enumerate(states, 2):
        service.put_volunteer(YAN, name="黄小燕", revision=revision, **state)
        assert preview(later, "开心果") == [expected], state
    erase(ServiceData("activities", service.store.database, INVENTORY, (), ""), Redactor([YAN], []))
    assert stored_names(scenario) == []


def test_a_program_that_describes_a_new_person_gets_no_question(scenario: ShiftScenario) -> None:
    answer(scenario, "黄晓燕 女 46", YAN)
    body = {"people": [{"written": "黄晓燕 女 46"}], "word": "网站报名"}
    path = f"/shifts/{scenario.shift_id}/entries"
    response = scenario.service.request("POST", path, body, by=scenario.organiser_headers())
    assert [(row["outcome"], row["new"]) for row in response.json["rows"]] == [("done", True)]


def test_the_search_reads_the_names_once_and_none_of_another_county(
    service: ActivitiesService,
) -> None:
    people = service.store.people.rows
    people.insert_many({"name": f"黄小{chr(0x71D5 + n)}", **ELSEWHERE} for n in range(100))
    service.put_volunteer(YAN, name="黄小燕")
    search = SimilarNames(Directory(people, [PATHS[COUNTY]], service.clock.now.date()))
    results = []
    texts = ["黄晓燕", *["赵小红"] * 200]
    examined = count_examined(people.database, lambda: results.extend(map(search.find, texts)))
    assert [person["_id"] for result in results for person in result] == [YAN]
    assert (examined.keys < 20, examined.documents) == (True, 1)
