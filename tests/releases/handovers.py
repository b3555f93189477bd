"""Later hand-overs and corrections for a release's data, after the sample office's first."""

from deploy.county.waiting import wait_for
from tests.browser.sample_office import SampleOffice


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
