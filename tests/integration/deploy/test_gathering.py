"""nginx asks all services for their parts at once. It is real here, and one app plays them all."""

from collections.abc import Iterator
from threading import Barrier, Event, Thread
from urllib.parse import quote, unquote

import pytest
import requests
from bs4 import BeautifulSoup
from flask import Flask, abort, request
from werkzeug.serving import make_server

from deploy.local import nginx, ports
from deploy.local.processes import wait_until
from shared.contracts.catalogue import SERVICES
from shared.office import notes
from shared.pages import gathering
from shared.pages.gathering import contribute, gather, gathered
from shared.security.auth import Grant, Identity

pytestmark = pytest.mark.system

STOPPED = "registers"
RUNNING = [service for service in SERVICES if service != STOPPED]


def build_app(released: Event) -> Flask:
    app, everyone = Flask(__name__), Barrier(len(RUNNING))

    @app.get("/office")
    def page():
        word, topics = request.args.get("word", ""), request.args.getlist("topic")
        return f"[{','.join(gather(topic, SERVICES, word=word) for topic in topics)}]"

    @app.get("/office/people")
    def rota():
        ids = [f"{number:024}" for number in range(notes.MAX_IDS + 1)]
        return str(notes.load_notes(ids)) + "".join(f"[{notes.note_of(key)}]" for key in ids[-3:])

    @app.get(notes.NOTES_PATH)
    def supply():
        last = request.args["ids"].split(".")[-1]
        return notes.supply_notes({last: unquote(request.cookies.get("note") or abort(403))})

    @app.get("/<service>/parts/<topic>")
    def part(service, topic):
        if topic == "together":
            everyone.wait(10)
        elif (topic, service) == ("with-faults", "activities"):
            released.wait()
        elif (topic, service) == ("with-faults", "hours"):
            abort(500)
        text = request.args["word"] * (100_000 if topic == "large" else 1)
        return contribute([service, request.cookies["session"], text])

    @app.get("/parts/gathered/<topic>")
    def merge(topic):
        return gathered()._asdict()

    app.config["MAX_FORM_MEMORY_SIZE"] = None
    return app


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder, released = tmp_path_factory.mktemp("nginx"), Event()
    server = make_server("127.0.0.1", 0, build_app(released), threaded=True)
    Thread(target=server.serve_forever, daemon=True).start()
    port, unused = ports.free_port(), ports.free_port()
    webs = dict.fromkeys(RUNNING, server.port) | {STOPPED: unused}
    process = nginx.process(folder, folder / "log", port, webs, {})
    process.start()
    try:
        wait_until(lambda: ports.accepts(port), process)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(gathering, "csrf", lambda: "token")  # the cookie's name needs settings
            yield f"http://127.0.0.1:{port}"
    finally:
        released.set()
        process.end()
        server.shutdown()
        ports.release([port, unused])


def open_lists(url, *topics, word="a"):
    query = {"topic": topics, "word": word}
    return requests.get(f"{url}/office", query, cookies={"session": "hers"}, timeout=30).json()


def test_every_service_is_asked_before_any_has_responded(url):
    [result] = open_lists(url, "together")
    assert result["missing"] == [STOPPED]


def test_a_hanging_or_failing_service_is_missing_although_it_answered_another_list(url):
    first, second = open_lists(url, "plain", "with-faults")
    assert first["missing"] == [STOPPED]
    assert set(second["missing"]) == {"activities", "hours", STOPPED}


@pytest.mark.parametrize("word", ["王" * 50, '" --><!--# echo var="host" -->$host\\ %24&a=/../'])
def test_each_service_gets_the_users_cookie_and_exact_text(url, word):
    [result] = open_lists(url, "plain", word=word)
    assert result["contributions"] == {name: [name, "hers", word] for name in RUNNING}


@pytest.mark.parametrize("note", ["周末有空", """' --><!--# echo var="host" -->$host\\<b>""", ""])
def test_a_note_appears_at_its_name_as_text_or_not_at_all(url, note, monkeypatch):
    monkeypatch.setattr(notes, "current", lambda: Identity("", "", (Grant("coordinator", "/"),)))
    page = requests.get(f"{url}/office/people", cookies={"note": quote(note)}, timeout=30)
    page.encoding = "utf-8"
    assert BeautifulSoup(page.text, "lxml").get_text() == f"[][{note}][{note}]"


def test_large_parts_arrive_whole(url):
    [result] = open_lists(url, "large")
    assert result["contributions"] == {name: [name, "hers", "a" * 100_000] for name in RUNNING}


def test_a_browser_cannot_use_the_addresses_of_nginx(url):
    for path in ("/parts/ask/plain_hours/hours/parts/plain?word=a", "/parts/wait"):
        assert requests.get(url + path, timeout=30).status_code == 404
