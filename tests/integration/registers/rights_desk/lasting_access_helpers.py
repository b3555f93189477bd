"""Helpers that test_lasting_access.py shares with other test files."""

from datetime import timedelta


def excluding(organisation_id):
    return {"excluded_organisations": [{"organisation_id": organisation_id}]}


def invite(federation, case, adviser_id):
    until = (federation.office.context.today + timedelta(days=30)).isoformat()
    body = {"adviser_id": adviser_id, "until": until, "basis": "consent"}
    federation.post(federation.head, f"{case}/invite", **body)
