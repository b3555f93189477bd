"""Look at a new example as a first visitor would. ``Tourist`` keeps the last parsed ``page``."""

import re
from datetime import date

from deploy.example import county
from shared.time.dates import add_months
from tests.integration.deploy.tour import Tourist


def check_first_visit(url, report_year):
    """The county is busy, and its report for ``report_year`` has plausible figures."""
    tourist = Tourist(url, "en")
    assert len(tourist.page.select("main a[href^='/activities/']")) >= 5
    # On a busy machine, nginx leaves out a part that takes more than two seconds.
    tourist.reload_until(lambda: tourist.page.select("#together"), "the home page's figures")
    hours, attendances, *_ = _figures(tourist)
    assert hours > 0
    assert attendances > 0
    assert "Nobody will answer" in _text_of(tourist, "/help")
    tourist.switch_to("kiosk")
    tourist.submit("form#kiosk", code=tourist.page.select_one(".tour-code").text)
    assert "checked in at" in tourist.page.main.text
    tourist.switch_to("coordinator")
    tourist.reload_until_whole()
    assert "On now" in tourist.page.main.text
    overview = _text_of(tourist, "/office/overview")
    assert int(re.search(r"Hours ([\d,]+)", overview)[1].replace(",", "")) > 1000
    assert "Last year has no figures" not in overview
    assert _text_of(tourist, "/desk/plan").count("Sessions held") >= 5
    report = _text_of(tourist, "/desk/report")
    assert f"work report, {report_year}" in report
    assert int(re.search(r"(\d+) volunteers gave", report)[1]) >= 20
    assert f"{county.REPORTED['screened']:,}" in report
    assert not re.search(r"up \d+,\d{3}", report)  # thousands of per cent
    _check_cadres_month(tourist)


def _check_cadres_month(tourist):
    """The town's cadre has last month to confirm, next month to fill and a report to send."""
    tourist.switch_to("cadre")
    tourist.reload_until_whole()
    task = tourist.page.select_one("main a[href*='/attendance']")
    assert "Submit for approval" in _text_of(tourist, task["href"])
    duty, last_month = tourist.path.split("/attendance?month=")
    next_month = add_months(date.fromisoformat(f"{last_month[:7]}-01"), 2)
    month = _text_of(tourist, f"{duty}?month={next_month:%Y-%m}")
    assert "Confirm and notify" in month
    assert "Qiu Wenjuan" in month
    assert "Liu'an Town: work report" in _text_of(tourist, "/desk/report")
    assert tourist.page.select("main a[href*='format=docx']")


def _figures(tourist):
    """Return the headline numbers on the current page, in order."""
    return [int(re.search(r"\d+", row.text)[0]) for row in tourist.page.select(".stat-value")]


def _text_of(tourist, path):
    tourist.open(path)
    return " ".join(tourist.page.main.text.split())
