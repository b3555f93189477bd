"""A sheet's photo is for the present staff of its batch, whichever link leads to it."""

from tests.integration.activities.back_entries.town import at, photo
from tests.simulation.features.ledger import upload


def store_as_request(town, line_id):
    """Store the submitter's own line as release 0.6 did."""
    hours = town.county.db.hours
    line = hours["back_entries"].find_one_and_delete({"_id": line_id})
    standing = f"shift:{line['shift_id']}:{line['volunteer_id']}"
    request = {"text": line.pop("reason"), "journal_id": None, "attendance_id": None, "check": None}
    hours["corrections"].insert_one(line | request | {"standing": standing})


def test_an_own_line_that_an_earlier_release_stored_is_checked_with_its_batch(town):
    colleague = town.appoint(town.sun)
    batch = town.submit(town.line(13, town.mei), town.line(13, town.cadre))
    _, own = (line["back_entry_id"] for line in town.call(f"GET {batch}")["lines"])
    store_as_request(town, own)
    proof = town.call(f"GET {batch}")["proof_sha256"]
    town.call(f"POST {batch}/approve", colleague, proof_sha256=proof)
    assert town.county.db.hours["corrections"].find_one({"_id": own})["check"]["by"] == colleague.id


def test_former_organiser_opens_her_sheet_by_no_link(town):
    former = town.appoint(town.sun, "organiser")
    photo_id = upload(town.county, former, "back-entries/photos", "a.jpg", photo())["photo_id"]
    lines = (town.line(13, town.mei), town.line(13, former))
    batch = town.submit(*lines, by=former, photo_ids=[photo_id])
    other, own = (line["back_entry_id"] for line in town.call(f"GET {batch}")["lines"])
    store_as_request(town, own)
    links = (
        f"/office/{batch}/photos/1",
        f"/office/back-entries/{other}/proof",
        f"/office/back-entries/photos/{photo_id}",
        f"/office/corrections/{own}/proof",
        f"/my/corrections/{own}/proof",
    )
    assert [town.browser(former).get(link).body for link in links] == [photo()] * len(links)

    # She stays an organiser, but of another place.
    root_id = town.county.organisations[0].id
    village = town.call("POST organisations", name="西村", level="village", parent_id=root_id)
    village_id = village["organisation_id"]
    town.call("POST grants", volunteer_id=former.id, role="organiser", organisation_id=village_id)
    town.call(f"DELETE grants/{former.id}/organiser/{root_id}")
    town.county.expire_tokens()

    browser = town.browser(former)
    for link in links:
        browser.get(link, status=403)
    browser.get(f"/my/corrections/{own}").mustcontain("Only staff can open it")
    assert town.browser().get(links[1]).body == photo()

    # Nor can she bring the photo into a batch of her new place.
    activity = {
        "title": "扫街",
        "kind": "culture",
        "organisation_id": village_id,
        "address": "西街",
    }
    times = {"start": at(20, 14).isoformat(), "end": at(20, 16).isoformat()}
    [shift] = town.call("POST activities/held", former, **activity, **times)["shifts"]
    line = {"shift_id": shift["shift_id"], "volunteer_id": former.id}
    second = town.submit(line, by=former, photo_ids=[photo_id])
    browser.get(f"/office/{second}/photos/1", status=404)


def test_one_photo_proves_two_batches(town):
    town.appoint(town.sun)
    photo_id = upload(town.county, town.cadre, "back-entries/photos", "a.jpg", photo())["photo_id"]
    for day in (13, 16):
        batch = town.submit(town.line(day, town.mei), photo_ids=[photo_id])
        assert town.browser().get(f"/office/{batch}/photos/1").body == photo()
