"""A stored request fingerprint does not let a reader of the database guess the body.

A fingerprint is the hash by which a retry with the same Idempotency-Key is compared with the first
request. It is keyed with the database credentials.
"""

from dataclasses import replace
from hashlib import sha256

from flask_smorest import Blueprint

from shared.storage.mongo import connect
from shared.web import allow, create_app

BODY = b'{"people": "11010519491231002X"}'
PLAIN_HASH = sha256(b"POST\x1f/api/v1/people?\x1f" + BODY).hexdigest()


def test_fingerprints_are_keyed(make_settings, clock):
    settings = make_settings("activities")
    database = connect(settings)

    def post(credentials, key):
        routes = Blueprint("people", __name__)
        routes.post("/api/v1/people")(allow("public")(lambda: {"added": 1}))
        with_password = replace(settings, mongo_uri=f"mongodb://{credentials}unused.invalid")
        app = create_app(
            with_password, title="Test", blueprints=[routes], database=database, clock=clock
        )
        headers = {"Idempotency-Key": key}
        return app.test_client().post(
            "/api/v1/people", data=BODY, content_type="application/json", headers=headers
        )

    with database.client:
        for key, credentials in enumerate(("", "user:first@", "user:second@")):
            assert post(credentials, str(key)).status_code == 200
        assert len({PLAIN_HASH, *database["idempotency"].distinct("fingerprint")}) == 4

        assert post("user:first@", "1").headers["Idempotent-Replayed"] == "true"
