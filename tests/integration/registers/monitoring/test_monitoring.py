"""A county monitors its plan of 2021 to 2030. Today is 28 September 2026."""

import io
from zipfile import ZipFile

import pytest
from docx import Document

from services.registers.planning.monitoring.domain import read_value
from shared.refusal import Invalid
from tests.integration.registers.committee.committee_helpers import form_with
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, VILLAGE
from tests.integration.registers.families.conftest import village

__all__ = ["village"]
MORTALITY = {
    "title": "孕产妇死亡率", "unit": "1/10万", "direction": "fall", "baseline": 16.9, "target": 12,
    "department": "县卫健局", "year": 2021, "end_year": 2030, "organisation_id": COUNTY,
}  # fmt: skip


def monitor(village, values=None, **changes):
    rows = [{"year": year, "value": value} for year, value in (values or {}).items()]
    body = MORTALITY | {"yearly_values": rows} | changes
    return village.post("monitored-indicators", village.county, **body)["monitored_indicator_id"]


def results(village, key):
    items = village.get("plans/2026/monitoring", village.county)["items"]
    [item] = [item for item in items if item["monitored_indicator_id"] == key]
    pairs = {row["year"]: (row["value"], row["is_met"]) for row in item["results"]}
    return {year: pair for year, pair in pairs.items() if pair != (None, None)}


def test_a_value_is_read_in_its_own_unit_or_refused():
    typed = (("11/10万", "1/10万"), ("９８．５％", "%"), ("1,200人", "人"), ("0", "‰"), (" ", "%"))
    assert [read_value(*pair, "value") for pair in typed] == [11, 98.5, 1200, 0, None]
    for text in ("5‰", "12,5", "1 2", "-1", "约3", "1e3", "nan", "%", "0.00001", "9" * 13):
        with pytest.raises(Invalid):
            read_value(text, "%", "value")


def test_each_year_is_judged_alone_and_nothing_is_added(village):
    falling = monitor(village, {2021: 12.5, 2023: 12, 2024: 0})
    monitor(village, {2021: 30, 2022: 30}, organisation_id=VILLAGE)
    rising = monitor(village, {2021: 16.9, 2022: 17}, title="比例", direction="rise", target=None)
    assert results(village, falling) == {2021: (12.5, False), 2023: (12, True), 2024: (0, True)}
    assert results(village, rising) == {2021: (16.9, False), 2022: (17, True)}


def test_a_source_adds_counts_but_not_rates_and_carries_nothing_over(village):
    rate = {"title": "筛查率", "unit": "%", "kind": "stock", "organisation_id": COUNTY}
    rate = village.post("indicators", village.county, **rate)["indicator_id"]
    entries = ((VILLAGE, 2024, 90), (OTHER_TOWN, 2024, 80), (COUNTY, 2023, 5))
    for fact in (rate, "womens_groups"):
        for home, year, number in entries:
            entry = {"organisation_id": home, "day": f"{year}-12-31", "number": number}
            village.post("reported", village.county, fact=fact, paper="报表", **entry)
    entry = {"organisation_id": COUNTY, "day": "2026-03-01", "number": 3}
    village.post("reported", village.county, fact="job_posts", paper="报表", **entry)
    sources = ((rate, "%"), ("womens_groups", "个"), ("job_posts", "个"))
    keys = [monitor(village, title=key, source=key, unit=unit) for key, unit in sources]
    assert [results(village, key) for key in keys] == [
        {2023: (5, True)},
        {2023: (5, True), 2024: (175, False)},
        {2026: (3, None)},
    ]


def test_wrong_entries_are_refused_and_write_nothing(village):
    key, short = monitor(village), monitor(village, end_year=2025)
    attempts = {
        "already-monitored": {},
        "nothing-to-reach": {"target": None, "baseline": None},
        "years-invalid": {"end_year": 2021},
        "year-outside-plan": {"yearly_values": [{"year": 2027, "value": 1}]},
        "source-unusable": {"source": "calls"},
        "source-unit-differs": {"source": "screened"},
    }
    for problem, changes in attempts.items():
        assert (
            village.refusal("monitored-indicators", village.county, **MORTALITY | changes)
            == problem
        )
    values = [{"monitored_indicator_id": each, "value": 9} for each in (key, short)]
    path = "plans/2026/monitoring/values"
    assert village.refusal(path, village.county, values=values) == "year-outside-plan"
    assert village.refusal(path, values=values[:1]) == "out-of-scope"
    assert results(village, key) == {}


def test_two_coordinators_fill_in_a_year_without_overwriting_each_other(village):
    browser = village.browser(village.county)
    form = form_with("baseline", browser.get("/desk/plan").click("两规监测").click("新增监测指标"))
    for name, value in (MORTALITY | {"target": "12/10万"}).items():
        form[name] = value
    table = form.submit().follow()
    assert "暂无数据" in table.text
    first = village.database.monitored_indicators.find_one()["_id"]
    second = monitor(village, title="婚检率", unit="%", direction="rise", target=70)
    early, late = (form_with("revision", table.click("填写数值")) for _ in range(2))
    early[f"value_{first}"], late[f"value_{second}"] = "12.5/10万", "98.5%"
    early.submit(status=303)
    form_with("revision", late.submit(status=412)).submit(status=303)
    form_with("baseline", browser.get(f"/desk/monitored-indicators/{first}/change")).submit(
        status=303
    )
    assert [results(village, key) for key in (first, second)] == [
        {2026: (12.5, False)},
        {2026: (98.5, True)},
    ]


def test_the_annex_is_in_every_format_and_stays_as_submitted(village):
    key = monitor(village, {2021: 13, 2024: 11.125, 2026: 77.5})
    browser, url = village.browser(village.county), "/desk/report/2025"
    village.post("reports/2025/send", village.county)
    village.post(f"monitored-indicators/{key}/void", village.county)
    word = Document(io.BytesIO(browser.get(f"{url}?format=docx").body))
    assert [cell.text for cell in word.tables[-1].rows[1].cells] == [
        *("孕产妇死亡率", "1/10万", "16.9", "13", "", "", "11.125", ""),
        *("≤12", "2024年达标", "县卫健局"),
    ]
    assert [page.page_width > page.page_height for page in word.sections] == [False, True]
    excel = ZipFile(io.BytesIO(browser.get(f"{url}?format=xlsx").body))
    assert b"<v>11.125</v>" in b"".join(map(excel.read, excel.namelist()))
    for text in (browser.get(url).text, str(village.get("reports/2025", village.county))):
        assert ("11.125" in text, "77.5" in text) == (True, False)


def test_a_target_may_be_typed_as_it_is_printed(village):
    key, browser = monitor(village, unit="%"), village.browser(village.county)
    for text, status in (("≤7", 303), ("7%以下", 303), ("80%以上", 422), ("≤", 422), ("<8", 422)):
        form = form_with("baseline", browser.get(f"/desk/monitored-indicators/{key}/change"))
        form["target"], form["baseline"] = text, "—"
        form.submit(status=status)
        stored = village.database.monitored_indicators.find_one()
        assert (stored["target"], stored["baseline"]) == (7, None)


def test_a_percentage_that_lost_its_point_is_refused(village):
    key = monitor(village, {2025: 103}, unit="%", direction="rise", target=80)
    values = [{"monitored_indicator_id": key, "value": 985}]
    path = "plans/2026/monitoring/values"
    assert village.refusal(path, village.county, values=values) == "percentage-implausible"
