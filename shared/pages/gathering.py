"""Assemble one list from several services, which never call each other.

1. A page prints ``gather(topic, services)``. nginx fetches ``/<service>/parts/<topic>`` from all
   services at the same time. Each responds with ``contribute(data)``.
2. nginx passes the responses to ``/parts/gathered/<topic>`` of any running service. That route
   reads them with ``gathered()`` and renders the fragment. It stores and logs nothing.

A service that fails, refuses or is stopped is listed as missing, so it should contribute an empty
list to a user who may see nothing.
"""

import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Sequence
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode

from flask import Response, g, request
from markupsafe import Markup

from shared.pages.rendering import csrf
from shared.web.problems import language


class Gathered(NamedTuple):
    contributions: dict[str, Any]
    """The data of each service that responded, in the order asked."""
    missing: list[str]
    query: dict[str, str]


def gather(topic: str, services: Sequence[str], **query: str) -> Markup:
    """Return the SSI directives that assemble ``topic``. Every route receives ``query``."""
    arguments = urlencode({**query, "lang": language()}, quote_via=quote)
    page = _encode({"services": list(services), "query": query, "csrf": csrf()})
    variables = {name: f"{topic}_{name}".replace("-", "_") for name in services}
    responses = "".join(f"&{name}=${{{variable}}}" for name, variable in variables.items())
    directives = [
        *(
            f'virtual="/parts/ask/{variable}/{name}/parts/{topic}?{arguments}"'
            for name, variable in variables.items()
        ),
        'virtual="/parts/wait" wait="yes"',  # ends only after all the includes before it
        f'virtual="/parts/gathered/{topic}?lang={language()}&page={page}{responses}"',
    ]
    # Users' text is percent-encoded or in base64, so it cannot end a directive.
    return Markup("".join(f"<!--# include {text} -->" for text in directives))  # noqa: S704


def contribute(data: object) -> Response:
    """Return a service's part of a gathered list. ``data`` is anything that JSON can hold."""
    return Response(_encode(data), mimetype="text/plain")


def gathered() -> Gathered:
    """Return what the services contributed to the current ``/parts/gathered/`` request."""
    page = decode(request.form["page"])
    g.csrf = page["csrf"]  # the browser may receive its cookie only with this page
    responses = {name: request.form.get(name, "") for name in page["services"]}
    return Gathered(
        {name: decode(response) for name, response in responses.items() if response},
        [name for name, response in responses.items() if not response],
        page["query"],
    )


def decode(contribution: str) -> Any:
    """Return the data in the body of a ``contribute`` response."""
    return json.loads(urlsafe_b64decode(contribution))


def _encode(data: object) -> str:
    return urlsafe_b64encode(json.dumps(data, ensure_ascii=False).encode()).decode()
