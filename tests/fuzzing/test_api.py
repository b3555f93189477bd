"""No request to the API gets a 500, or a status, content type or body that the reference omits.

For a longer or another run: ``FUZZ_EXAMPLES=100 FUZZ_SEED=7 make test ARGS=tests/fuzzing``.
"""

import os
from contextlib import ExitStack

import pytest
from flask import request_finished
from pymongo.uri_parser import parse_uri

from shared.contracts.catalogue import SERVICES
from tests.fuzzing.fuzzer import Fuzzer
from tests.fuzzing.traffic import Traffic
from tests.simulation.histories import Simulator
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database
from tests.support.network_guard import only_reaching

SEED = int(os.environ.get("FUZZ_SEED", "1"))
EXAMPLES = int(os.environ.get("FUZZ_EXAMPLES", "6"))

pytestmark = pytest.mark.timeout(EXAMPLES * 150)


@pytest.fixture(scope="module")
def fuzzer(mongo_uri):
    """A county in which every simulated action has been tried once."""
    with ExitStack() as stack:
        stack.enter_context(only_reaching(parse_uri(mongo_uri)["nodelist"]))
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        traffic = Traffic()
        stack.enter_context(request_finished.connected_to(traffic))
        county = Simulator(stack.enter_context(open_system(mongo_uri, names))).tour(SEED)
        yield Fuzzer(county, traffic, SEED, EXAMPLES)


@pytest.mark.parametrize("service", SERVICES)
def test_every_operation_responds_as_the_reference_says(fuzzer, service):
    fuzzer.reset()
    operations = fuzzer.operations(service)
    faults = [fault for operation in operations for fault in fuzzer.find_faults(operation)]
    assert not faults, "\n".join(faults)
    succeeded = [row for row in operations if min(fuzzer.statuses[row.label]) < 300]
    assert len(succeeded) > len(operations) / 3, "too few requests got past the guards"
