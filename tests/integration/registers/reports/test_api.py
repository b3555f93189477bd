"""The work report's API: sentences, the rows behind each figure, exports and retries."""

import io
from collections.abc import Callable
from typing import Any

import pytest
from docx import Document
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.tables import read_sheets
from tests.conftest import SettableClock
from tests.databases import build_once
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY, season
from tests.integration.shared.repeating import two_tries
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE, event

Bearer = Callable[..., dict[str, str]]
YEAR = "/api/v1/reports/2026"
COMMANDS = {
    "sentences": {"text": "宣讲进村，120名群众到场。"},
    "sections": {"title": "思想引领"},
    "send": {},
}


@pytest.fixture(autouse=True)
def tree(store: Store, deliver: Deliver) -> None:
    """A town with a village, and what was done in it."""
    build_once(store.database, "town with a season", lambda: add_town(deliver))


def add_town(deliver: Deliver) -> None:
    for key, path, level in ((TOWN, ABOVE, "town"), (VILLAGE, PATH, "village")):
        known = {"organisation_id": key, "path": path, "level": level, "name": level}
        deliver([event(sample_events.volunteers.OrganisationChanged, **known, status="active")])
    deliver(season())


@pytest.fixture
def who(bearer: Bearer) -> dict[str, str]:
    return bearer("0" * 24, [("coordinator", ABOVE)])


def test_it_says_what_happened(client: FlaskClient, who: dict[str, str]) -> None:
    found: Any = client.get(YEAR, headers=who).json
    assert [one["text"] for one in found["sentences"]] == [
        "开展活动1场，服务群众120人次，发放慰问款物500元。",
        "参与志愿者2人，服务2人次，共2.5小时。",
        "举办1期培训1人次。",
        "志愿者获得荣誉1人次，县级1人次。",
    ]
    english: Any = client.get(YEAR, headers={**who, "Accept-Language": "en"}).json
    assert english["sentences"][1]["text"] == "2 volunteers, 2 attendances, 2.5 hours."


@pytest.mark.parametrize(("half", "sessions"), [(1, 0), (2, 1)])
def test_each_figure_has_its_list(
    client: FlaskClient, who: dict[str, str], half: int, sessions: int
) -> None:
    found: Any = client.get(f"{YEAR}?half={half}", headers=who).json
    figures = [figure for one in found["sentences"] for figure in one["figures"]]
    assert figures
    for figure in figures:
        listed: Any = client.get(figure["lines"], headers=who).json
        assert listed["value"] == figure["value"], figure
    assert sum("开展活动" in one["text"] for one in found["sentences"]) == sessions


def test_as_word_it_has_the_sentences_and_the_tables(
    client: FlaskClient, who: dict[str, str]
) -> None:
    answer = client.get(f"{YEAR}?format=docx&half=2", headers=who)
    paper = Document(io.BytesIO(answer.data))
    properties = paper.core_properties
    assert (properties.title, properties.author) == ("town2026年下半年工作总结", "")
    texts = [line.text for line in paper.paragraphs]
    assert texts[0] == "town2026年下半年工作总结"
    assert texts[1].endswith("town共开展各类活动1场，服务群众120人次，发放慰问款物500元。")
    sources, months, units, _ = paper.tables
    assert [cell.text for cell in sources.rows[2].cells] == ["", "120", "人次", "清点"]
    assert [cell.text for cell in months.rows[1].cells][:3] == ["7", "1", "120"]
    assert [row.cells[0].text for row in units.rows] == ["组织", "village"]


def test_the_year_before_stands_in_the_tables_once_there_is_one(
    client: FlaskClient, who: dict[str, str], deliver: Deliver
) -> None:
    deliver([sample_events.activity("before", JULY.replace(year=2025))])
    paper = Document(io.BytesIO(client.get(f"{YEAR}?format=docx", headers=who).data))
    sources, months, *_ = paper.tables
    assert [cell.text for cell in sources.rows[1].cells][1:] == ["1", "场", "系统记录", "1"]
    assert [cell.text for cell in months.rows[1].cells][:4] == ["7", "1", "1", "120"]


def test_as_excel_too(client: FlaskClient, who: dict[str, str]) -> None:
    answer = client.get(f"{YEAR}?format=xlsx", headers=who)
    sheets = read_sheets("report.xlsx", answer.data)
    assert [sheet.name for sheet in sheets] == ["总结", "数字来源", "按月", "按组织"]


@pytest.mark.parametrize(
    ("address", "status", "said"),
    [
        ("/api/v1/reports/20x6", 404, "年份应为四位数字"),
        ("/api/v1/reports/99999", 404, "年份应为四位数字"),
        ("/api/v1/reports/²⁰²⁶", 404, "年份应为四位数字"),
        (f"{YEAR}?half=3", 422, "half"),
        (f"{YEAR}?half=one", 422, "half"),
        (f"{YEAR}?format=pdf", 422, "format"),
        (f"{YEAR}?organisation_id=x", 422, "organisation_id"),
        (f"{YEAR}?organisation_id={'f' * 24}", 404, "未找到该组织"),
        (f"{YEAR}?halve=1", 422, "halve"),
    ],
)
def test_what_makes_no_sense_is_said(
    client: FlaskClient, who: dict[str, str], address: str, status: int, said: str
) -> None:
    answer = client.get(address, headers=who)
    assert answer.status_code == status
    assert said in answer.get_data(as_text=True)


def test_an_organisation_out_of_reach_is_refused(client: FlaskClient, bearer: Bearer) -> None:
    village = bearer("0" * 24, [("coordinator", PATH)])
    assert client.get(f"{YEAR}?organisation_id={TOWN}", headers=village).status_code == 403
    assert client.get(YEAR, headers=village).json["organisation"] == "village"  # type: ignore[index]
    assert client.get(YEAR, headers=bearer("0" * 24)).status_code == 403
    assert client.get(YEAR).status_code == 401


@pytest.mark.parametrize("command", COMMANDS)
def test_a_repeat_gets_the_first_answer(
    command: str,
    store: Store,
    client: FlaskClient,
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> None:
    who = bearer("0" * 24, [("coordinator", ABOVE)])
    first, again = two_tries(
        lambda key: client.post(f"{YEAR}/{command}", json=COMMANDS[command], headers=who | key),
        store.database,
        clock,
    )
    assert again == first
