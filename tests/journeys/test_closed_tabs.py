"""Work that a closed tab started ends whole or not at all, and the next page shows it.

The requests go through nginx. ``village`` has 50 members, and ``cadre`` is its coordinator.
"""

from collections.abc import Callable, Iterator

import pytest
from bs4 import Tag

from deploy.county.waiting import wait_for
from shared.json_types import JsonDict
from tests.benchmarks import releases
from tests.benchmarks.decade.builder import sign_in
from tests.benchmarks.installation import install
from tests.benchmarks.office.inputs import Inputs
from tests.benchmarks.office.meter import Meter
from tests.benchmarks.office.village import Village, lines_of, shift_id_of
from tests.journeys.closed_tab import ClosingStaff
from tests.support.moments import START
from tests.support.pages import parse_html

pytestmark = pytest.mark.timeout(600)

_PATIENCE_SECONDS = 120


@pytest.fixture(scope="module")
def village(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Village]:
    log = tmp_path_factory.mktemp("closed_tabs") / "installation.log"
    with install(releases.prepare(releases.CURRENT), log, START.replace(month=11)) as system:
        yield Village(system, Meter(system, lambda _: None), Inputs(), scale=1)
        assert system.verify() == []


@pytest.fixture
def cadre(village: Village) -> ClosingStaff:
    return ClosingStaff(village.system.url, sign_in(village.system, "coordinator"), [])


def _wait(condition: Callable[[], object], what: str) -> None:
    wait_for(lambda: bool(condition()), what, seconds=_PATIENCE_SECONDS)


def _select(cadre: ClosingStaff, path: str, selector: str) -> list[Tag]:
    return parse_html(cadre.open(path).text).select(selector)


def _wait_for_text(cadre: ClosingStaff, path: str, selector: str, text: str) -> None:
    _wait(lambda: any(text in part.text for part in _select(cadre, path, selector)), text)


def _read_totals(village: Village) -> set[int]:
    """Return the members' different totals, of which there is one after any whole action."""
    get = village.coordinator.get
    return {get(f"hours/volunteers/{key}")["minutes"] for key in village.members}


def _credit_members(village: Village) -> str:
    """Credit everyone with two hours at a new activity, and return its id."""
    [before] = _read_totals(village)
    activity = village.log_activity()
    batch = village.submit_batch(lines_of(activity, list(village.members)))
    village.approve(batch)
    _wait(lambda: _read_totals(village) == {before + 120}, "everyone's hours")
    return activity["activity_id"]


def _is_on_notice(village: Village, activity_id: str) -> bool:
    statements = (f"hours/volunteers/{key}/statement" for key in village.members)
    return all(
        entry["notice_until"]
        for path in statements
        for entry in village.coordinator.get(path)["items"]
        if entry["activity_id"] == activity_id
    )


def test_a_pasted_list_is_added_whole(village: Village, cadre: ClosingStaff) -> None:
    shift_id = shift_id_of(village.publish())
    path = f"/onsite/{shift_id}"
    typed = {"text": village.inputs.write_list(list(village.members.values()))}
    preview = cadre.submit(cadre.open(path), "form[action$='/find']", typed)
    with cadre.closing_tab():
        cadre.submit(preview, "form#rows")
    _wait(lambda: len(_select(cadre, path, ".day-row")) == village.size, "every name")


