"""Helpers that test_invitations.py shares with other test files."""

API = "/grants/invitations"


def invite(service, role="coordinator", by="administrator", organisation="东一镇"):
    body = {"role": role, "organisation_id": service.organisation_id(organisation)}
    return service.call("POST", API, by, json=body)


def accept(service, invitation, by="volunteer"):
    token = invitation.json["url"].partition("token=")[2]
    return service.call("POST", f"{API}/accept", by, json={"token": token})


def statuses(service):
    return [row["status"] for row in service.call("GET", API, "root").json["items"]]
