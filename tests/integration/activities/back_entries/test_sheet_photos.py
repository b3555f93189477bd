"""A sheet's photo is for the present staff of its batch, whichever link leads to it."""

from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at, photo
from tests.simulation.features.ledger import upload


def download(town, person, route):
    headers = {"Authorization": f"Bearer {town.county.token(person)}"}
    return town.county.system.clients["hours"].get(f"/api/v1/{route}", headers=headers)


def test_a_proof_for_one_line_joins_the_sheet_and_the_line_is_decided_by_itself(town):
    colleague = town.appoint(town.sun)
    photo_id = upload(town.county, town.cadre, "back-entries/photos", "a.jpg", photo())["photo_id"]
    batch = town.submit(town.line(13, town.fang), town.line(13, town.lan), photo_ids=[photo_id])
    first, second = (
        f"back-entries/{line['back_entry_id']}" for line in town.call(f"GET {batch}")["lines"]
    )
    proof = upload(town.county, town.cadre, f"{first}/proof", "b.jpg", photo("red"))["proof"]
    pictures = [download(town, colleague, f"{batch}/photos/{number}").data for number in (1, 2)]
    assert pictures == [photo(), photo("red")]
    town.call(f"POST {first}/approve", colleague, proof_sha256=proof["sha256"])
    assert [line["status"] for line in town.call(f"GET {batch}")["lines"]] == ["approved", "filed"]
    town.call(f"POST {second}/withdraw")
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (SHIFT_MINUTES, 0)
    assert town.call("GET back-entries/batches?status=filed")["items"] == []
    town.verify()


def test_former_organiser_opens_her_sheet_by_no_link(town):
    former = town.appoint(town.sun, "organiser")
    photo_id = upload(town.county, former, "back-entries/photos", "a.jpg", photo())["photo_id"]
    lines = (town.line(13, town.mei), town.line(13, former))
    batch = town.submit(*lines, by=former, photo_ids=[photo_id])
    other, own = (line["back_entry_id"] for line in town.call(f"GET {batch}")["lines"])
    links = (
        f"/office/{batch}/photos/1",
        f"/office/back-entries/photos/{photo_id}",
    )
    routes = (f"back-entries/{other}/proof", f"back-entries/{own}/proof")
    assert [town.browser(former).get(link).body for link in links] == [photo()] * len(links)
    assert [download(town, former, route).data for route in routes] == [photo()] * len(routes)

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
    assert [download(town, former, route).status_code for route in routes] == [403, 403]
    assert download(town, town.cadre, routes[0]).data == photo()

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
