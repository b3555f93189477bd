"""The guided tour follows only an activity that was created in its own screen."""

from functools import partial
from types import SimpleNamespace

import pytest

from services.activities.workspace.tour.operations import Visit, tour_progress
from services.activities.workspace.tour.pages import steps
from tests.integration.activities.harness import ActivitiesService


def test_tour_ignores_an_activity_published_outside_it(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    started = service.clock.now
    for screen in (None, "organiser"):
        key = service.publish_activity()["activity_id"]
        monkeypatch.setattr(steps, "current_tour", partial(SimpleNamespace, screen=screen))
        steps.adopt_activity(service.context, key)
        activity = service.store.activities.require(key)
        visit = Visit(activity["created_by"], service.put_volunteer(), started)
        followed = tour_progress(visit, context=service.context).activity
        assert (followed and followed["_id"]) == (key if screen else None)
