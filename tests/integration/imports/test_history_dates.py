"""Moved-in records count in the year that their file states, and otherwise as new in no year."""

import pytest

from tests.integration.imports.installation import Installation
from tests.support.moments import START
from tests.support.settable_clock import SettableClock

pytestmark = pytest.mark.slow


def test_an_office_that_moves_in_reports_only_what_is_new(settings_for, bearer, request):
    office, year = Installation(settings_for, SettableClock(START)), START.year
    request.addfinalizer(office.close)
    office.reset(bearer)
    before = office.call(
        "hours", "GET", f"records/year?year={year}&organisation_id={office.root}"
    ).json
    tables = {
        "organisations": "组织名称,层级,成立日期\n甲厂妇联,单位,2015年\n乙厂妇联,单位,\n"
        f"丙厂妇联,单位,{year}-01-01\n",
        "teams": "服务队名称,成立日期\n健身队,2015-03-08\n劝导队,\n",
        "places": "名称,类型,地址,示范级别\n村妇女之家,妇女之家,村委会,县级\n",
        "volunteers": f"姓名,本人同意,注册日期\n王芳,是,2015-03\n李梅,是,\n张兰,是,{year}-01-01\n",
    }
    for kind, table in tables.items():
        office.load(kind, table)

    def sentences(year):
        report = office.call("registers", "GET", f"reports/{year}").json
        return {row["name"]: [f["value"] for f in row["figures"]] for row in report["sentences"]}

    now, then = sentences(year), sentences(2015)
    assert (now["teams"], now["units"], now["homes"], now.get("places")) == ([2], [1], [1], None)
    assert (then["teams"], then["units"]) == ([1, 1], [1])
    after = office.call(
        "hours", "GET", f"records/year?year={year}&organisation_id={office.root}"
    ).json
    assert [after[name] - before[name] for name in ("registered", "new")] == [3, 1]
    office.load("teams", "服务队名称,成立日期\n劝导队,2015年\n")
    assert sentences(2015)["teams"] == [2, 2]
