"""A county's queries read no other county's documents, even with a plan cached for the city.

MongoDB keeps one plan for all queries of a shape. For the city, the best plan of "this subtree's
notices, newest first" walks all notices by time; a town's query then does so too. The test records
each shape that a crawl of all pages sends, and replays it on many copies of the county.
"""

from collections.abc import Iterator

import pytest

from shared.storage.mongo import Db
from tests.access.matrix import Matrix, Session, open_office
from tests.access.office import Office
from tests.access.probes import build_probes
from tests.support.copied_counties import (
    copy_to_counties,
    count_read_after_the_city,
    names_a_record,
)
from tests.support.databases import shared_client
from tests.support.query_shapes import Query, record_shapes

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1200)]

_LOWER_OFFICES = {"town": "East coordinator Zheng", "village": "Hill coordinator Sun"}
_CALLERS = (*_LOWER_OFFICES, "administrator", "owner")
# These routes send other queries with these arguments.
_ARGUMENTS = {
    "GET /api/v1/overview/volunteering": {"by": "home"},
    "GET /hours/parts/record-count": {"kind": "honours"},
}


@pytest.fixture(scope="module")
def office(mongo_uri) -> Iterator[Office]:
    with open_office(mongo_uri) as office:
        for caller, label in _LOWER_OFFICES.items():
            office.callers[caller] = office.county.person(label)
        office.inputs |= {route: {"query_string": row} for route, row in _ARGUMENTS.items()}
        yield office


@pytest.fixture
def city(mongo_uri, office) -> Iterator[dict[str, Db]]:
    """Yield an empty database for each service."""
    client = shared_client(mongo_uri)
    names = office.county.system.service_of_database
    yield {service: client[f"{name}_city"] for name, service in names.items()}
    for name in names:
        client.drop_database(f"{name}_city")


def crawl(office: Office) -> list[Query]:
    """Open every page and read every route of the API. Return the queries that name a record."""
    matrix = Matrix(office)
    probes = [probe for probe in build_probes(office) if probe.method == "GET" and probe.policy]
    with record_shapes(office.county.system) as shapes:
        for caller in _CALLERS:
            for probe in probes:
                matrix.request(probe, Session(caller))
    return [query for query in shapes.values() if names_a_record(query.command)]


def test_no_query_reads_other_counties_after_the_city_has_sent_it(office, city):
    queries = crawl(office)
    shares = {
        (service, name): copy_to_counties(office.county.db.of(service)[name], city[service][name])
        for service, name in {(query.service, query.collection) for query in queries}
    }
    failures = []
    for query in queries:
        read = count_read_after_the_city(city[query.service], query.collection, query.command)
        share = shares[query.service, query.collection]
        if read > share:
            failures.append(
                f"{query.site} reads {read} {query.service}.{query.collection}, "
                f"of which the county has {share}: {query.command}"
            )
    assert len(queries) > 900, "the crawl has stopped reaching the pages"
    assert not failures, "\n".join([f"{len(failures)} of {len(queries)} shapes fail:", *failures])
