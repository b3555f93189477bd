"""Linking WeChat and signing in with it, through both services and the imitation of WeChat.

``site.phone("mei")`` is a new WeChat browser of the WeChat user "mei". Its ``open`` follows
redirects, also to WeChat and back. ``site.link("mei", "volunteer")`` links her to that account.
"""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

import pytest

from services.notifications import wsgi as notifications_wsgi
from services.notifications.channels.domain.channels import WECHAT
from services.notifications.channels.operations import wechat_calls
from services.notifications.channels.operations.configure import configure_channel
from services.notifications.settings import NotificationSettings
from services.notifications.store import Store
from services.volunteers.core.accounts.pages.wechat_offers import with_link_offer
from services.volunteers.settings import WECHAT_AUTHORIZE_ADDRESS
from shared.security.tokens import verify
from shared.settings import Settings
from shared.storage.mongo import connect
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.browsing import form_posting_to, form_with
from tests.integration.volunteers.duplicates.merges_helpers import merge, undo
from tests.support import wechat as mock
from tests.support.contexts import make_context
from tests.support.databases import borrowed_database
from tests.support.pages import PageClient
from tests.support.shared_apps import SharedApp, clear_database
from tests.unit.volunteers.samples import PASSWORD


class Phone:
    def __init__(self, site, user):
        self.site, self.agent = site, mock.user_agent(user)
        environ = {"HTTP_HOST": "kindhours.test", "HTTP_ACCEPT": "text/html"}
        self.browser = PageClient(
            site.route, extra_environ=environ | {"HTTP_USER_AGENT": self.agent}
        )

    def open(self, url):
        return self.follow(self.browser.get(url, expect_errors=True))

    def follow(self, page):
        for _ in range(10):
            url = page.headers.get("Location") or page.headers.get("Refresh", "")[len("0; url=") :]
            if not url:
                return page
            if url.startswith(WECHAT_AUTHORIZE_ADDRESS):
                url = self.site.wechat.authorize(url, self.agent)
            page = self.browser.get(url, expect_errors=True)
        raise AssertionError("a redirect loop")

    def callback_url(self):
        """Begin signing in, and return the URL to which WeChat would send this browser."""
        return self.site.wechat.authorize(self.browser.get("/sign-in/wechat").location, self.agent)

    def enter_password(self, page, role):
        form = form_with(page, "phone")
        form["phone"], form["password"] = self.site.service.person(role)["phone"], PASSWORD
        return self.follow(form.submit())

    @property
    def identity(self):
        token = self.browser.cookies.get("session")
        return token and verify(token, self.site.public_key, self.site.service.clock.now)


@dataclass
class Site:
    service: Any
    wechat: mock.WeChat
    notifications: Any
    context: Any
    public_key: str

    def route(self, environ, start_response):
        is_callback = environ["PATH_INFO"].startswith("/messages/")
        return (self.notifications if is_callback else self.service.app)(environ, start_response)

    def set_up(self, app_id=mock.APP_ID):
        secrets = {"secret": mock.SECRET}
        configure_channel(WECHAT, {"app_id": app_id}, secrets, by="root", context=self.context)
        events = unpack_events(self.context.store.sending.get_record(WECHAT)["outbox"])
        assert mock.SECRET not in str(events)
        self.service.store.channels.keep(event["data"] for event in events)

    def phone(self, user):
        return Phone(self, user)

    def link(self, user, role):
        phone = self.phone(user)
        offer = phone.enter_password(phone.open("/sign-in?wechat=no&next=/me"), role)
        assert "已绑定微信" in phone.follow(form_with(offer, "csrf").submit()).text
        return phone

    def signs_in(self, user):
        """Return the name under which a new browser of this user is signed in, if any."""
        phone = self.phone(user)
        phone.open("/me")
        return phone.identity and phone.identity.name


