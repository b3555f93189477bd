"""A marker typed into every confidential field is found nowhere in the running system.

A case is a confidential record, such as a help request or a family's file. ``REGISTERED`` lists
every case type with its API path and page URL. The coordinator (``Typist``) fills one case of each
type with ``MARKERS``. The test then searches the databases, files, logs, events, dead letters and
response headers for them in readable form. Its last two assertions show that the search does find
text that is not secret.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.known`` has the ids of its sample
records.
"""

import base64
import json
import re
from contextlib import contextmanager, suppress
from urllib.parse import quote

import bson
import requests
from kombu import Connection, Queue, binding
from pymongo import MongoClient

from deploy.county.waiting import wait_for
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.store import OUTBOXES
from services.registers.workspace.case_catalogue.cases import REGISTERED
from shared.cases.schemas import CORRECTION, REASON
from shared.contracts.catalogue import SERVICES
from shared.contracts.envelope import decode_body
from shared.ids import new_id
from shared.messaging import dead_letters, topology
from shared.pages import cookies
from tests.integration.volunteers.people.identity_secrecy_helpers import unpacked
from tests.support.case_inputs import PHONE, TEXT, api_body, form_values, takes_text

ID_NUMBER = "11010519491231002X"
MARKERS = (TEXT, PHONE, ID_NUMBER)
# These would change records that other tests share.
SKIPPED = {"uphold"}


def spellings(text):
    """Return text as UTF-8, escaped for JSON and URLs, and in Base64 at each alignment."""
    forms = {form.encode() for form in (text, json.dumps(text)[1:-1], quote(text))}
    return forms | {
        encode(form[start:])[:-4]
        for form in forms
        for start in range(3)
        for encode in (base64.b64encode, base64.urlsafe_b64encode)
    }


class Typist:
    """The office's coordinator, who records the headers of every response."""

    def __init__(self, office):
        self.office, self.headers, self.session = office, [], requests.Session()
        self.values = {
            "person": office.register_volunteer().volunteer_id,
            "organisation": office.coordinator.organisation_id,
            "identity_number": None,
        }
        self.values["person_id"] = self.values["person"]

    def body(self, fields, **values):
        return api_body(fields, self.office.clock.now(), self.values | values)

    def api(self, url, body=None, method="POST"):
        headers = {"Authorization": f"Bearer {self.office.coordinator.token}"}
        return self._send(method, url, json=body, headers=headers | {"Idempotency-Key": new_id()})

    def form(self, url, body):
        jar = {cookies.SESSION: self.office.coordinator.token, cookies.CSRF: "csrf-token"}
        data = {**form_values(body), "csrf": "csrf-token", "command": new_id()}
        return self._send("POST", url, data=data, cookies=jar)

    def _send(self, method, url, **options):
        self.session.cookies.clear()
        response = self.session.request(
            method, self.office.url + url, allow_redirects=False, timeout=30, **options
        )
        assert response.status_code < 500, url
        self.headers.append(str(response.headers).encode())
        return response


def create_case(typist, entry):
    """Create a case of this type by the API, submit its page form too, and return the input."""
    case_type, known = entry.case_type, typist.office.known
    values = {
        "help_request": {"category": "divorce", "dangers": ["violence"], "petition": True},
        "incident": {"dangers": ["violence"]},
        "family": {
            "identity_number": ID_NUMBER,
            "members": [{"name": f"{TEXT}2", "age_group": "adult"}],
        },
        "pairing": {"volunteer_id": typist.values["person"]},
        "visit": {"concern": "danger"},
        "gift": {"cash": 1, "quantity": 1, "goods_value": 1},
    }
    body = typist.body(case_type.input_fields, **values.get(case_type.name, {}))
    url = entry.api
    if case_type.name == "award_objection":
        url = f"/api/v1/awards/notices/{known['nomination_id']}/objections"
    assert not typist.api(url, body | {"unknown": TEXT}).ok
    created = typist.api(url, body)
    assert created.ok, (case_type.name, created.text)
    search = {"index": "number", "text": created.json()["number"]}
    [case] = typist.api(f"{entry.api}/search", search).json()["items"]
    typist.form(f"{entry.url}/new", body)
    typist.values[f"{case_type.name}_id"] = case[f"{case_type.name}_id"]
    return body


