"""The counties east and west have their own WeCom groups; north uses the city's."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.notifications import wsgi
from services.notifications.branch_groups.operations import BranchGroupSender
from services.notifications.channels.domain.channels import GROUP
from services.notifications.channels.operations.send import ChannelState, run_channel
from services.notifications.channels.store.deliveries import has_failed_deliveries
from services.notifications.settings import Group
from services.notifications.store import Store
from shared.contracts.activities import ActivityPublished
from shared.ids import new_id
from tests.integration.notifications.conftest import SERVICE_SETTINGS, URL
from tests.integration.notifications.vendors import vendors
from tests.support.contexts import make_context
from tests.unit.notifications.events import event

API, PAGE = "/api/v1/messages/groups", "/office/settings/local/group"
EAST = [("administrator", "/city/east/")]


class City:
    def __init__(self, app, context, vendor, bearer, notify):
        self.app, self.context, self.vendor = app, context, vendor
        self._bearer, self._notify = bearer, notify

    def call(self, method, path, key=None, grants=(("administrator", "/city/"),)):
        body, headers = key and {"key": key, "language": "zh"}, self._bearer("v1", grants)
        return self.app.test_client().open(API + path, method=method, json=body, headers=headers)

    def publish(self, *paths, by=(GROUP,)):
        now = self.context.clock()
        shift = {"shift_id": "s1", "start": now.isoformat()}
        shift["end"] = (now + timedelta(hours=2)).isoformat()
        for path in paths:
            data = {"title": path, "organisation_path": path, "shifts": [shift]}
            published = event(ActivityPublished, event_id=new_id(), at=now, **data)
            self._notify(published, published, by=by, name="notifications.tell_group")

    def send(self, turns=1):
        """Return the titles that each group has received."""
        for _ in range(turns):
            run_channel(ChannelState(GROUP, self.context))
            BranchGroupSender(self.context).send_due()
        return {
            key: sorted(text.splitlines()[0].removeprefix("新活动：") for text in texts)
            for key, texts in self.vendor.other_groups.items()
            if texts
        }


@pytest.fixture
def city(settings, store, clock, bearer, notify):
    store.database["organisations"].insert_many(
        {"_id": key, "name": key, "level": "county", "path": f"/city/{key}/"}
        for key in ("east", "west", "north")
    )
    with vendors() as vendor:
        vendor.other_groups = {"city-bot": [], "east-bot": [], "west-bot": []}
        hook = f"{vendor.address}/cgi-bin/webhook/send"
        own = replace(SERVICE_SETTINGS, group_address=hook, group=Group("city-bot", hook, "zh"))
        context = make_context(Store(store.database, own), clock, url=URL)
        result = City(wsgi.create(settings, clock=clock, own=own), context, vendor, bearer, notify)
        for key in ("east", "west", "west"):
            assert result.call("PUT", f"/{key}", f"{key}-bot").status_code == 200
        yield result


def test_each_announcement_reaches_one_group(city):
    city.publish("/city/east/town/", "/city/west/", "/city/north/", "/city/")
    assert city.send(5) == {
        "east-bot": ["/city/east/town/"],
        "west-bot": ["/city/west/"],
        "city-bot": ["/city/", "/city/north/"],
    }


def test_a_broken_group_holds_up_no_other_and_is_no_fault_of_the_site(city, store, clock):
    city.call("PUT", "/east", "deleted-bot")
    city.publish(*["/city/east/"] * 3, "/city/west/", "/city/north/", by=())
    assert city.send() == {"west-bot": ["/city/west/"]}
    assert [row["is_failing"] for row in city.call("GET", "").json["items"]] == [True, False, False]
    clock.advance(days=2)
    assert not has_failed_deliveries(store.database, clock.now)


def test_after_turning_off_only_later_announcements_go_to_the_city(city, store):
    city.publish("/city/east/before/", "/city/west/")
    assert [city.call("DELETE", "/east").status_code for _ in range(2)] == [204, 204]
    city.publish("/city/east/after/")
    assert city.send(3) == {"city-bot": ["/city/east/after/"], "west-bot": ["/city/west/"]}
    assert not store.database["deliveries_group"].find_one({"state": "waiting"})
    assert city.call("POST", "/east/test").status_code == 409


def test_a_county_manages_only_its_own_group(city, store, visitor):
    for request in (("PUT", "/west", "east-bot"), ("DELETE", "/west"), ("POST", "/west/test")):
        assert city.call(*request, grants=EAST).status_code == 403
    browser = visitor(city.app, "v1", EAST)
    browser.get(f"{PAGE}?organisation_id=west", status=403)
    page = browser.get(PAGE)
    assert "east-bot" not in page.text + str(list(store.database["sending"].find()))
    forms = {form["form"].value: form for form in page.forms.values() if "form" in form.fields}
    for name in ("group", "test", "off"):
        forms[name].submit(status=303)
    assert city.send() == {"east-bot": ["测试消息"]}
    assert [row["is_on"] for row in city.call("GET", "", grants=EAST).json["items"]] == [False]
