"""Later hand-overs, corrections and a monthly form for a release's data."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice

MONTHLY_TEMPLATE_NAME = "志愿服务月报表"


def add_handover_changes(office: SampleOffice) -> None:
    """Undo and repeat the hand-over. Reverse two of its services, and settle one correction."""
    coordinator = office.coordinator
    path = f"records/templates/{office.known['template_id']}"
    office.post(f"records/handovers/{office.known['handover_id']}/undo", None, coordinator)
    office.post(f"{path}/handovers", {}, coordinator)
    batch_path = f"back-entries/batches/{office.known['mistaken_batch_id']}"
    office.post(f"{batch_path}/reverse", {"reason": "签到表拿错了"}, coordinator)

    def list_correction_ids() -> list[str]:
        corrections = office.get(f"{path}/corrections", coordinator)["items"]
        return [correction["correction_id"] for correction in corrections]

    wait_for(lambda: len(list_correction_ids()) >= 2, "the corrections")
    settled = {"correction_ids": list_correction_ids()[:1]}
    office.post(f"{path}/corrections/settle", settled, coordinator)


def add_monthly_template(office: SampleOffice) -> None:
    """Set up a monthly form with a format and a replaced value, and download it filled."""
    token = office.coordinator.token
    template = office.client.upload(
        "/api/v1/records/templates",
        ("月报表.csv", "姓名,性别,服务时长（不含路途）,乡镇".encode(), "text/csv"),
        token=token,
        key=MONTHLY_TEMPLATE_NAME,
        organisation_id=office.organiser.organisation_id,
        name=MONTHLY_TEMPLATE_NAME,
    )
    path = f"/api/v1/records/templates/{template['template_id']}"
    today = office.clock.now().date()
    settings = {
        "name": MONTHLY_TEMPLATE_NAME,
        "since": str(today.replace(day=1)),
        "columns": [
            {"holds": "name"},
            {"holds": "sex", "values": [{"ours": "女", "theirs": "2"}]},
            {"holds": "hours", "format": "0.0"},
            {"holds": "town"},
        ],
        "row_unit": "person",
        "period": "month",
        "accepts_unused_text": True,
    }
    office.client.send_ok("PUT", path, settings, token=token)
    # Today's card for the month's end reads the record of this download.
    file = office.client.send(
        "POST", f"{path}/month/file", {"month": f"{today:%Y-%m}"}, token=token
    )
    assert file.ok, file
