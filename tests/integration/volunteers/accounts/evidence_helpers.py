"""Helpers that test_evidence.py shares with other test files."""

from shared.security.tokens import verify
from tests.integration.volunteers.accounts.sms_sign_in_helpers import (
    sent_codes,
)
from tests.unit.volunteers.samples import PASSWORD

NEW_PASSWORD, HER_PHONE, SPARE = "一把新的好伞 indeed", "13712345678", "13812340000"


def identity_of(service, headers):
    token = headers["Authorization"].partition(" ")[2]
    return verify(
        token, service.app.extensions["kindhours"].settings.token_public_key, service.clock()
    )


def bearer(response):
    return {"Authorization": f"Bearer {response.get_json()['access_token']}"}


def problem(response):
    return response.status_code, response.get_json()["type"].removeprefix("/problems/")


def reset(service, phone, new=NEW_PASSWORD):
    path = "/volunteers/forgotten-password"
    service.clock.advance(seconds=61)
    assert service.call("POST", path, json={"phone": phone}).status_code == 204
    body = {"phone": phone, "code": sent_codes(service)[-1], "new_password": new}
    assert service.call("PUT", path, json=body).status_code == 204


def give_pairing(service, volunteer_id):
    """Store what the registers service publishes about a paired helper."""
    power = {"kind": "pairing", "organisation_id": "", "zh": "结对", "en": "Pairing", "page": "/"}
    row = {"volunteer_id": volunteer_id, "revision": 1, "powers": [power]}
    service.store.database["held_powers"].insert_one({"_id": f"registers:{volunteer_id}", **row})


def sign_in(service, phone=HER_PHONE, password=PASSWORD, headers=None, **more):
    body = {"phone": phone, "password": password, **more}
    return service.call("POST", "/sessions", json=body, headers=headers or {})
