"""Volunteers issue certificates and transfer their records; coordinators print, revoke and decide.

Checks that a valid certificate lists nothing that has been reversed, and no more than is on record,
and that none shows another person's hours after an undone merge.
"""

from services.hours.benefits.certificates.domain.certificate import certified_journal_ids
from services.hours.oversight.organisation_transfers.cases import transfers as transfer_cases
from tests.simulation.feature import Feature
from tests.simulation.features.duties import accounts_of, act, has_changed, responsible
from tests.simulation.features.earlier_hours import imports_with
from tests.simulation.features.field_values import today
from tests.simulation.features.ledger import account_of, active_credits, labelled, people_with
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature(needs=["earlier_hours", "hours"])

TRANSFERS = Workflow(transfer_cases.TRANSFERS, "transfers", service="hours")
TRANSFERS.declare(feature, 2)


def _name_signatories(county, actor, organisation, handler="周雅静"):
    body = {"responsible": "陈晓兰", "handler": handler, "contact": "0575-12338"}
    county.call(actor, f"PUT certificates/issuers/{organisation.id}", **body)


@feature.setup
def name_first_signatories(county):
    _name_signatories(county, county.administrator, county.organisations[0])


@feature.action(weight=0.5)
def name_signatories(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    actor = turn.pick("actor", county.staff("coordinator", organisation.id))
    turn.say(f"{actor} names the signatories of {organisation}")
    _name_signatories(county, actor, organisation, handler=county.profile(actor)["name"])


@feature.action(weight=2)
def issue_certificate(county, turn):
    person = turn.pick("person", people_with(county, "accounts"))
    years = 9 if account_of(county, person.id)["imported_minutes"] else 1
    turn.say(f"{person} issues certificate {county.step_number} for all her hours")
    period = {"from": today(county, -365 * years), "to": today(county)}
    items = county.call(person, "POST certificates", **period)["items"]
    for item in sorted(items, key=lambda item: item["issuer_id"]):
        ids = certified_journal_ids(county.db.hours["certificates"].find_one(item["number"]))
        earners = set(county.db.hours["journals"].distinct("merged_from", {"_id": {"$in": ids}}))
        facts = {"code": item["code"], "holder": person.id, "earners": earners}
        _check_signatory(county, item["number"])
        county.add("certificate", item["number"], **facts)
    certified = sum(item["minutes"] for item in items)
    if certified > (minutes := account_of(county, person.id)["minutes"]):
        detail = f"{person} has {minutes} minutes, and certificates for {certified}."
        county.report(Violation("Still true", "certificates are issued for too much", detail))


def _check_signatory(county, number):
    """Report a new certificate whose issuing officer no longer has any role."""
    handler = county.db.hours["certificates"].find_one(number)["issuer"]["handler"]
    former_staff = {"name": handler, "ended_roles.0": {"$exists": True}}
    serving = {"name": handler, "roles.0": {"$exists": True}, "status": "active"}
    people = county.db.hours["people"]
    if people.find_one(former_staff) and not people.find_one(serving):
        county.report(Violation("Still true", "a certificate names a departed signatory", number))


@feature.action()
def print_certificates(county, turn):
    person = turn.pick("person", people_with(county, "accounts"))
    other = turn.pick("other", county.volunteers)
    actor = turn.pick("actor", county.staff("coordinator", county.organisations[0].id))
    turn.say(f"{actor} prints certificates for {person} and {other}")
    ids = [person.id, other.id]
    result = county.call(actor, "POST certificates/prints", volunteer_ids=ids)
    if {row["volunteer_id"] for row in (*result["items"], *result["skipped"])} != set(ids):
        county.report(Violation("Still true", "a print loses a selected person", str(person)))
    certified = sum(row["minutes"] for row in result["items"] if row["volunteer_id"] == person.id)
    if certified > (minutes := account_of(county, person.id)["minutes"]):
        detail = f"{person} has {minutes} minutes, and certificates for {certified}."
        county.report(Violation("Still true", "certificates are issued for too much", detail))


@feature.action()
def revoke_certificate(county, turn):
    row = turn.pick("certificate", labelled(county, "certificates", revoked=None))
    staff = responsible(county, "coordinator", row["issuer_id"], row["volunteer_id"])
    actor = turn.pick("actor", staff)
    turn.say(f"{actor} revokes {row}")
    route = f"POST certificates/{row['_id']}/revoke"
    act(county, actor, route, "a certificate", lambda: True, reason="内容有误")


@feature.action(weight=2)
def request_transfer(county, turn):
    person = turn.pick("person", people_with(county, "accounts"))
    ids = county.db.hours["journals"].distinct("organisation_id", {"volunteer_id": person.id})
    source = turn.pick("from", [row for row in county.organisations if row.id in ids])
    receiver = turn.pick("to", [row for row in county.organisations if row is not source])
    values = {"from_organisation_id": source.id, "to_organisation_id": receiver.id}
    TRANSFERS.create(county, turn, person, f"from {source} to {receiver}", **values)


@feature.check
def valid_certificates_are_true(county):
    certificates = county.things("certificate")[-6:]
    if not certificates:
        return
    if not has_changed(county, "certificates", county.db.hours["journals"].count_documents({})):
        return
    entries = active_credits(county)
    reversed_sources = {row.facts["source"] for row in imports_with(county, "reversed")}
    for thing in certificates:
        route = f"GET certificates/{thing.id}/check?c={thing.facts['code']}"
        reply = county.send(None, route)
        if not reply.ok:
            continue
        printed, ids = reply.data["certificate"], accounts_of(county, thing.facts["holder"])
        if printed and thing.facts["earners"] - ids:
            yield Violation("Private", "a certificate shows another person's hours", str(thing))
        if reply.data["state"] != "stands":
            continue
        titles = {row["activity_title"] for row in entries if row["volunteer_id"] in ids}
        faults = {
            "a reversed import": reversed_sources
            & {line["source"] for line in printed.get("imported") or ()},
            "service that is not on its holder's record": {
                line["title"] for line in printed["services"] if line["minutes"]
            }
            - titles,
        }
        for fault in filter(faults.get, faults):
            yield Violation("Still true", f"a valid certificate lists {fault}", str(thing))
