"""A preview of taking hours back states by how much totals then fall, however records overlap.

The activity of the 28th credits Mei and Fang from 9:00 to 12:00, and Lan from 9:00 to 10:00.
"""

import re
from itertools import count

import pytest

from tests.integration.activities.back_entries.held_activity import Held, text
from tests.simulation.features.ledger import as_csv, run_import

_NUMBERS = count()


@pytest.fixture
def held(town):
    return Held(town)


def import_rows(town, *rows):
    """Credit rows of (person, start, end) for the 28th, and return the import's id."""
    title = f"清扫{next(_NUMBERS)}"
    table = [("志愿者编号", "活动名称", "服务日期", "开始时间", "结束时间")]
    table += [(person.number, title, "2026-03-28", *times) for person, *times in rows]
    form = {"organisation_id": town.county.organisations[0].id, "source": title}
    job = run_import(town.county, town.cadre, "hours", "hours.csv", as_csv(table), **form)
    town.call(f"POST imports/hours/{job['id']}/approve", town.sun)
    return job["id"]


@pytest.fixture(autouse=True)
def _with_colleague(town, held):
    town.appoint(town.sun)


def measure_fall(town, route):
    """Send the request, and return the minutes that Mei, Fang and Lan each lose."""
    people = (town.mei, town.fang, town.lan)
    before = list(map(town.minutes, people))
    town.call(route, reason="记错了")
    return [minutes - town.minutes(person) for minutes, person in zip(before, people, strict=True)]


def find_fragment(town, url):
    found = re.search(r'virtual="(/hours/parts/total-fall[^"]+)"', town.browser().get(url).text)
    assert found
    return found[1]


def read_fragment(town, url, language="en"):
    return text(town.browser(language=language).get(find_fragment(town, url)), "#total-fall")


def overlap_batch(town):
    import_rows(town, (town.fang, "10:00", "13:00"), (town.lan, "08:00", "11:00"))


def test_the_dialog_of_a_batch(town, held):
    overlap_batch(town)

    dialog = text(town.browser().get(f"/office/{held.batch}"), "main")

    assert "(3 lines, 7 h)" in dialog
    assert "totals fall by 4 h in all" in dialog
    assert measure_fall(town, f"POST {held.batch}/reverse") == [180, 60, 0]


def test_an_open_dialog_asks_again_if_totals_would_fall_further(town, held):
    key = import_rows(town, (town.fang, "09:00", "12:00"))

    def confirm(page, status):
        [form] = {form for form in page.forms.values() if "fall" in form.fields}
        form["reason"] = "记错了"
        return form.submit(status=status)

    page = town.browser().get(f"/office/{held.batch}")
    town.call(f"POST imports/hours/{key}/reverse", reason="记错了")

    again = confirm(page, 412)

    assert town.minutes(town.fang) == 180
    assert "totals fall by" not in text(again, "main")
    confirm(again, 303)
    assert town.minutes(town.fang) == 0


def test_the_batch_of_a_voided_activity_says_so(town, held):
    town.call(f"POST activities/{held.id}/void", reason="记错了")

    assert "The activity is voided" in text(town.browser().get(f"/office/{held.batch}"), "main")


def test_the_preview_of_voiding(town, held):
    url = f"{held.url}/void"
    assert read_fragment(town, url) == "3 volunteers will have a lower total, by 7 h in all."
    overlap_batch(town)

    assert read_fragment(town, url) == (
        "2 volunteers will have a lower total, by 4 h in all. "
        "Other records will count the remaining time."
    )
    assert read_fragment(town, url, "zh").startswith("2人的累计时长将减少，共4小时。")
    assert measure_fall(town, f"POST activities/{held.id}/void") == [180, 60, 0]


def test_the_preview_of_voiding_beside_rows_that_cover_it(town, held):
    import_rows(town, *((person, "09:00", "12:00") for person in (town.mei, town.fang, town.lan)))

    assert read_fragment(town, f"{held.url}/void").startswith("Nobody's total will fall.")
    assert measure_fall(town, f"POST activities/{held.id}/void") == [0, 0, 0]


def test_the_preview_of_an_import_beside_an_attendance_and_another_import(town):
    key = import_rows(town, (town.fang, "11:00", "14:00"), (town.lan, "09:00", "12:00"))
    import_rows(town, (town.fang, "12:00", "13:00"), (town.lan, "10:00", "12:00"))
    url = f"/office/people/import-hours/records/{key}/reverse"

    assert "at most" in text(town.browser().get(url), "#impact")
    assert read_fragment(town, url).startswith("1 volunteer will have a lower total, by 1 h in")
    assert measure_fall(town, f"POST imports/hours/{key}/reverse") == [0, 60, 0]


def test_somebody_whose_row_an_attendance_covers_is_not_counted(town):
    key = import_rows(town, (town.fang, "09:00", "12:00"), (town.lan, "09:00", "12:00"))

    preview = town.call(f"POST imports/hours/{key}/reverse/preview")

    assert (preview["people_count"], preview["reversed_minutes"]) == (1, 120)
    assert measure_fall(town, f"POST imports/hours/{key}/reverse") == [0, 0, 120]


def test_only_a_coordinator_is_told(town, held):
    key = import_rows(town, (town.fang, "13:00", "14:00"))
    browser = town.browser(town.appoint(town.lan, "organiser"))

    for query in (f"activity_id={held.id}", f"import_id={key}", "import_id=unknown", ""):
        assert browser.get(f"/hours/parts/total-fall?{query}").text == ""


def test_more_people_take_no_more_queries(town, held):
    commands = town.county.system.writes.commands

    def count_commands(*people):
        import_rows(town, *((person, "08:00", "13:00") for person in people))
        browser = town.browser()
        path = find_fragment(town, f"{held.url}/void")
        browser.get(path)
        commands.clear()
        browser.get(path)
        return commands["journals"]

    assert 0 < count_commands(town.mei) == count_commands(town.fang, town.lan)