@pytest.fixture(scope="module")
def notifications(mongo_uri, token_keys):
    with borrowed_database(mongo_uri, "notifications") as name:
        general = Settings("notifications", mongo_uri, name, "", token_keys[1], "http://x.test")
        store, own = Store(connect(general)), NotificationSettings()
        store.prepare()
        yield (
            SharedApp(
                notifications_wsgi,
                store,
                lambda clock: notifications_wsgi.create(general, clock=clock, own=own),
            ),
            store.database,
        )
        store.database.client.close()


@pytest.fixture
def site(service, notifications, token_keys):
    """The volunteers service names WeChat's real page, whose address is only handed to the mock."""
    app, database = notifications
    clear_database(database)
    with mock.wechat_server(service.clock) as wechat:
        own = NotificationSettings(keys={1: b"k" * 32}, wechat_address=wechat.address)
        store = Store(database, own)
        context = make_context(store, service.clock, own)
        site = Site(service, wechat, app.on(store, service.clock), context, token_keys[1])
        site.set_up()
        yield site


def test_volunteer_links_once_and_is_then_signed_in_on_the_way_to_her_page(site):
    phone = site.phone("mei")
    assert phone.open("/register").status_int == 200
    assert "还不能直接登录" in phone.open("/me").text
    site.link("mei", "volunteer")
    assert site.phone("mei").open("/me/sessions").request.path == "/me/sessions"
    assert (site.signs_in("mei"), site.signs_in("lan")) == ("王小芳", None)
    away = site.phone("mei")
    callback = site.wechat.authorize(
        away.browser.get("/sign-in/wechat?next=//evil.example").location, away.agent
    )
    assert away.browser.get(callback).follow().headers["Location"] == "/"


def test_link_is_offered_only_inside_wechat_and_never_before_a_check_in(site):
    person, context = site.service.person("volunteer"), site.service.context
    for agent, url in ((mock.user_agent("mei"), "/me/wechat?next=/hours"), ("Chrome", "/hours")):
        with site.service.app.test_request_context(headers={"User-Agent": agent}):
            assert with_link_offer("/hours", person["_id"], context) == url
            assert with_link_offer("/c/123", person["_id"], context) == "/c/123"


def test_signing_out_lasts_until_she_taps_the_wechat_button(site):
    site.link("mei", "volunteer")
    phone = site.phone("mei")
    form = form_posting_to(phone.open("/sign-in?next=/sign-out"), "/sign-out")
    phone.follow(phone.browser.post("/session/end", dict(form.submit_fields())))
    page = phone.open("/me")
    assert not phone.identity
    phone.follow(page.click("微信登录"))
    assert phone.identity.name == "王小芳"


def test_replayed_foreign_late_or_snapshot_authorisations_sign_nobody_in(site):
    site.link("mei", "volunteer")
    mei, other = site.phone("mei"), site.phone("lan")
    url, _ = mei.callback_url(), other.callback_url()
    assert "微信登录没有成功" in other.open(url).text
    finish = mei.browser.get(url)
    stolen = dict(mei.browser.cookies)
    other.callback_url()
    other.browser.get(
        finish.location,
        headers={
            "Cookie": f"pending={other.browser.cookies['pending']}; ticket={stolen['ticket']}"
        },
    )
    assert not other.identity
    mei.follow(finish)
    assert mei.identity.name == "王小芳"
    replay = site.phone("mei")
    for name, value in stolen.items():
        replay.browser.set_cookie(name, value)
    replay.open(finish.location)
    late = site.phone("mei")
    url = late.callback_url()
    site.service.clock.advance(minutes=6)
    late.open(url)
    assert not replay.identity
    assert not late.identity
    site.wechat.snapshot_users.add("lan")
    offer = other.enter_password(other.open("/sign-in?next=/me"), "stranger")
    assert "没有绑定成功" in other.follow(form_with(offer, "csrf").submit()).text
    assert site.service.call("GET", "/sessions/wechat", "stranger").json == {"linked_at": None}


