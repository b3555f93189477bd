"""Tickets with which the notifications service vouches for a WeChat user to the volunteers service.

Only the notifications service knows the service account's secret, so it exchanges WeChat's code.
The browser carries the signed result onwards. A ticket names the ``state`` of one authorisation,
which is the hash of a secret in that browser's cookie and works once.
"""

import hashlib
from typing import NamedTuple

import jwt
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

CALLBACK_PATH = "/messages/wechat/return"
"""The page of the notifications service to which WeChat returns the browser."""
FINISH_PATH = "/sign-in/wechat/finish"
"""The page of the volunteers service that redeems the ticket."""


class Ticket(NamedTuple):
    state: str
    open_id: str  # WeChat's id for the user, within the office's WeChat service account


def state_of(browser_secret: str) -> str:
    return hashlib.sha256(browser_secret.encode()).hexdigest()


def new_private_key() -> str:
    return Ed25519PrivateKey.generate().private_bytes_raw().hex()


def public_key_of(private_key: str) -> str:
    encoding = serialization.Encoding.PEM
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return _load(private_key).public_key().public_bytes(encoding, form).decode()


def sign_ticket(ticket: Ticket, private_key: str) -> str:
    return jwt.encode(ticket._asdict(), _load(private_key), algorithm="EdDSA")


def read_ticket(text: str, public_key: str) -> Ticket | None:
    """Return the ticket, or None unless it was signed with the matching private key."""
    try:
        return Ticket(**jwt.decode(text, public_key, algorithms=["EdDSA"]))
    except (jwt.InvalidTokenError, ValueError):
        return None


def _load(private_key: str) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(bytes.fromhex(private_key))
