"""The account of the example's cadre, who runs one town by herself.

Unlike the four initial accounts, it belongs to the example and is removed with it.
"""

import base64
import hashlib
from pathlib import Path

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from deploy.example import county
from deploy.example.manifest_file import ExampleManifest
from deploy.local.banner import SignIn
from deploy.local.keys import load_or_generate
from deploy.local.stack import Stack
from deploy.verify.readers import open_databases

ROLE = "cadre"
_PASSWORD_BYTES = 9


def derive_password(folder: Path) -> str:
    """Derive her password from the administrator's first one, so that every start can print it."""
    secret = load_or_generate(folder)["FIRST_administrator"]
    digest = hashlib.sha256(f"{ROLE} {secret}".encode()).digest()
    return base64.urlsafe_b64encode(digest[:_PASSWORD_BYTES]).decode()


def find_sign_in(stack: Stack, manifest: ExampleManifest) -> SignIn | None:
    """Return her credentials. A stored example may have no cadre."""
    database = open_databases(stack.run.mongo_uri).volunteers
    with database.client:
        query = {"_id": {"$in": [*manifest.ids.get(ROLE, ())]}}
        person = database["people"].find_one(query, ["password_hash"])
    if person is None:
        return None
    password = derive_password(stack.folder)
    try:
        PasswordHasher().verify(person.get("password_hash") or "", password)
    except (VerificationError, InvalidHashError):
        password = ""
    return SignIn(ROLE, county.CADRE, county.CADRE_PHONE, password, county.WILLOW)
