"""An organiser deletes a draft; nothing else can be deleted."""

import pytest

from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, OTHER, PATHS


@pytest.mark.parametrize("language", ["zh", "en"])
def test_draft_is_deleted_after_confirmation(service: ActivitiesService, language: str) -> None:
    draft = service.create_draft(title="不办了")
    browser = organiser_browser(service, language)
    page = browser.get(f"/organise/{draft['activity_id']}")
    form = form_posting_to(page, "/discard")
    assert page.html.find("form", action=form.action).find_parent("details", class_="ask-once")
    result_page = form.submit().follow()
    assert "不办了" in main_text(result_page), "the message names the draft"
    assert {"zh": "已删除", "en": "has been deleted"}[language] in main_text(result_page)
    assert service.store.activities.rows.count_documents({}) == 0
    assert service.publish_events() == [], "no event is published"
    browser.get(f"/organise/{draft['activity_id']}", status=404)
    assert form.submit().follow().status_int == 200, "resubmitting is harmless"


def test_published_activity_cannot_be_deleted(service: ActivitiesService) -> None:
    draft = service.create_draft()
    form = form_posting_to(
        organiser_browser(service).get(f"/organise/{draft['activity_id']}"), "/discard"
    )
    assert service.post_action(draft, "publish").status_code == 200
    refused = form.submit(status=409)
    assert "已发布" in refused.html.find(id="trouble").text
    assert not [f for f in refused.forms.values() if f.action.endswith("/discard")]
    assert service.store.activities.require(draft["activity_id"])["status"] == "published"


def test_organiser_cannot_delete_another_organisations_draft(service: ActivitiesService) -> None:
    draft = service.create_draft()
    here = f"/organise/{draft['activity_id']}/discard"
    stranger = browser_for(service, ORGANISER, [("organiser", PATHS[OTHER])])
    csrf = stranger.get("/organise/new").forms["sheet"]["csrf"].value
    stranger.post(here, {"csrf": csrf}, status=403)
    assert service.store.activities.rows.count_documents({}) == 1


def test_concurrently_edited_draft_is_not_deleted(service: ActivitiesService) -> None:
    """Another user saves the draft between the read and the deletion."""
    draft = service.create_draft()
    read = service.store.activities.require(draft["activity_id"])
    assert service.edit_activity(draft, address="体育馆").status_code == 200
    assert service.store.activities.discard(read) is False
    assert service.store.activities.require(draft["activity_id"])["address"] == "体育馆"
