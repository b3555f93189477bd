"""A credit on the office's page: explained, and put right by somebody else."""

from tests.integration.hours.matrix import HER
from tests.integration.hours.pages.counter import SECOND, Counter, form_of, sent, told


def test_it_is_explained_and_the_right_time_is_typed(counter: Counter) -> None:
    """Activities takes it (tests/integration/activities/attendance/test_correction_page.py)."""
    key = counter.serve()
    page = counter.open().get(f"/office/hours/lines/{key}")
    assert "148 minutes credited" in page.text
    form = form_of(page, "check_in_at", "check_out_at", "reason", "void")
    assert form.action == f"/organise/attendances/{key.rpartition('-')[0]}"
    assert [form[name].value[-5:] for name in ("check_in_at", "check_out_at")] == ["09:02", "11:47"]


def test_a_back_entry_is_taken_back(counter: Counter) -> None:
    assert counter.approve(counter.proven()).status_code == 200
    [journal] = counter.bank.journals()
    page = counter.open(SECOND).get(f"/office/hours/lines/{journal['_id']}")
    page = sent(form_of(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = sent(form_of(page, "reason"), reason="重复登记")
    assert told(page) == "Entry reversed. The volunteer will be notified of the reason."
    assert "重复登记" in page.html.select_one(".alert-warning").text
    assert not page.html.select("textarea")
    assert counter.bank.minutes(HER) == 0


def test_nobody_takes_back_her_own(counter: Counter) -> None:
    path = f"/office/hours/lines/{counter.serve()}"
    page = counter.open(HER).get(path)
    assert "cannot manage your own hours" in page.text
    assert not page.html.select("textarea")
    counter.open().get("/office/hours/lines/x", status=404)
