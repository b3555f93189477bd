"""Take the guided tour of a running example, as a browser without JavaScript would."""

import requests
from bs4 import BeautifulSoup

from deploy.county.waiting import wait_for
from tests.support.pages import fields_of


class Tourist:
    def __init__(self, url, language):
        self.url, self.session = url, requests.Session()
        self.open(f"/?lang={language}")

    def open(self, path, fields=None):
        response = self.session.request("POST" if fields else "GET", self.url + path, data=fields)
        assert response.status_code == 200, response.text
        self.path = response.url.removeprefix(self.url)
        self.page = BeautifulSoup(response.text, "html.parser")

    def reload_until_whole(self):
        """Reload as the page advises, if a busy machine made it leave a slow part out."""

        def is_whole():
            is_late = self.page.select("#today .late")
            if not is_late and "Reload in a moment" not in self.page.main.text:
                return True
            self.open(self.path)
            return False

        wait_for(is_whole, f"all parts of {self.path}", seconds=60)

    def switch_to(self, role):
        self.open("/about")
        self.submit("form.tour-accounts", role=role)

    def submit(self, selector, **values):
        form = self.page.select_one(selector)
        fields = [field for field in fields_of(form) if field[0] not in values]
        self.open(form.get("action") or self.path, [*fields, *values.items()])

    @property
    def state(self):
        return self.page.select_one("#stage")["data-state"].split()[0]

    def look_at(self, screen):
        """Return the text of a screen of the tour, which the tourist is at."""
        response = self.session.get(self.url + self.page.select_one(f"#screen-{screen}")["src"])
        assert response.headers["X-Frame-Options"] == "SAMEORIGIN"
        return BeautifulSoup(response.text, "html.parser").main

    def reload_until(self, condition, what):
        def is_met():
            if not condition():
                self.open(self.path)
            return condition()

        wait_for(is_met, what, seconds=60)

    def take_step(self, state):
        """Press Next, and expect the tour to reach ``state``."""
        self.submit("#stage-next")
        assert not self.page.select(".notice"), self.page.select_one(".notice").text
        self.reload_until(lambda: self.state != "crediting", "the credit")
        assert self.state == state

    def list_events(self):
        return [row["data-type"] for row in self.page.select("#stage-events [data-type]")]


def take_tour(url, language):
    """Follow the tour to its roster without waiting, and return the title of its step on hours."""
    tourist = Tourist(url, language)
    tourist.submit(".tour-offer form")
    assert tourist.look_at("organiser").select_one("#f-title")["value"]
    for state in ("sign_up", "check_in", "check_out"):
        tourist.take_step(state)
    assert len(tourist.look_at("organiser").select(".day-row[data-state=here]")) == 1
    checked_in = {"en": "She checked in", "zh": "她已签到"}[language]
    tourist.reload_until(
        lambda: checked_in in tourist.page.select_one("#stage-events").text, "her line"
    )
    tourist.take_step("credited")
    tourist.reload_until(lambda: "hours.hours_credited" in tourist.list_events(), "the strip")
    assert tourist.list_events().count("activities.sign_up_accepted") == 1  # only the leaver's
    credit = tourist.page.h1.text
    assert tourist.page.select_one(".stage-credit strong").text.removeprefix("+") in credit
    tourist.open("/activities/tour" + tourist.page.select_one("#stage-lead a")["href"])
    assert tourist.state == "roster"
    assert len(tourist.look_at("organiser").select("tbody .person")) >= 5
    tourist.submit(".stage-exits form")
    assert tourist.page.html["lang"].startswith(language)
    assert set(tourist.session.cookies.keys()) == {"csrf", "language"}
    return credit


def check_leaving_and_cards(url):
    """A second browser joins the tour, leaving it leaves no task, and each card opens its job."""
    first = Tourist(url, "en")
    second = Tourist(url, "en")
    first.submit(".tour-offer form")
    first.take_step("sign_up")
    second.submit(".tour-offer form")
    assert "Another browser" in second.page.select_one(".notice").text
    second.take_step("check_in")
    first.take_step("check_in")  # its button was for the step that the other has taken
    first.submit(".stage-exits form")
    second.open(second.path)
    assert second.state == "stopped"
    second.submit("#stage-lead form")
    second.take_step("sign_up")
    second.take_step("check_in")
    second.submit(".stage-exits form")
    first.switch_to("organiser")
    first.reload_until_whole()
    assert "donated books" not in first.page.main.text
    for number, path in enumerate(("?month=", "/attendance?", "/people/import", "/desk/report"), 1):
        second.open("/activities/tour?show=jobs")
        second.submit(f".stage-jobs li:nth-child({number}) form")
        assert path in second.path
        assert second.page.select_one(".tour-accounts [aria-current]")["value"] == "cadre"


def offers_tour(url, **headers):
    return "/session/tour" in requests.get(url, headers=headers, timeout=30).text
