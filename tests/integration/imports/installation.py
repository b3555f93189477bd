"""Four services in one process, on real databases, with their events delivered by hand."""

import io
import json
from importlib import import_module
from zipfile import ZipFile

from services.activities.workspace.import_export.operations.importer import import_activities
from services.hours.workspace.import_export.cases import import_records
from services.registers.settings import RegistersSettings
from services.registers.workspace.import_export.cases.jobs import (
    run_imports as run_register_imports,
)
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.core.registration.operations.walk_ins import register_entered
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from services.volunteers.imports.import_export.operations.jobs import run_imports
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.storage.mongo import connect
from shared.storage.outbox import list_pending_collections, unpack_events
from tests.integration.hours.service import SETTINGS as HOURS
from tests.integration.imports.conftest import ACTIVITY_SETTINGS, VOLUNTEER_SETTINGS
from tests.support.contexts import make_context
from tests.support.import_answers import import_agreeing
from tests.support.moving import IMPORTS
from tests.support.shared_apps import clear_database

_CASE_KEYS = {1: b"c" * 32}
SETTINGS = {
    "volunteers": VOLUNTEER_SETTINGS,
    "hours": HOURS,
    "activities": ACTIVITY_SETTINGS,
    "registers": RegistersSettings(case_keys=_CASE_KEYS),
}
STORE_ARGUMENTS = {
    "volunteers": [VOLUNTEER_SETTINGS],
    "hours": [HOURS.master_keys],
    "registers": [_CASE_KEYS],
}
JOBS = [
    ("volunteers", run_imports),
    ("volunteers", import_hours),
    ("hours", import_records),
    ("activities", import_activities),
    ("registers", run_register_imports),
]
SERVICE_OF = IMPORTS | {
    "volunteers": "volunteers",
    "hours": "volunteers",
    "activities": "activities",
    "committee": "registers",
}


class Installation:
    def __init__(self, settings_of, clock):
        self.clock, self.contexts, self.apps = clock, {}, {}
        for service, service_settings in SETTINGS.items():
            settings = settings_of(service)
            store = import_module(f"services.{service}.store").Store(
                connect(settings), *STORE_ARGUMENTS.get(service, ())
            )
            store.prepare()
            self.contexts[service] = make_context(store, clock, service_settings)
            self.apps[service] = import_module(f"services.{service}.wsgi").create(
                settings, clock=clock, own=service_settings
            )

    def close(self):
        for database in map(self.database, SETTINGS):
            database.client.drop_database(database.name)
            database.client.close()

    def reset(self, bearer):
        """Empty the databases, then create a county and its administrator."""
        for context in self.contexts.values():
            clear_database(context.store.database)
        context, self.root, self.user_id = self.contexts["volunteers"], new_id(), new_id()
        root = new_node(self.root, "黄浦区妇联", "county", "310101", None, self.clock())
        context.store.organisations.insert(root, self.clock())
        user = {"volunteer_id": self.user_id, "name": "周雅静", "sex": "female", "phone": None}
        user |= {"birth_date": "1975-01-01", "organisation_id": self.root, "entered_by": None}
        register_entered([user], context=context)
        grant = {
            "role": "administrator",
            "organisation_id": self.root,
            "organisation_path": root["path"],
            "by": None,
            "at": self.clock(),
        }
        context.store.people.change_silently(
            context.store.people.get(self.user_id), {"grants": [grant]}
        )
        self.headers = bearer(self.user_id, [("administrator", root["path"])])
        self.colleague = bearer(new_id(), [("coordinator", root["path"])])
        self.work()

    def database(self, service):
        return self.contexts[service].store.database

    def call(self, service, method, path, **options):
        options.setdefault("headers", self.headers)
        return self.apps[service].test_client().open(f"/api/v1/{path}", method=method, **options)

    def form(self, table, **fields):
        data = table.encode() if isinstance(table, str) else table
        return {"organisation_id": self.root, "file": (io.BytesIO(data), "table"), **fields}

    def upload(self, kind, table, **fields):
        response = self.call(
            SERVICE_OF[kind], "POST", f"imports/{kind}", data=self.form(table, **fields)
        )
        assert response.status_code == 202, response.json
        return response.json["id"]

    def finish(self, kind, job_id):
        self.work()
        return self.call(SERVICE_OF[kind], "GET", f"imports/{kind}/{job_id}").json

    def run_import(self, kind, table, choices=None, **fields):
        """Import a table, agreeing with whatever is proposed, and return the last job."""

        def send(mapping):
            files = {"mapping": (io.BytesIO(mapping), "choices.json")} if mapping else {}
            return self.finish(kind, self.upload(kind, table, **fields, **files))

        return import_agreeing(send, choices and json.dumps(choices).encode())

    def load(self, kind, table):
        """Import a table that has no errors, and return the job."""
        fields = {"source": "旧台账"} if kind == "hours" else {}
        job = self.run_import(kind, table, **fields)
        assert (job["state"], job["problems"], job["ignored"], job["left_out"]) == (
            "done",
            [],
            [],
            [],
        ), (kind, job["problems"], job["ignored"], job["left_out"])
        if kind == "hours" and job["accepted"]:
            approval = self.call(
                "volunteers",
                "POST",
                f"imports/hours/{job['id']}/approve",
                headers=self.colleague,
                json={},
            )
            assert approval.status_code < 300, approval.json
            self.work()
        return job

    def export(self, language="zh", **people_options):
        files = {}
        for service in ("volunteers", "hours", "registers", "activities"):  # the order of Move in
            query = {"organisation_id": self.root} | (
                people_options if service == "volunteers" else {}
            )
            response = self.call(
                service,
                "GET",
                f"exports/{service}",
                query_string=query,
                headers=self.headers | {"Accept-Language": language},
            )
            assert response.status_code == 200, response.json
            with ZipFile(io.BytesIO(response.data)) as archive:
                files |= {
                    name.removesuffix(".xlsx"): archive.read(name)
                    for name in archive.namelist()
                    if not name.startswith("records/")
                }
        return files

    def work(self):
        for service, job in JOBS:
            job(context=self.contexts[service])
        while events := list(self._drain_outboxes()):
            self.deliver(events)

    def deliver(self, events):
        for service, context in self.contexts.items():
            handlers = import_module(f"services.{service}.consumers").handlers(context)
            # Nothing is redelivered here, so replicas come first and erasure last.
            for name in sorted(handlers, key=lambda n: ("data_request" in n, ".keep_" not in n)):
                handler = handlers[name]
                types = {contract.type for contract in SUBSCRIPTIONS[name]}
                if batch := [event for event in events if event["type"] in types]:
                    assert process_events(name, handler, batch) == [Done()] * len(batch), name

    def _drain_outboxes(self):
        for service in SETTINGS:
            outboxes = import_module(f"services.{service}.store").OUTBOXES
            for name in list_pending_collections(self.database(service), outboxes):
                rows = self.database(service)[name]
                for row in list(rows.find({"outbox.0": {"$exists": True}})):
                    rows.update_one({"_id": row["_id"]}, {"$set": {"outbox": []}})
                    yield from unpack_events(row["outbox"])
