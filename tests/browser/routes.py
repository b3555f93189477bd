"""Print the page routes of the service named by ``SERVICE`` as JSON: [{rule, role}].

Run ``python -m tests.browser.routes`` with that service's environment variables.
"""

import json
import os
import sys
from importlib import import_module

from flask import Flask

from shared.office.routes import shared_blueprints
from shared.settings import read
from shared.web.access import policy_of


def create_app(service: str) -> Flask:
    """Create a service's application from the environment variables."""
    app: Flask = import_module(f"services.{service}.wsgi").create(read(service))
    return app


def list_page_routes(app: Flask, service: str) -> list[dict[str, str]]:
    """The pages that every service serves are listed only for the notifications service."""
    shared = [] if service == "notifications" else [row.name for row in shared_blueprints()]
    return [
        {"rule": rule.rule, "role": policy_of(app, rule.endpoint, "GET")}
        for rule in app.url_map.iter_rules()
        if "GET" in (rule.methods or ()) and rule.endpoint.partition(".")[0].endswith("_pages")
        if rule.endpoint.partition(".")[0] not in shared
    ]


if __name__ == "__main__":
    name = os.environ["SERVICE"]
    json.dump(list_page_routes(create_app(name), name), sys.stdout)
