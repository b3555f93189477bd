"""Sign certificate PDFs, look up issuers' public keys, and verify certificates offline.

A PDF has two signatures. Its Keywords field holds the certificate's signed text, and its last line,
"%Kindhours <key id> <signature>", signs the whole file. ``encode_signature`` and
``decode_signature`` are plain URL-safe base64, so they also serve for the text in Keywords.
"""

import re
from typing import Any

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_public_key

from services.hours.benefits.certificates.domain.refusals import NoSuchKey
from services.hours.benefits.certificates.domain.signed_text import (
    NotSigned,
    SignedText,
    decode_signature,
    encode_signature,
    parse_signed_text,
)
from services.hours.oversight.ledger_audit.store.keys import key_id_of
from services.hours.store import Store

_SIGNATURE_LINE = re.compile(rb"(.+\n%Kindhours ([0-9a-f]{16}) )([A-Za-z0-9_-]{86})\n", re.DOTALL)
_TEXT = re.compile(rb"/Keywords \(kindhours:([A-Za-z0-9_-]+)\)")


class Forged(ValueError):
    """Raised when a certificate was altered or signed with a different key."""


def verify_text(text: str, key: Ed25519PublicKey) -> str:
    """Return the text if its signature is valid for ``key``. Raises NotSigned, Forged."""
    _verify(parse_signed_text(text), key)
    return text


def verify_file(pdf: bytes, key: Ed25519PublicKey) -> str:
    """Verify the signature over a whole PDF and return its embedded certificate text.

    Raises NotSigned, Forged.
    """
    signature_match = _SIGNATURE_LINE.fullmatch(pdf)
    text_match = _TEXT.search(pdf)
    if signature_match is None or text_match is None:
        raise NotSigned("this is not a certificate file, or it is incomplete")
    _verify(
        SignedText(
            signature_match[1],
            signature_match[2].decode(),
            decode_signature(signature_match[3].decode()),
        ),
        key,
    )
    return decode_signature(text_match[1].decode()).decode()


def sign_pdf(pdf: bytes, key_id: str, key: Ed25519PrivateKey) -> bytes:
    """Append a PDF comment line with a signature over all preceding bytes."""
    message = pdf + f"%Kindhours {key_id} ".encode()
    return message + encode_signature(key.sign(message)).encode() + b"\n"


def to_pdf_keyword(text: str) -> str:
    """Encode the signed text for the PDF's Keywords field."""
    return f"kindhours:{encode_signature(text.encode())}"


def read_key(pem: bytes) -> Ed25519PublicKey:
    """Load a public key from PEM. Raises NotSigned unless it is an Ed25519 key."""
    try:
        key = load_pem_public_key(pem)
    except ValueError:
        raise NotSigned("this is not a PEM public key") from None
    if not isinstance(key, Ed25519PublicKey):
        raise NotSigned("this is not an Ed25519 key")
    return key


def to_pem(key: Ed25519PublicKey) -> str:
    return key.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def _verify(signed: SignedText, key: Ed25519PublicKey) -> None:
    own = key_id_of(key.public_bytes_raw())
    if signed.key_id != own:
        raise Forged(f"the certificate names key {signed.key_id}, but the given key is {own}")
    try:
        key.verify(signed.signature, signed.message)
    except InvalidSignature:
        raise Forged("the signature does not match: the certificate was changed") from None


def get_public_key(key_id: str, *, store: Store) -> dict[str, Any]:
    """Return {key_id, organisation_id, name, pem}. Raises NoSuchKey."""
    key = store.keys.public(key_id)
    owner = store.keys.owner(key_id)
    if key is None or owner is None:
        raise NoSuchKey
    organisation = store.replicas.organisation(owner) or {}
    name = organisation.get("name")
    return {"key_id": key_id, "organisation_id": owner, "name": name, "pem": to_pem(key)}
