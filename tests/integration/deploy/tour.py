"""Take the guided tour of a running example, as a browser without JavaScript would."""

import json
import time

import requests
from bs4 import BeautifulSoup

from deploy.county.waiting import wait_for
from tests.pages import fields_of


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
        return self.page.select_one(".tour-step")["data-state"]

    def press(self, times=1):
        """Press the tour's main button."""
        for _ in range(times):
            button = self.page.select_one(".tour-step .btn-primary")
            if button.name == "a":
                self.open(button["href"])
                continue
            form = button.find_parent("form") or self.page.find(id=button["form"])
            fields = fields_of(form)
            if button.get("name"):
                fields.append((button["name"], button["value"]))
            self.open(form["action"], fields)


def take_tour(url, clock_file, language):
    tourist = Tourist(url, language)
    for presses, state in ((1, "publish"), (1, "sign_up"), (2, "check_in"), (2, "check_out")):
        tourist.press(presses)
        assert tourist.state.startswith(state)
    _skip_a_minute(clock_file)
    tourist.open("/c")
    tourist.press()
    while tourist.state == "crediting":
        time.sleep(0.05)
        tourist.open(tourist.path)
    assert tourist.state == "credited"
    title = {"en": "Carry in the donated books", "zh": "帮忙搬运捐赠图书"}[language]
    tourist.press()
    assert tourist.path == "/hours"
    assert title in tourist.page.main.text
    tourist.press()
    [row] = tourist.page.select("main tbody tr")
    assert {"en": "Wang Xiaomei", "zh": "王小梅"}[language] in row.text
    assert title in row.text
    tourist.press()
    assert tourist.page.html["lang"].startswith(language)
    assert not tourist.page.select("#tour-step")


def offers_tour(url, **headers):
    return "/session/tour" in requests.get(url, headers=headers, timeout=30).text


def _skip_a_minute(clock_file):
    offset = json.loads(clock_file.read_text())["offset_seconds"] + 60
    temporary = clock_file.with_suffix(".new")
    temporary.write_text(json.dumps({"offset_seconds": offset}))
    temporary.replace(clock_file)
