"""A back-entry that a program submits is listed with its shift, like any other batch."""

import pytest

from tests.integration.activities.back_entries.town import at
from tests.simulation.county import Refused


def submit_entry(town, by):
    times = {"check_in_at": at(13, 9).isoformat(), "check_out_at": at(13, 11).isoformat()}
    line = town.line(13, town.fang, **times)
    return town.call("POST back-entries", by, reason="手机没电", **line)


def shorten_shift(town, by):
    shift = {"shift_id": town.shift_ids[13], "end": at(13, 10).isoformat()}
    return town.call("POST attendances/corrections", by, shifts=[shift])


def test_a_single_entry_is_listed_with_its_shift_and_follows_its_decision(town):
    organiser = town.appoint(town.sun, "organiser")
    entry = submit_entry(town, organiser)

    def list_batches():
        batches = town.call(f"GET shifts/{town.shift_ids[13]}/attendance")["batches"]
        return [(batch["batch_id"], batch["present"], batch["status"]) for batch in batches]

    assert list_batches() == [(entry["batch_id"], 1, "filed")]
    page = (
        town.browser(organiser).get(f"/organise/held?shift_id={town.shift_ids[13]}").maybe_follow()
    )
    assert f"/office/back-entries/batches/{entry['batch_id']}" in page.text

    town.call(f"POST back-entries/{entry['back_entry_id']}/withdraw", organiser)
    assert list_batches() == [(entry["batch_id"], 1, "withdrawn")]
    town.verify()


def test_a_shift_keeps_its_times_while_a_single_entry_waits(town):
    organiser = town.appoint(town.sun, "organiser")
    entry = submit_entry(town, organiser)
    with pytest.raises(Refused, match=r"补录或更正在等待审核|awaits approval"):
        shorten_shift(town, organiser)

    town.call(f"POST back-entries/{entry['back_entry_id']}/withdraw", organiser)
    assert shorten_shift(town, organiser)["status"] == "approved"


def test_a_single_entry_is_not_credited_for_time_that_its_shift_has_lost(town):
    organiser = town.appoint(town.sun, "organiser")
    colleague = town.appoint(town.lan)
    town.approve(town.submit(town.line(13, town.mei)), colleague)
    correction = shorten_shift(town, organiser)
    path = f"back-entries/{submit_entry(town, organiser)['back_entry_id']}"

    def list_obstacles():
        conditions = town.call(f"GET {path}", colleague)["unmet_conditions"]
        return str([row for row in conditions if row["blocks"]])

    assert "shift-was-moved" not in list_obstacles()
    town.approve(f"back-entries/batches/{correction['batch_id']}", colleague)
    assert "shift-was-moved" in list_obstacles()
