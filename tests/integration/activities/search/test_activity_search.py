"""The office search for activities."""

from tests.integration.activities.samples import OTHER, PATHS


def search(service, word, headers):
    response = service.client.get(f"/api/v1/search/activities?word={word}", headers=headers)
    return [hit["href"] for group in response.json["items"] for hit in group["hits"]]


def test_only_its_organisers_find_a_draft_and_others_get_the_public_page(service):
    draft = service.create_draft(title="重阳节包饺子")["activity_id"]
    published = service.publish_activity(title="重阳节敬老")["activity_id"]
    elsewhere = service.bearer(service.put_volunteer(), [("organiser", PATHS[OTHER])])

    own = search(service, "ＣＨＯＮＧ yang", service.organiser_headers())
    assert own == [f"/organise/{published}", f"/organise/{draft}"]
    assert search(service, "重阳", elsewhere) == [f"/activities/{published}"]
    assert search(service, ".*", service.organiser_headers()) == []