def work_case(typist, entry, body):
    """Use every input that takes text, through the page and the API, whether accepted or not."""
    case_type, reason = entry.case_type, typist.body([REASON])
    case_id = typist.values[f"{case_type.name}_id"]
    api, page = f"{entry.api}/{case_id}", f"{entry.url}/{case_id}"
    assert typist.api(f"{api}/retention", {"decision": "hold", **reason}).ok
    assert typist.form(f"{page}/retention", {"decision": "release", **reason}).status_code == 303
    assert typist.api(f"{api}/history/1/corrections", typist.body([CORRECTION])).ok
    assert TEXT in str(typist.api(f"{api}/history", method="GET").json())
    if case_type.editable:
        names = {field.name for field in case_type.editable_fields} & body.keys()
        edited = {name: f"{TEXT}1" if body[name] == TEXT else body[name] for name in names}
        assert typist.api(api, edited, "PUT").ok, case_type.name
    for field in case_type.masked_fields:
        assert typist.api(f"{api}/reveal", {"field": field.name, **reason}).ok
    for index in case_type.blind_indexes:
        typist.form(entry.url, {"index": index, "text": PHONE})
    for segment in ("record", "report", "request-access"):
        typist.api(f"{api}/{segment}", reason)
    steps = [
        step for step in case_type.transitions if not step.is_internal and step.name not in SKIPPED
    ]
    # Steps that change the status come late, and recusing last, as it ends the typist's access.
    for step in sorted(
        steps, key=lambda step: (step.name == "recuse", bool(step.target or step.sources))
    ):
        if step.target or any(map(takes_text, step.inputs)):
            typist.api(f"{api}/{step.route_name}", typist.body(step.inputs))
            typist.form(f"{page}/{step.name}", typist.body(step.inputs))
        if step.name == "attach":
            [latest, *_] = typist.api(f"{api}/history", method="GET").json()["items"]
            url = f"{api}/attachments/{latest['values']['file']['attachment_id']}"
            assert typist.api(url, method="GET").content == TEXT.encode()


def open_desk_cases(typist):
    """Return the API paths of the help requests and incidents on the desk's to-do lists."""
    return {
        f"{REGISTERED[name].api}/{case[f'{name}_id']}"
        for name in ("help_request", "incident")
        for case in typist.api(f"{REGISTERED[name].api}?order=due&limit=200", method="GET").json()[
            "items"
        ]
    }


def ask_online(typist):
    """Submit the public form, add to it, and return the receipt."""
    names = ("story", "keep_from", "phone", "name", "address", "contact_note")
    body = typist.body(field for field in HELP_REQUESTS.fields if field.name in names)
    page = typist.form("/help", body | {"dangers": "violence"})
    receipt = re.sub(r"\D", "", re.search(r"\d{4}(\s\d{4}){3}", page.text)[0])
    assert typist.form("/help", {"form": "addition", "receipt": receipt, "text": TEXT}).ok
    return receipt


@contextmanager
def event_tap(amqp_uri):
    """Yield a connection and a temporary queue with a copy of every event."""
    with Connection(amqp_uri) as connection:
        bindings = [binding(topology.exchange(service), "#") for service in SERVICES]
        queue = Queue(new_id(), bindings=bindings, exclusive=True, durable=False)(
            connection.channel()
        )
        queue.declare()
        yield connection, queue


def stored_data(mongo_uri):
    """Yield every document, and the oplog, which also has those that were deleted again."""
    with MongoClient(mongo_uri) as client:
        names = {*client.list_database_names()} - {"admin", "config", "local"}
        collections = [
            client[name][rows] for name in names for rows in client[name].list_collection_names()
        ]
        for collection in (*collections, client.local["oplog.rs"]):
            for document in collection.find():
                yield collection.full_name, b"".join([bson.encode(document), *unpacked(document)])


def files(folder):
    """Yield all file names, and the content of all but MongoDB's compressed files."""
    for path in folder.rglob("*"):
        yield "file names", str(path).encode()
        if path.is_file() and not re.search(r"WiredTiger|\.wt$", path.name):
            with suppress(FileNotFoundError):
                yield str(path.relative_to(folder)), path.read_bytes()


def test_confidential_text_is_found_nowhere(office):
    stack, typist = office.live_system.stack, Typist(office)
    registers = office.live_system.county.databases.registers
    with event_tap(stack.run.amqp_uri) as (_, tap):
        earlier, receipt = open_desk_cases(typist), ask_online(typist)
        bodies = {name: create_case(typist, entry) for name, entry in REGISTERED.items()}
        for name, entry in reversed(REGISTERED.items()):
            work_case(typist, entry, bodies[name])
        for url in (
            open_desk_cases(typist) - earlier
        ):  # or they would crowd other tests' to-do lists
            typist.api(f"{url}/read_addition")
            assert typist.api(f"{url}/void", {"reason": TEXT}).ok
        pending = {"outbox.id": {"$exists": True}}
        wait_for(
            lambda: not any(registers[name].find_one(pending) for name in OUTBOXES), "the relay"
        )
        events = [decode_body(message.body) for message in iter(lambda: tap.get(no_ack=True), None)]
    database_of, amqp_uri = office.live_system.county.databases.of, stack.run.amqp_uri
    dead = [
        repr(dead_letters.read(database_of(handler.partition(".")[0]), amqp_uri, handler))
        for handler in dead_letters.count_all(database_of, amqp_uri)
    ]
    assert any("danger_reported" in event for event in events)
    places = [
        *stored_data(stack.run.mongo_uri),
        *files(stack.folder),
        ("events", "".join(events).encode()),
        ("dead letters", "".join(dead).encode()),
        ("cookies and other headers", b"".join(typist.headers)),
    ]

    def containing(*texts):
        needles = set().union(*map(spellings, texts))
        return {name for name, content in places if any(needle in content for needle in needles)}

    assert containing(*MARKERS, receipt) == set()
    assert containing(typist.values["help_request_id"]) >= {
        "local.oplog.rs",
        "cookies and other headers",
    }
    assert "logs/registers.web.log" in containing("/api/v1/help-requests")
