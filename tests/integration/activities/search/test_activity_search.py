"""The office search for activities."""

from dataclasses import replace
from datetime import timedelta

import pytest

from deploy.example.language import CATALOGUE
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


def test_an_organiser_finds_future_past_and_undated_drafts_in_that_order(service):
    ids = [service.create_draft(title="包饺子")["activity_id"] for _ in range(3)]
    activities = service.store.activities
    start = activities.require(ids[0])["starts_at"]
    for key, moved in zip(ids[1:], (start - timedelta(days=400), None), strict=True):
        activities.apply(activities.require(key), {"starts_at": moved}, start)

    found = search(service, "饺子", service.organiser_headers())
    assert found == [f"/organise/{key}" for key in ids]


@pytest.mark.parametrize(
    ("stored_in", "title", "language", "word"),
    [("zh", "环溪清洁日", "en", "river"), ("en", "Village health clinic", "zh", "义诊")],
)
def test_only_in_the_example_an_organiser_finds_a_title_by_its_translation(
    service, monkeypatch, stored_in, title, language, word
):
    activity_id = service.publish_activity(title=title)["activity_id"]
    headers = service.organiser_headers() | {"Accept-Language": language}
    assert search(service, word, headers) == []

    extensions = service.client.application.extensions
    kernel = extensions["kindhours"]
    example = replace(kernel.settings, example_texts=str(CATALOGUE), example_language=stored_in)
    monkeypatch.setitem(extensions, "kindhours", replace(kernel, settings=example))
    assert search(service, word, headers) == [f"/organise/{activity_id}"]
