"""Print the page routes of the service named by ``SERVICE`` as JSON: [{rule, role}].

The pages that every service serves are listed only for the notifications service.

Run ``python -m tests.browser.routes`` with that service's environment variables.
"""

import json
import os
import sys
from importlib import import_module

from shared.office.routes import shared_blueprints
from shared.settings import read
from shared.web.access import policy_of

service = os.environ["SERVICE"]
app = import_module(f"services.{service}.wsgi").create(read(service))
shared = [] if service == "notifications" else [row.name for row in shared_blueprints()]
json.dump(
    [
        {"rule": rule.rule, "role": policy_of(app, rule.endpoint, "GET")}
        for rule in app.url_map.iter_rules()
        if "GET" in (rule.methods or ()) and rule.endpoint.partition(".")[0].endswith("_pages")
        if rule.endpoint.partition(".")[0] not in shared
    ],
    sys.stdout,
)