def test_shared_phone_offers_its_profiles_and_no_other(site):
    site.link("mei", "volunteer")
    site.link("mei", "stranger")
    phone = site.phone("mei")
    page = phone.open("/me")
    assert all(name in page.text for name in ("王小芳", "赵倩"))
    fields = dict(form_with(page, "profile").submit_fields())
    for role, name in (("root", None), ("stranger", "赵倩"), ("volunteer", "赵倩")):
        phone.browser.post(
            "/sign-in/choose", fields | {"profile": site.service.person(role)["_id"]}
        )
        assert (phone.identity and phone.identity.name) == name


def test_coordinator_has_no_powers_through_wechat_until_she_gives_her_password(site):
    site.link("mei", "coordinator")
    phone, service = site.phone("mei"), site.service
    phone.open("/me")
    service.clock.advance(minutes=20)
    page = phone.open("/office/people")  # also renews the session
    assert (page.request.path, phone.identity.grants) == ("/sign-in", ())
    headers = {"Authorization": f"Bearer {phone.browser.cookies['session']}"}
    new_password = {"old_password": PASSWORD, "new_password": "lantern river heron"}
    for method, path, body in (
        ("PUT", "/volunteers/me/password", new_password),
        ("PATCH", "/volunteers/me", {"phone": "13700000001", "password": PASSWORD}),
        ("POST", "/volunteers/me/second-factor", {"password": PASSWORD}),
        ("POST", "/volunteers/me/data", None),
        ("POST", f"/volunteers/{phone.identity.volunteer_id}/leave", {}),
        ("POST", "/volunteers/me/erasure", {"password": PASSWORD}),
        ("DELETE", "/sessions/wechat", None),
    ):
        reply = service.call(method, path, json=body, headers=headers)
        assert reply.json["type"].endswith("password-sign-in-needed"), path
    assert phone.enter_password(page, "coordinator").request.path == "/office/people"


@pytest.mark.parametrize("cause", ["unlink", "everywhere", "reset", "suspend", "death", "app ID"])
def test_link_stops_opening_the_account(site, cause):
    site.link("mei", "volunteer")
    service, person = site.service, site.service.person("volunteer")
    path = f"/volunteers/{person['_id']}"
    phone = site.phone("mei")
    phone.open("/me")

    def reset():
        code = service.call("POST", f"{path}/sign-in-code", "coordinator").json["code"]
        body = {"number": person["number"], "code": code, "new_password": "lantern river heron"}
        service.call("PUT", "/volunteers/password", json=body)

    {
        "unlink": lambda: service.call("DELETE", "/sessions/wechat", "volunteer"),
        "everywhere": lambda: service.call("DELETE", "/sessions", "volunteer"),
        "reset": reset,
        "suspend": lambda: service.call("POST", f"{path}/suspend", "root", json={"reason": "核查"}),
        "death": lambda: service.call("POST", f"{path}/death", "root", json={"died_on": None}),
        "app ID": lambda: [site.set_up(app_id) for app_id in ("wx" + "0" * 16, mock.APP_ID)],
    }[cause]()
    assert site.signs_in("mei") is None
    assert cause == "app ID" or not service.store.sessions.find_own(
        phone.identity.session_id, person["_id"]
    )


def test_wrong_merge_never_lets_one_woman_into_the_account_of_the_other(site):
    site.link("mei", "stranger")
    service = site.service
    duplicate, survivor = (service.person(role)["_id"] for role in ("stranger", "volunteer"))
    assert merge(service, duplicate, survivor, "root").status_code == 200
    assert site.signs_in("mei") is None
    site.link("lan", "volunteer")
    assert undo(service, duplicate, "root").status_code == 200
    assert (site.signs_in("mei"), site.signs_in("lan")) == (None, None)


def test_slow_wechat_holds_only_a_few_threads_and_the_next_visitor_gets_the_form(site):
    phones = [site.phone("mei") for _ in range(wechat_calls.MAX_EXCHANGES + 1)]
    urls = [phone.callback_url() for phone in phones]
    site.wechat.is_slow = True
    with ThreadPoolExecutor(len(phones)) as threads:
        pages = list(threads.map(Phone.open, phones, urls))
    assert len(site.wechat.calls) <= wechat_calls.MAX_EXCHANGES
    assert all("微信登录没有成功" in page.text for page in pages)
