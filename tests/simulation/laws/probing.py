"""Apply every law to the write requests of a probed step."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from tests.simulation.cast import Person
from tests.simulation.county import County, Reply
from tests.simulation.laws import (
    certificate_preview,
    counted_preview,
    named,
    one_answer,
    order,
    preview,
    round_trip,
    undo,
)
from tests.simulation.laws.requests import Request, Send, build_request

CHOICE = "laws"
"""The key in a step's choices that makes it a probed step. Its value is one of ``MANNERS``."""

MANNERS = ("at once", "with an interlude")


@contextmanager
def probing(county: County, manner: str | None) -> Iterator[None]:
    """Check the laws for the enclosed requests, unless ``manner`` is None."""
    county.interceptor = partial(_probe, county, manner) if manner else None
    try:
        yield
    finally:
        county.interceptor = None


def _probe(county: County, manner: str, person: Person | None, route: str, options: Any) -> Reply:
    def send_plainly(request: Request) -> Reply:
        return county.send(request.person, request.route, **request.options)

    send: Send = send_plainly
    for law in (round_trip, one_answer, named, preview, counted_preview, certificate_preview):
        send = partial(law.check, county, send=send)
    send = partial(order.check, county, send=send)
    request = build_request(county, person, route, **options)
    interceptor = county.interceptor
    county.interceptor = None  # the laws' own requests are not probed
    try:
        return undo.check(county, request, send, with_interlude=manner != MANNERS[0])
    finally:
        county.interceptor = interceptor
