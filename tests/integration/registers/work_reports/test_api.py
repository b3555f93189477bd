"""The work report's API: sentences, the rows behind each figure, exports and retries.

The caller is the town's coordinator unless stated. A figure's ``lines`` is the URL of the rows
behind it. ``retry_after_crash`` sends a command, drops its stored response and sends it again.

The sample season (figures/season.py) has a talk in July with 120 guests, 500 yuan given and two
credited volunteers (90 and 60 minutes), a course with one learner, and one valid honour.
"""

import io
from collections.abc import Callable
from typing import Any

import pytest
from docx import Document
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.spreadsheets import read_sheets
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY
from tests.integration.registers.work_reports.api_helpers import YEAR, organisation_tree
from tests.integration.shared.retries import retry_after_crash
from tests.support.settable_clock import SettableClock
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE_PATH

__all__ = ["organisation_tree"]

Bearer = Callable[..., dict[str, str]]
COMMANDS = {
    "sentences": {"text": "宣讲进村，120名群众到场。"},
    "sections": {"title": "思想引领"},
    "send": {},
}


@pytest.fixture
def headers(bearer: Bearer) -> dict[str, str]:
    return bearer("0" * 24, [("coordinator", TOWN_PATH)])


def test_report_states_the_years_figures_in_both_languages(
    client: FlaskClient, headers: dict[str, str]
) -> None:
    report: Any = client.get(YEAR, headers=headers).json
    assert [sentence["text"] for sentence in report["sentences"]] == [
        "开展活动1场，服务群众120人次，发放慰问款物500元。",
        "参与志愿者2人，服务2人次，共2.5小时。",
        "举办1期培训1人次。",
        "志愿者获得荣誉1人次，县级1人次。",
    ]
    english: Any = client.get(YEAR, headers={**headers, "Accept-Language": "en"}).json
    assert english["sentences"][1]["text"] == "2 volunteers, 2 attendances, 2.5 hours."


@pytest.mark.parametrize(("half", "sessions"), [(1, 0), (2, 1)])
def test_each_figure_equals_the_list_it_links_to(
    client: FlaskClient, headers: dict[str, str], half: int, sessions: int
) -> None:
    report: Any = client.get(f"{YEAR}?half={half}", headers=headers).json
    figures = [figure for sentence in report["sentences"] for figure in sentence["figures"]]
    assert figures
    for figure in figures:
        listed: Any = client.get(figure["lines"], headers=headers).json
        assert listed["value"] == figure["value"], figure
    assert sum("开展活动" in sentence["text"] for sentence in report["sentences"]) == sessions


def test_word_export_has_the_sentences_and_the_tables(
    client: FlaskClient, headers: dict[str, str]
) -> None:
    response = client.get(f"{YEAR}?format=docx&half=2", headers=headers)
    document = Document(io.BytesIO(response.data))
    properties = document.core_properties
    assert (properties.title, properties.author) == ("town2026年下半年工作总结", "")
    texts = [paragraph.text for paragraph in document.paragraphs]
    assert texts[0] == "town2026年下半年工作总结"
    assert "town及下级妇联开展活动1场，服务群众120人次；" in texts[1]
    sources, months, units, _ = document.tables
    heads, _, guests, *_ = ([cell.text for cell in row.cells] for row in sources.rows)
    assert heads == ["序号", "类别", "项目", "单位", "数量", "数据来源"]
    assert guests[2:] == ["服务群众", "人次", "120", "活动记录"]
    assert [cell.text for cell in months.rows[1].cells][:4] == ["1", "7月", "1", "120"]
    assert [row.cells[1].text for row in units.rows] == ["单位名称", "village"]


def test_tables_include_the_previous_year_once_it_has_records(
    client: FlaskClient, headers: dict[str, str], deliver: Deliver
) -> None:
    deliver([sample_events.activity("before", JULY.replace(year=2025))])
    document = Document(io.BytesIO(client.get(f"{YEAR}?format=docx", headers=headers).data))
    sources, months, *_ = document.tables
    assert [cell.text for cell in sources.rows[1].cells][3:] == ["场", "1", "1", "活动记录"]
    # The first month is June, in which only a course ended.
    assert [cell.text for cell in months.rows[2].cells][1:5] == ["7月", "1", "1", "120"]


def test_excel_export_has_four_sheets(client: FlaskClient, headers: dict[str, str]) -> None:
    response = client.get(f"{YEAR}?format=xlsx", headers=headers)
    sheets = read_sheets("report.xlsx", response.data)
    assert [sheet.name for sheet in sheets] == ["总结", "数字来源", "按月", "按组织"]


@pytest.mark.parametrize(
    ("url", "status", "message"),
    [
        ("/api/v1/reports/20x6", 404, "年份应为四位数字"),
        ("/api/v1/reports/99999", 404, "年份应为四位数字"),
        ("/api/v1/reports/²⁰²⁶", 404, "年份应为四位数字"),
        (f"{YEAR}?half=3", 422, "half"),
        (f"{YEAR}?half=one", 422, "half"),
        (f"{YEAR}?format=pdf", 422, "format"),
        (f"{YEAR}?organisation_id=x", 422, "organisation_id"),
        (f"{YEAR}?organisation_id={'f' * 24}", 404, "找不到这个组织"),
        (f"{YEAR}?halve=1", 422, "halve"),
    ],
)
def test_invalid_request_is_refused_with_its_cause(
    client: FlaskClient, headers: dict[str, str], url: str, status: int, message: str
) -> None:
    response = client.get(url, headers=headers)
    assert response.status_code == status
    assert message in response.get_data(as_text=True)


def test_only_coordinators_in_scope_read_a_report(client: FlaskClient, bearer: Bearer) -> None:
    village = bearer("0" * 24, [("coordinator", VILLAGE_PATH)])
    assert client.get(f"{YEAR}?organisation_id={TOWN}", headers=village).status_code == 403
    assert client.get(YEAR, headers=village).json["organisation"] == "village"  # type: ignore[index]
    assert client.get(YEAR, headers=bearer("0" * 24)).status_code == 403
    assert client.get(YEAR).status_code == 401


@pytest.mark.parametrize("command", COMMANDS)
def test_a_retry_gets_the_first_response(
    command: str,
    store: Store,
    client: FlaskClient,
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> None:
    headers = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    first, again = retry_after_crash(
        lambda key: client.post(f"{YEAR}/{command}", json=COMMANDS[command], headers=headers | key),
        store.database,
        clock,
    )
    assert again == first
