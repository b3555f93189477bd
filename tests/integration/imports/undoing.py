"""An ``Installation`` in which any import can be run and undone, and its state compared."""

from services.notifications.store.references import REFERENCES
from shared.contracts.volunteers import OrganisationChanged
from shared.contracts.volunteers_uses import VolunteersUseQueried
from shared.imports.undo.state import RUNNING
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch
from shared.replicas.volunteers import Replicas
from shared.storage.kernel import IMPORTS_OUTBOX
from shared.storage.mongo import connect
from shared.storage.outbox import unpack_events
from tests.integration.imports.installation import SERVICE_OF, Installation

_COMPARED = {
    "volunteers": ("people", "teams", "organisations"),
    "activities": ("activities", "organisations", "teams", "search_entries"),
    "hours": ("honours", "trainings", "organisations", "teams"),
    "registers": (
        *("organisations", "teams", "places", "families", "custom_rows"),
        *("committee_members", "committee_contacts"),
    ),
}
_HISTORY = ("revision", "outbox", "commands", "states", "_history", "ended", "reopened")
_STANDING = {"undone": {"$ne": True}, "import_undone": {"$ne": True}}


class UndoInstallation(Installation):
    """Adds the one consumer of the notifications service that an undo waits for."""

    def __init__(self, settings_of, clock):
        super().__init__(settings_of, clock)
        self._notifications = connect(settings_of("notifications"))

    def close(self):
        super().close()
        self._notifications.client.drop_database(self._notifications.name)
        self._notifications.client.close()

    def deliver(self, events):
        super().deliver(events)
        database = self._notifications
        states = [event["data"] for event in events if event["type"] == OrganisationChanged.type]
        Replicas(database).kept["organisations"].keep(states)
        questions = [event for event in events if event["type"] == VolunteersUseQueried.type]
        use_check_handler("notifications", database, REFERENCES, self.clock).work(Batch(questions))
        while row := database[IMPORTS_OUTBOX].find_one_and_delete({}):
            super().deliver(unpack_events(row["outbox"]))

    def send(self, method, path, status=None, **options):
        """Call a route below ``imports/<kind>/``, and return the response's body."""
        service = SERVICE_OF.get(path.split("/")[1], "registers")
        response = self.call(service, method, path, **options)
        is_expected = response.status_code == status if status else response.status_code < 300
        assert is_expected, response.json
        return response.json

    def run(self, kind, table, **fields):
        """Import a table, answering each question with its first option. Return the job's path."""
        form = self.form(table, preview="true", **fields)
        job = self.send("POST", f"imports/{kind}", data=form)
        while True:
            self.work()
            path = f"imports/{kind}/{job['id']}"
            if not (questions := self.send("GET", path)["questions"]):
                break
            choices = questions[0]["options"][0]["choices"]
            job = self.send("POST", f"{path}/choices", json={"choices": choices})
        self.send("POST", f"{path}/decision", json={})
        self.work()
        job = self.send("GET", path)
        assert (job["state"], bool(job["accepted"])) == ("done", True), job
        return path

    def wait(self, path):
        for _ in range(5):
            if (undo := self.send("GET", f"{path}/undo"))["state"] not in RUNNING:
                return undo
            self.work()
        raise AssertionError(undo)

    def undo(self, path, **options):
        """Preview and undo an import, which must agree. Return (undone, staying) by kind."""
        self.send("POST", f"{path}/undo/preview", **options)
        preview = self.wait(path)
        self.send("POST", f"{path}/undo", json={"preview_id": preview["id"]}, **options)
        result = self.wait(path)
        assert result["counts"] == preview["counts"]
        self.work()
        return {row["kind"]: (row["undone"], row["staying"]) for row in result["counts"]}

    def list_staying(self, path):
        items = self.send("GET", f"{path}/undo/records")["items"]
        return {item["name"]: item["reason"] for item in items}

    def find_person(self, name):
        return self.database("volunteers")["people"].find_one({"name": name})

    def read_state(self):
        """Return the records, replicas and figures, without their history and empty fields."""
        state = {
            (service, name, row["_id"]): {
                key: value for key, value in row.items() if value and key not in _HISTORY
            }
            for service, names in _COMPARED.items()
            for name in names
            for row in self.database(service)[name].find(_STANDING)
        }
        for (_, name, _), row in state.items():
            if name == "people":
                row["identity"] = row["identity"]["indexes"]
            elif name == "custom_rows":  # the first and the latest
                row["_digests"] = set(row["_digests"])
        for service in ("activities", "hours", "registers"):
            people = self.database(service)["people"]
            state[service] = sorted(people.distinct("_id", {"closed": None}))
        memberships = self.contexts["hours"].store.memberships
        ids = self.database("hours")["head_counts"].distinct("_id")
        state["heads"] = [memberships.count(ids, year) for year in (2019, self.clock().year)]
        counted = {"what": {"$in": ["organisation", "team", "place", "seat", "session"]}}
        state["lines"] = sorted(self.database("registers")["lines"].distinct("_id", counted))
        return state
