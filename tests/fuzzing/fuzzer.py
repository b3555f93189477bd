"""Send an operation's generated requests as a suitable caller, and check the responses."""

from collections import Counter
from collections.abc import Iterator
from copy import deepcopy
from random import Random
from typing import Any
from urllib.parse import quote

import schemathesis
from schemathesis import Case
from schemathesis.core.failures import FailureGroup
from schemathesis.specs.openapi.checks import (
    content_type_conformance,
    response_schema_conformance,
    status_code_conformance,
)

from shared.web.reference.merging import merge
from tests.fuzzing.inputs import Inputs
from tests.fuzzing.traffic import Traffic, Visit
from tests.simulation.county import County
from tests.simulation.system import service_of_path
from tests.simulation.violations import crash

_CHECKS = [status_code_conformance, content_type_conformance, response_schema_conformance]


class Fuzzer:
    """Fuzzes one county. ``statuses`` counts each operation's responses.

    Events are not delivered and no job runs, so nothing is sent to anybody.
    """

    def __init__(self, county: County, traffic: Traffic, seed: int, examples: int) -> None:
        self._county = county
        self._traffic = traffic
        self._seed = seed
        self._system = county.system
        self.statuses: dict[str, Counter[int]] = {}
        documents = {
            service: client.get(f"/api/{service}/openapi.json").json
            for service, client in self._system.clients.items()
        }
        document = merge(documents)
        self._inputs = Inputs(document, seed, examples)
        self._schema = schemathesis.openapi.from_dict(document)
        self._schema.config.generation.update(with_security_parameters=False)
        self._tokens = {
            person.id: county.memory.tokens[person.label][0]
            for person in county.people
            if county.identity(person)
        }
        self._start = self._system.save()

    def operations(self, service: str) -> list[Any]:
        """Return the service's operations: lists first, as they reveal ids; deletions last."""
        found = [result.ok() for result in self._schema.get_all_operations()]
        return sorted(
            (row for row in found if service_of_path(row.path) == service),
            key=lambda row: (row.method == "delete", row.method != "get", row.path.count("{")),
        )

    def reset(self) -> None:
        self._system.reset(self._start)

    def find_faults(self, operation: Any) -> Iterator[str]:
        """Yield each kind of fault that the operation shows, with a request that causes it."""
        random, faults = Random(f"{self._seed} {operation.label}"), {}
        statuses = self.statuses[operation.label] = Counter()
        for number, case in enumerate(self._inputs.cases(operation)):
            caller = self._make_realistic(case, random, number)
            response = self._send(case, caller, random.choice(("zh", "en")))
            statuses[response.status_code] += 1
            for fault in self._check(case, response):
                request = f"{case.path_parameters} {case.query} {case.body!r:.600}"
                faults.setdefault(fault, f"{operation.label}: {fault}\n    {request}")
        yield from faults.values()

    def _make_realistic(self, case: Case, random: Random, number: int) -> str:
        """Put real ids into most requests, and return the id of a caller.

        Every other request repeats a successful one, with one field replaced by a generated value.
        """
        visits = self._traffic.visits[case.method.upper(), case.path]
        visit = self._traffic.find_record(case.path, random)
        if visits and (number % 2 == 0 or not visit):
            visit = random.choice(visits)
        visit = visit or Visit(None, {}, {}, None)
        if number % 6 != 2:  # otherwise a valid body meets a record that does not exist
            real = {name: quote(str(value)) for name, value in visit.path_values.items()}
            case.path_parameters = {**case.path_parameters, **real}
        if number % 6 != 5:
            case.query = self._traffic.with_real_ids(case.query, random)
            case.body = self._traffic.with_real_ids(case.body, random)
        if number % 2 == 0:
            case.query = _vary(visit.query, case.query, random)
            case.body = _vary(visit.body, case.body, random)
        return visit.caller if visit.caller in self._tokens else self._county.administrator.id

    def _send(self, case: Case, caller: str, language: str) -> Any:
        """Send the request. After a 403, try the staff in turn, who may pass the guard."""
        app = self._system.clients[service_of_path(case.path)].application
        staff = [row.id for row in self._county.people if row.role and row.id in self._tokens]
        for person_id in dict.fromkeys((caller, *staff)):
            token = self._tokens[person_id]
            headers = {"Authorization": f"Bearer {token}", "Accept-Language": language}
            response = case.call(app=app, base_url="http://localhost", headers=headers)
            if response.status_code != 403:
                break
        if b"/problems/not-signed-in" in response.content:
            self.reset()  # an earlier request has ended the caller's session
        return response

    def _check(self, case: Case, response: Any) -> Iterator[str]:
        if response.status_code == 500:
            yield str(crash("500", self._system.logged_errors.pop()))
            return
        try:
            case.validate_response(response, checks=_CHECKS)
        except FailureGroup as group:
            yield from (f"{row.title}: {row.message[:400]}" for row in group.exceptions)


def _vary(real: Any, generated: Any, random: Random) -> Any:
    if not (real and isinstance(real, dict) and isinstance(generated, dict)):
        return generated
    changed = random.sample(sorted(generated), min(1, len(generated)))
    return deepcopy(real) | {name: generated[name] for name in changed}
