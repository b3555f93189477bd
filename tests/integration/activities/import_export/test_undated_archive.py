"""An archived activity is shown as precisely as its register dated it."""

import io

import pytest

from services.activities.workspace.import_export.operations.importer import import_activities
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN


@pytest.mark.parametrize(
    ("date", "shown"), [("2019年3月", "2019年3月"), ("2019年3月5日上午", "2019年3月5日 周二 上午")]
)
def test_a_coordinator_sees_no_invented_day_or_time(
    service: ActivitiesService, bearer, date: str, shown: str
) -> None:
    grants = [("coordinator", PATHS[COUNTY])]
    table = f"日期,活动名称,类别,已结束的活动\n{date},义诊,健康,归档\n"
    form = {"organisation_id": TOWN, "file": (io.BytesIO(table.encode()), "list.csv")}
    service.client.post("/api/v1/imports/activities", data=form, headers=bearer(ORGANISER, grants))
    import_activities(context=service.context)
    url = f"/organise/{service.store.activities.rows.find_one({})['_id']}"
    browser = browser_for(service, ORGANISER, grants)
    for path in (f"{url}/archive", f"{url}/void", "/organise/new"):
        text = main_text(browser.get(path))
        assert shown in text, path
        assert "3月1日" not in text, path
        assert "00:00" not in text, path
