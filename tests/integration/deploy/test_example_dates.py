"""The example data is plausible when it is created at New Year or on a leap day.

The example is the fictional county that a first `kindhours run` creates. test_example.py checks the
same on a holiday. ``take_tour`` follows the guided tour to its end.
"""

import json
import signal
from contextlib import ExitStack

import pytest

from tests.integration.deploy.example_helpers import read_until, run_command
from tests.integration.deploy.first_visit import check_first_visit
from tests.integration.deploy.tour import take_tour

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]


@pytest.mark.parametrize(
    ("moment", "report_year"),
    [
        pytest.param("2026-12-31T23:50", 2026, id="new-years-eve"),
        pytest.param("2027-01-02T00:05", 2026, id="second-of-january"),
        pytest.param("2028-02-29T22:30", 2027, id="leap-day"),
    ],
)
def test_a_visitor_finds_a_busy_county_and_completes_the_tour(tmp_path, moment, report_year):
    with run_command(tmp_path, "run", f"--at={moment}") as run, ExitStack() as cleanup:
        cleanup.callback(run.send_signal, signal.SIGINT)
        read_until(run, "Start the tour")
        url = json.loads((tmp_path / "run.json").read_text())["url"]
        check_first_visit(url, report_year)
        assert "is credited with" in take_tour(url, "en")
