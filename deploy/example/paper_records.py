"""Import the part of the early history that the example's office kept on paper.

The activities go into the archive and the hours into the ledger, through the same imports that a
real office uses. That is much quicker than holding each activity.
"""

import csv
import io
from collections.abc import Mapping, Sequence
from datetime import timedelta
from functools import partial

from deploy.county.client import RequestFailed
from deploy.county.waiting import wait_for
from deploy.example import county, programme
from deploy.example.early_history import EarlyActivity, early_activities
from deploy.example.population import register_former_volunteer
from deploy.example.programme import ActivityScript
from deploy.example.state import ExampleCounty
from shared.time.dates import year_in_review

Row = Mapping[str, object]
"""A spreadsheet row, by column heading."""
_FORMER_VOLUNTEERS_HOURS = 36


def import_paper_records(example: ExampleCounty) -> None:
    """Import the activities that had no intake, and their hours. Raises RequestFailed."""
    on_paper = [month for month in early_activities(example.today.date()) if not month.is_intake]
    example.run_concurrently(
        partial(_import_activities, example, on_paper),
        *(partial(_import_hours, example, branch, on_paper) for branch in county.BRANCHES),
    )


def _import_activities(example: ExampleCounty, months: Sequence[EarlyActivity]) -> None:
    """Archive the activities, then link each to its plan item, for which a file has no column."""
    rows = [_build_activity_row(example, month.script) for month in months]
    job_id = _import(example, "activities", "往年活动.csv", rows, organisation_id=example.county_id)
    for activity in example.databases.activities["activities"].find({"imported.job_id": job_id}):
        links = example.find_plan_items(activity["kind"], [activity["starts_at"].year])
        path = f"activities/{activity['_id']}/belongs-to"
        example.coordinator.put(path, {"belongs_to": links}, keyed=False)


def _build_activity_row(example: ExampleCounty, script: ActivityScript) -> Row:
    start = example.at(script.day, script.hour)
    end = start + timedelta(hours=script.hours)
    return {
        "活动名称": script.title,
        "活动类别": script.kind,
        "活动内容": programme.DESCRIPTIONS[script.kind],
        "组织单位": script.host,
        "活动地点": script.address,
        "设置-阵地": script.address if script.address in example.venues else "",
        "日期": start.date(),
        "起止时间": f"{start:%H:%M}-{end:%H:%M}",
        "已结束的活动": "归档",
        "志愿者人数": script.sign_ups - script.absent,
        "受益人数": script.guests,
        "发放物资": ";".join(f"{name}×{count}" for name, count in script.goods.items()),
    }


def _import_hours(example: ExampleCounty, branch: str, months: Sequence[EarlyActivity]) -> None:
    """Import the hours of the branch's own volunteers, and have the administrator approve them."""
    members = county.list_members(branch)
    rows: list[Row] = [
        {
            "姓名": name,
            "手机号": example.users[name].phone,
            "日期": example.date(month.script.day),
            "活动名称": month.script.title,
            "服务时长（小时）": month.script.hours,
        }
        for month in months
        for name in month.present
        if name in members
    ]
    if county.FORMER.name in members:
        rows.append(_build_former_volunteers_row(example))
    branch_id = example.organisations[branch]
    job_id = _import(
        example, "hours", "往年服务时长.csv", rows, organisation_id=branch_id, source="纸质台账"
    )
    path = f"imports/hours/{job_id}"
    example.administrator.post(f"{path}/approve", {})
    wait_for(
        lambda: example.coordinator.get(f"{path}/approval")["status"] == "approved",
        "the approval of the imported hours",
    )


def _build_former_volunteers_row(example: ExampleCounty) -> Row:
    """Register the former volunteer, and date her hours before any year that reports compare."""
    return {
        "姓名": county.FORMER.name,
        "手机号": register_former_volunteer(example).phone,
        "日期": year_in_review(example.today.date()) - 2,
        "服务时长（小时）": _FORMER_VOLUNTEERS_HOURS,
    }


def _import(
    example: ExampleCounty, importer: str, file_name: str, rows: Sequence[Row], **fields: str
) -> str:
    """Upload the rows as a CSV file, wait until all are accepted, and return the job's ID."""
    text = io.StringIO()
    writer = csv.DictWriter(text, list(rows[0]))
    writer.writeheader()
    writer.writerows(rows)
    file = (file_name, text.getvalue().encode(), "text/csv")
    job_id: str = example.coordinator.upload(f"imports/{importer}", file, **fields)["id"]

    def is_done() -> bool:
        job = example.coordinator.get(f"imports/{importer}/{job_id}")
        if job["state"] in ("refused", "failed"):
            raise RequestFailed(f"the import of {importer}: {job['state']} {job['mistakes']}")
        return bool(job["state"] == "done")

    wait_for(is_done, f"the import of {importer}")
    return job_id
