"""The example data is plausible when it is created on a holiday, at New Year or on a leap day.

The example is the fictional county that a first `kindhours run` creates. ``Tourist`` is an HTTP
client that keeps the last parsed ``page``, and ``take_tour`` follows the guided tour to its end.
"""

import json
import re
import signal
from contextlib import ExitStack

import pytest

from deploy.example import county
from tests.integration.deploy.test_example import read_until, run_command
from tests.integration.deploy.tour import Tourist, take_tour

pytestmark = pytest.mark.timeout(600)


def figures(tourist):
    """Return the headline numbers on the current page, in order."""
    return [int(re.search(r"\d+", row.text)[0]) for row in tourist.page.select(".stat-value")]


def text_of(tourist, path):
    tourist.open(path)
    return " ".join(tourist.page.main.text.split())


@pytest.mark.parametrize(
    ("moment", "report_year"),
    [
        pytest.param("2026-12-31T23:50", 2026, id="new-years-eve"),
        pytest.param("2027-01-02T00:05", 2026, id="second-of-january"),
        pytest.param("2026-02-17T10:00", 2025, id="spring-festival"),
        pytest.param("2028-02-29T22:30", 2027, id="leap-day"),
    ],
)
def test_a_visitor_finds_a_busy_county_and_completes_the_tour(tmp_path, moment, report_year):
    with run_command(tmp_path, "run", f"--at={moment}") as run, ExitStack() as cleanup:
        cleanup.callback(run.send_signal, signal.SIGINT)
        read_until(run, "Start the tour")
        url = json.loads((tmp_path / "run.json").read_text())["url"]
        tourist = Tourist(url, "en")
        assert len(tourist.page.select("main a[href^='/activities/']")) >= 5
        assert figures(tourist)[:2] > [0, 0]
        assert "Nobody will answer" in text_of(tourist, "/help")
        tourist.switch_to("kiosk")
        tourist.submit("form#kiosk", code=tourist.page.select_one(".tour-code").text)
        assert "checked in at" in tourist.page.main.text
        tourist.switch_to("coordinator")
        assert "On now" in tourist.page.main.text
        overview = text_of(tourist, "/office/overview")
        assert int(re.search(r"Hours ([\d,]+)", overview)[1].replace(",", "")) > 1000
        assert f"No figure for {report_year - 1}" not in overview
        assert text_of(tourist, "/desk/plan").count("Sessions held") >= 5
        report = text_of(tourist, "/desk/report")
        assert f"work report, {report_year}" in report
        assert int(re.search(r"(\d+) volunteers served", report)[1]) >= 20
        assert f"{county.REPORTED['screened']:,}" in report
        assert not re.search(r"up \d+,\d{3}", report)  # thousands of per cent
        take_tour(url, tmp_path / "clock.json", "en")
