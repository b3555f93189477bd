"""Office pages for reading, changing and confirming rules.

Rules are an organisation's settings for counting hours, and its descendants inherit them.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. SECOND is another coordinator and FILER an organiser. TOWN is under COUNTY (县), and
today is 3 May 2026. The form takes ``stars`` and ``cap_minutes`` in hours, and stores minutes.
``#trouble`` is the error summary.
"""

from typing import Any

import pytest

from services.hours.core.rules.pages.labels import RULES
from tests.integration.hours.access_matrix.callers import COUNTY, TOWN
from tests.integration.hours.office_api import FILER
from tests.integration.hours.office_site import (
    ORGANISERS,
    SECOND,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)

CHANGE = f"/office/rules/change?organisation_id={COUNTY}"


def change(office_site: OfficeSite, **values: str) -> Any:
    """Propose county rules from 10 May and return the resulting page."""
    form = find_form(office_site.open().get(CHANGE), "from")
    form["from"] = "2026-05-10"
    for name, value in values.items():
        form[f"values.{name}"] = value
    return submit(form)


def example(page: Any) -> list[str]:
    return [amount.text.strip() for amount in page.html.select("#example dd")]


def test_page_explains_each_rule_and_its_source(office_site: OfficeSite) -> None:
    page = office_site.open(FILER, ORGANISERS).get("/office/rules")
    assert "Time allowed before a shift" in page.text
    assert "15 min" in page.text
    assert len(page.html.select(".rules .item")) == len(RULES)
    assert not page.html.select(".rules .badge"), "defaults name no source"
    assert "Change rules" not in page.text
    chinese = office_site.open(language="zh").get("/office/rules")
    assert "提前签到的，最多计入15分钟。" in chinese.text
    assert "不扣除休息时间。如需对连续服务超过6小时的扣除" in chinese.text
    assert len(page.html.select("#common .item")) == 5
    assert example(page) == ["2 h 30 min", "+15 min", "Not counted", "2 h 45 min"]


def test_example_follows_the_typed_values_and_stores_nothing(office_site: OfficeSite) -> None:
    form = find_form(office_site.open().get(CHANGE), "from")
    form["values.grace_after"] = "10"
    form["values.step"] = "30"
    page = form.submit("step", value="preview")
    assert example(page) == ["2 h 30 min", "+15 min", "+10 min", "−25 min", "2 h 30 min"]
    assert "The current rules credit 2 h 45 min." in page.text
    form["values.stars"] = "300, 100"
    page = form.submit("step", value="preview", status=422)
    assert "Enter hours from lowest to highest" in page.html.select_one("#example").text
    assert page.html.select_one(".other-rules[open]")
    assert office_site.service.database["rules"].count_documents({}) == 0


def test_confirmed_change_takes_effect_and_is_inherited(
    office_site: OfficeSite,
) -> None:
    page = change(
        office_site, grace_before="30", stars="50, 150", notice_days="5", cap_minutes="1000"
    )
    assert "Another coordinator must confirm it" in flash_message(page)
    assert "A second person must approve it" in page.html.select_one("[role=note]").text
    path = page.request.path
    assert "Confirm" not in [element.text for element in page.html.select("main button")]
    assert path not in office_site.open().get("/office/hours").text
    other = office_site.open(SECOND)
    assert path in other.get("/office/hours").text
    page = other.get("/office/rules/waiting").click(href=path)
    page = submit(next(f for f in page.forms.values() if f["form"].value == "confirm"))
    assert flash_message(page) == "Rule change confirmed. There is nothing else to review."
    [row] = office_site.service.database["rules"].find()
    assert row["values"] == {
        "grace_before": 30, "stars": [3000, 9000], "notice_days": 5, "cap_minutes": 60000
    }  # fmt: skip
    town = {"organisation_id": TOWN, "date": "2026-05-10"}
    after = office_site.open().get("/office/rules", town)
    assert "Inherited from 县" in after.text
    assert "50, 150 h" in after.html.select_one("#common").text, "a rule that was set is shown"
    assert example(after)[-1] == "2 h 52 min"
    assert "50, 150 h" not in office_site.open().get(
        "/office/rules", {**town, "date": "2026-05-09"}
    )


def test_future_change_can_be_withdrawn(office_site: OfficeSite) -> None:
    page = change(office_site, grace_before="30")
    form = next(f for f in page.forms.values() if f["form"].value == "take_back")
    page = submit(form)
    assert flash_message(page) == "Rule change withdrawn."
    assert "will not take effect" in page.text
    assert "Withdrawn" in office_site.open().get(f"/office/rules?organisation_id={COUNTY}").text


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"grace_before": "-5"}, "values.grace_before"),
        ({"grace_before": "2.5"}, "values.grace_before"),
        ({"minimum_share": "²"}, "values.minimum_share"),
        ({"stars": "100, fifty"}, "values.stars"),
        ({"stars": "300, 100"}, "values.stars"),
        ({"weights": "elderly: much"}, "values.weights"),
        ({"day_limit": "10", "day_limit_parent": "9"}, "values.day_limit_parent"),
        ({}, "values"),
    ],
)
def test_invalid_value_shows_an_error_and_stays_in_the_form(
    office_site: OfficeSite, values: dict[str, str], field: str
) -> None:
    page = change(office_site, **values)
    assert page.status_int == 422
    assert page.html.select_one(f"#trouble a[href='#f-{field}']")
    form = find_form(page, "from")
    assert form["from"].value == "2026-05-10"
    for name, value in values.items():
        assert form[f"values.{name}"].value == value
    assert office_site.service.database["rules"].count_documents({}) == 0


def test_change_cannot_start_today(office_site: OfficeSite) -> None:
    form = find_form(office_site.open().get(CHANGE + "&key=step"), "from", "values.step")
    assert "values.grace_before" not in form.fields, "only the requested rule is shown"
    form["from"], form["values.step"] = "2026-05-03", "15"
    page = submit(form)
    assert "cannot start before 4 May 2026" in page.html.select_one("#e-from").text


def test_form_saves_weights_booleans_and_a_return_to_inheritance(office_site: OfficeSite) -> None:
    form = find_form(office_site.open().get(CHANGE), "from")
    form["from"] = "2026-05-10"
    form["values.weights"] = "elderly = 150\n敬老：120%\n"
    form["values.back_entry_allowed"] = "no"
    form["inherit.step"] = True
    submit(form)
    [row] = office_site.service.database["rules"].find()
    assert row["values"] == {
        "weights": {"elderly": 150, "敬老": 120}, "back_entry_allowed": False, "step": None
    }  # fmt: skip
