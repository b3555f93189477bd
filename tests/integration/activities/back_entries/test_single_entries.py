"""A back-entry that a program submits is listed with its shift, like any other batch."""

from tests.integration.activities.back_entries.town import at


def test_a_single_entry_is_listed_with_its_shift_and_follows_its_decision(town):
    organiser = town.appoint(town.sun, "organiser")
    times = {"check_in_at": at(13, 9).isoformat(), "check_out_at": at(13, 10).isoformat()}
    entry = town.call(
        "POST back-entries", organiser, reason="手机没电", **town.line(13, town.fang, **times)
    )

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
