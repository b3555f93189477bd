"""The administrator adds, pauses, resumes and deletes webhook endpoints. Nothing is ever sent.

Private: a delivery holds nothing of a family visit or a draft, and no text.
"""

import re

from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from tests.simulation.feature import Feature
from tests.simulation.features.copies import RECORD_KEYS
from tests.simulation.features.picking import organisations_where
from tests.simulation.violations import Violation

feature = Feature()


@feature.action(weight=2)
def add_endpoint(county, turn):
    organisation = turn.pick("organisation", organisations_where(county, {}))
    turn.say(f"A webhook endpoint is added for {organisation}")
    body = {"name": "平台", "url": "http://127.0.0.1/", "topics": [*RECORD_KEYS]}
    added = county.call(
        county.administrator, "POST webhooks", organisation_id=organisation.id, **body
    )
    county.add("endpoint", added["endpoint_id"])


@feature.action(weight=2)
def manage_endpoint(county, turn):
    endpoint = turn.pick("endpoint", county.things("endpoint"))
    command = turn.pick("command", ("pause", "resume", "rotate", "resend-failed"))
    turn.say(f"{endpoint} gets the command {command}")
    county.call(county.administrator, f"POST webhooks/{endpoint.id}/{command}")
    county.call(county.administrator, f"GET webhooks/{endpoint.id}/deliveries")


@feature.action()
def resend_delivery(county, turn):
    endpoint = turn.pick("endpoint", county.things("endpoint"))
    turn.say(f"The latest delivery of {endpoint} is resent")
    path = f"webhooks/{endpoint.id}/deliveries"
    for delivery in county.call(county.administrator, f"GET {path}?limit=1")["items"]:
        county.call(county.administrator, f"POST {path}/{delivery['delivery_id']}/resend")


@feature.action(weight=0.5)
def delete_endpoint(county, turn):
    endpoint = turn.pick("endpoint", county.things("endpoint"))
    turn.say(f"{endpoint} is deleted")
    county.call(county.administrator, f"DELETE webhooks/{endpoint.id}")
    county.call(county.administrator, "GET webhooks/log")


@feature.check
def deliveries_hold_nothing_private(county):
    for row in county.db.notifications["webhook_deliveries"].find({}, ["payload"]):
        data = row["payload"]["data"]
        has_text = not all(re.fullmatch(r"[\w:.-]+", str(value), re.A) for value in data.values())
        if has_text or data["activity_id"] == VISIT_ACTIVITY_ID or data.get("status") == "draft":
            yield Violation("Private", "a webhook holds a family visit, a draft or text")
