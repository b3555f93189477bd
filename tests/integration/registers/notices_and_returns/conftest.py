"""A county with two towns and four villages. All but Reed Village have a coordinator.

Tests name an organisation to act as its coordinator. The day is 28 September 2026.
"""

from datetime import UTC, datetime

import pytest

from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.views.indicators import read_indicators
from services.registers.settings import RegistersSettings
from shared.contracts import volunteers
from shared.contracts.envelope import format_instant
from shared.ids import id_from, new_id
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.storage.outbox import unpack_events
from tests.support.contexts import make_context
from tests.support.databases import build_once
from tests.support.pages import open_browser
from tests.unit.registers.sample_events import event

_TREE = {
    "County": ("county", None),
    "East": ("town", "County"),
    "West": ("town", "County"),
    "Hill": ("village", "East"),
    "River": ("village", "East"),
    "Lake": ("village", "West"),
    "Reed": ("village", "West"),
}
_NOTICE = {"title": "Half-year figures", "due": "2026-10-09", "audience": "children"}
_PERIOD = {"first": "2026-01-01", "last": "2026-06-30"}


class County:
    def __init__(self, app, context, deliver, token_key):
        self.app, self.context, self._deliver, self._key = app, context, deliver, token_key
        self.database, self.ids = context.store.database, {name: id_from(name) for name in _TREE}
        self.paths, self._revision = {None: "/"}, 0
        self._places = {}
        events = [
            changed for name, (_, parent) in _TREE.items() for changed in self._move(name, parent)
        ]
        build_once(self.database, f"two towns at {context.clock()}", lambda: self._found(events))

    def _found(self, events):
        for changed in events:
            self._deliver([changed])
        self.database.people.insert_many(
            {
                "_id": id_from("coordinator", name),
                "name": f"{name} coordinator",
                "status": "active",
                "organisation_path": self.paths[name],
                "roles": [{"role": "coordinator", "organisation_id": self.ids[name]}],
            }
            for name in _TREE
            if name != "Reed"
        )

    def place(self, name, parent, **changes):
        """Replicate an organisation's new state, a minute later than anything before."""
        for changed in self._move(name, parent, **changes):
            self._deliver([changed])

    def _move(self, name, parent, **changes):
        """Yield the events of the organisation and of those below it."""
        self.context.clock.advance(minutes=1)
        self._places[name] = parent, changes
        self.paths[name], self._revision = (
            f"{self.paths[parent]}{self.ids[name]}/",
            self._revision + 1,
        )
        data = {"organisation_id": self.ids[name], "name": name, "level": _TREE[name][0]}
        data |= {"path": self.paths[name], "parent_id": self.ids.get(parent), "status": "active"}
        data["successor_id"] = None
        changed = event(volunteers.OrganisationChanged, **data | changes, revision=self._revision)
        yield changed | {"time": format_instant(self.context.clock())}
        for child, (above, state) in self._places.items():
            if above == name:
                yield from self._move(child, name, **state)

    def merge(self, name, successor, **changes):
        self.place(name, successor, status="closed", successor_id=self.ids[successor], **changes)
        self.database.people.delete_one({"_id": id_from("coordinator", name)})

    def close(self, name):
        self.place(name, _TREE[name][1], status="closed")

    def identity(self, name, role="coordinator"):
        grants = (Grant(role, self.paths[name]),)
        return Identity(id_from("coordinator", name), "V1", grants, language="en")

    def token(self, name, role="coordinator"):
        return sign(self.identity(name, role), self._key, at=self.context.clock(), minutes=60)

    def call(self, name, path, body=None, key=None, role="coordinator"):
        """Send a GET, or with a body a POST, whose idempotency ``key`` is new unless given."""
        headers = {"Authorization": f"Bearer {self.token(name, role)}"}
        if body is None:
            return self.app.test_client().get(f"/api/v1/{path}", headers=headers)
        self.context.clock.advance(seconds=1)
        headers["Idempotency-Key"] = key or new_id()
        return self.app.test_client().post(f"/api/v1/{path}", json=body, headers=headers)

    def ok(self, *request, **options):
        response = self.call(*request, **options)
        assert response.status_code < 300, response.json
        return response.json or response.data

    def refusal(self, *request):
        response = self.call(*request)
        assert response.status_code >= 400, response.json
        return response.json["type"].rpartition("/")[2]

    def browser(self, name, language="en"):
        return open_browser(self.app, self.token(name), language)

    def notice_body(self, to=(), **values):
        chosen = {"audience": "chosen", "organisation_ids": [self.ids[name] for name in to]}
        period = _PERIOD if "indicators" in values else {}
        return _NOTICE | period | (chosen if to else {}) | values

    def send(self, sender="County", to=(), **values):
        """Send a notice, by default for the first half-year, and return its API path."""
        body = self.notice_body(to, **values)
        return "office-notices/" + self.ok(sender, "office-notices", body)["notice_id"]

    def return_of(self, name):
        """Return the API path of the organisation's newest return."""
        query = {"organisation_id": self.ids[name]}
        return "returns/" + self.database.returns.find_one(query, sort=[("at", -1)])["_id"]

    def answer(self, name, by=None, **figures):
        return self.ok(by or name, f"{self.return_of(name)}/answer", {"figures": figures})

    def pass_on(self, name):
        body = {"audience": "children", "due": "2026-10-05"}
        return (
            "office-notices/" + self.ok(name, f"{self.return_of(name)}/pass-on", body)["notice_id"]
        )

    def states(self, notice, sender="County"):
        return {row["organisation"]: row["state"] for row in self.ok(sender, notice)["returns"]}

    def figure(self, key, name="County", half=None):
        """Return the value of an indicator that the organisation's work report for 2026 uses."""
        store, period = self.context.store, period_of(2026, half)
        readings = read_indicators(
            store.indicators.get_many([key]).values(),
            [store.replicas.known_organisation(self.ids[name])],
            period,
            self.identity(name),
            self.context,
        )
        return readings[self.ids[name]][key].value

    def record_gifts(self, name, count):
        """Add the fact rows of support visits, which the indicator "consoled" counts."""
        row = {
            "what": "gift",
            "kind": "adult",
            "day": "2026-03-08",
            "path": self.paths[name],
            "ids": [],
            "fen": 0,
        }
        rows = {key: row | {"_id": key} for key in (new_id() for _ in range(count))}
        store = self.context.store
        store.transaction(lambda session: store.lines.put({}, rows, session))

    def tasks(self, name):
        tasks = self.ok(name, "today/registers")["items"]
        return [
            row["title"] for row in tasks if row["kind"] in ("office_notice", "missing_returns")
        ]

    def messages(self, name):
        """Return the kinds of the messages to the organisation's coordinator, oldest first."""
        rows = (*self.database.office_notices.find(), *self.database.returns.find())
        events = unpack_events(entry for row in rows for entry in row.get("outbox", ()))
        return [
            item["type"].removeprefix("registers.")
            for item in sorted(events, key=lambda item: item["time"])
            if item["data"]["volunteer_id"] == id_from("coordinator", name)
        ]


@pytest.fixture
def county(app, store, deliver, clock, token_keys, check_openapi):
    clock.now = datetime(2026, 9, 28, 2, tzinfo=UTC)
    return County(app, make_context(store, clock, RegistersSettings()), deliver, token_keys[0])
