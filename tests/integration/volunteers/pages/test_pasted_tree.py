"""Pasting an organisation tree."""

from tests.integration.volunteers.conftest import House
from tests.integration.volunteers.pages.walking import browser_of, form_with


def test_lost_indents_and_conflicting_codes_are_refused(house: House):
    page = browser_of(house, "administrator").get(f"/office/organisations/{house.org('东区')}/list")
    form = form_with(page, "rows")
    for text in ("东四镇\n东四村", "东四镇，330106004\n东四镇，330106005"):
        form["rows"] = text
        assert "第2行" in form.submit(status=422).text
    form["rows"] = "　　东四镇\r\n　　东五镇"
    assert "已添加 2 个" in form.submit().follow().text