def test_a_batch_is_submitted_approved_and_reversed_whole(
    village: Village, cadre: ClosingStaff
) -> None:
    [before] = _read_totals(village)
    organiser = ClosingStaff(village.system.url, sign_in(village.system, "organiser"), [])
    typed = village.describe_activity() | {
        "day": village.unused_morning(is_past=True).date().isoformat(),
        "start": "09:00",
        "end": "11:00",
        "reason": "没有签到表，已向到场的人核实",
        "people": village.inputs.write_list(list(village.members.values())),
    }
    names_read = organiser.submit(organiser.open("/organise/held"), "form#sheet-form", typed)
    with organiser.closing_tab():
        organiser.submit(names_read, "form#sheet-form")

    def list_filed() -> list[JsonDict]:
        return cadre.get("back-entries/batches", status="filed")["items"]

    _wait(list_filed, "the batch")
    [batch] = list_filed()
    assert batch["line_count"] == village.size

    path = f"/office/back-entries/batches/{batch['batch_id']}"
    page = cadre.open(path)
    with cadre.closing_tab():
        cadre.submit(page, "form#decision-form")
    _wait_for_text(cadre, path, ".page-title", "Approved")
    _wait(lambda: _read_totals(village) == {before + 120}, "everyone's hours")

    page = cadre.open(path)
    with cadre.closing_tab():
        cadre.submit(page, "form:has([value=reverse])", {"reason": "拿错了签到表"})
    _wait_for_text(cadre, path, ".page-title", "Reversed")
    _wait(lambda: _read_totals(village) == {before}, "everyone's reversal")


def test_a_voiding_takes_back_everyones_hours(village: Village, cadre: ClosingStaff) -> None:
    [before] = _read_totals(village)
    activity_id = _credit_members(village)
    page = cadre.open(f"/organise/{activity_id}/void")
    with cadre.closing_tab():
        cadre.submit(page, "form#void", {"reason": "重复录入"})
    _wait_for_text(cadre, f"/organise/{activity_id}", ".page-title", "Voided")
    _wait(lambda: _read_totals(village) == {before}, "everyone's reversal")


def test_certificates_are_found_again_and_issued_once(
    village: Village, cadre: ClosingStaff
) -> None:
    activity_id = _credit_members(village)
    # A certificate says which hours are on public notice, which begins seconds after the credit.
    _wait(lambda: _is_on_notice(village, activity_id), "the notices")
    signatories = {"responsible": "周敏", "handler": "孙丽", "contact": "0575-85550100"}
    cadre.call("PUT", f"certificates/issuers/{village.id}", json=signatories)
    path = f"/office/hours/certificates/print?volunteer_ids={','.join(village.members)}"
    page = cadre.open(path)
    with cadre.closing_tab():
        cadre.submit(page, "form.box-body")
    _wait_for_text(cadre, path, "#latest", f"{village.size} certificates")

    again = cadre.submit(cadre.open(path), "form.box-body")
    [link] = _select(cadre, path, "#latest a")
    assert again.url.endswith(str(link["href"]))


def test_an_import_is_uploaded_and_written_whole_or_not_at_all(
    village: Village, cadre: ClosingStaff
) -> None:
    path = "/office/people/import"

    def list_jobs() -> set[str]:
        links = _select(cadre, path, f"main a.item-title[href^='{path}/']")
        return {str(link["href"]) for link in links}

    earlier = list_jobs()
    workbook = village.inputs.write_people(village.inputs.invent_people(village.size))
    for share in (0.5, 1):
        page = cadre.open(path)
        with cadre.closing_tab(share):
            cadre.submit(page, "form:has([type=file])", {"organisation_id": village.id}, workbook)
    _wait(lambda: list_jobs() - earlier, "the upload")
    [job_path] = list_jobs() - earlier

    _wait(lambda: _select(cadre, job_path, "form#decide"), "the review")
    page = cadre.open(job_path)
    with cadre.closing_tab():
        cadre.submit(page, "form#decide")
    api_path = f"imports/volunteers/{job_path.rpartition('/')[2]}"
    _wait(lambda: cadre.get(api_path)["written"] == village.size, "every row")
    assert list_jobs() - earlier == {job_path}


@pytest.mark.parametrize("form", ["form#people", "form[action='/hours/move-out.zip']"])
def test_move_out_is_downloaded_again_and_each_request_is_logged(
    village: Village, cadre: ClosingStaff, form: str
) -> None:
    path = f"/office/move-out?organisation_id={village.id}"

    def count_entries() -> int:
        [row] = _select(cadre, path, f"li.item:has({form})")
        return row.text.count("Exported")

    page = cadre.open(path)
    with cadre.closing_tab():
        cadre.submit(page, form)
    _wait(count_entries, "the log's entry")
    assert cadre.submit(cadre.open(path), form).content.startswith(b"PK")
    assert count_entries() == 2
