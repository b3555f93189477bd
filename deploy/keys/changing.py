"""Rotate keys in safe steps, with a restart of the services after each step."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from deploy.keys.used import Used
from deploy.local.keys import new_key, public_half, token_pair
from shared.settings import parse_keys

SETTINGS = {
    "identity": "IDENTITY_KEYS",
    "index": "BLIND_INDEX_KEYS",
    "certificates": "HOURS_KEYS_MASTER",
    "sending": "SENDING_KEYS",
    "backups": "BACKUP_KEYS",
    "tokens": "TOKEN_PUBLIC_KEY",
    "codes": "CODE_SECRET",
}
"""The setting that holds the valid keys for each purpose."""
NEXT, BEFORE = "TOKEN_PRIVATE_KEY_NEXT", "CODE_SECRET_BEFORE"
_CODES_HOLD = timedelta(days=2)
"""Phones upload offline check-ins at most a day after the shift."""
_DAY = re.compile(r"\d{4}-\d\d-\d\d(?=[.])")
_PEM = re.compile("-----BEGIN PUBLIC KEY-----.+?-----END PUBLIC KEY-----", re.DOTALL)


class NotYet(Exception):
    """Raised when the next step would lose data; the message says what to wait for."""


@dataclass(frozen=True, slots=True)
class Step:
    """A rotation step: the ``secrets`` to set (None removes one) and what to do ``then``."""

    secrets: Mapping[str, str | None]
    then: str


def next_step(purpose: str, secrets: Mapping[str, str], uses: Mapping[str, Used]) -> Step:
    """Determine a key's next rotation step from the current secrets. Raises NotYet."""
    if purpose == "tokens":
        return _tokens(secrets)
    if purpose == "codes":
        return _codes(secrets)
    setting = SETTINGS[purpose]
    return _versions(setting, secrets[setting], uses.get(setting))


def under_way(purpose: str, secrets: Mapping[str, str]) -> bool:
    """Check whether a rotation is in progress. Backup keys rotate in a single step."""
    if purpose == "tokens":
        return tokens_hold(secrets) > 1
    if purpose == "codes":
        return bool(secrets.get(BEFORE))
    return purpose != "backups" and len(parse_keys(secrets[SETTINGS[purpose]])) > 1


def tokens_hold(secrets: Mapping[str, str]) -> int:
    """Count the valid token verification keys."""
    return len(_PEM.findall(secrets["TOKEN_PUBLIC_KEY"]))


def _versions(setting: str, value: str, usage: Used | None) -> Step:
    keys = parse_keys(value)
    newest = max(keys)
    if usage is None:  # backups are never re-encrypted
        instruction = "New backups use the new key. Earlier backups need the old key."
        return Step({setting: f"{newest + 1}:{new_key()},{value}"}, instruction)
    if len(keys) == 1:
        instruction = (
            "Then run `kindhours keys renew`, or let the workers re-encrypt in the background."
        )
        return Step({setting: f"{newest + 1}:{new_key()},{value}"}, instruction)
    if left := usage.left(keys):
        raise NotYet(f"records still using an older key: {left:,}. Run `kindhours keys renew`")
    newest_entry = next(entry for entry in value.split(",") if int(entry.split(":")[0]) == newest)
    return Step({setting: newest_entry.strip()}, "The old key is removed. Rotation is done.")


def _tokens(secrets: Mapping[str, str]) -> Step:
    """Distribute the new public key before signing any token with its private key."""
    if secrets.get(NEXT):
        changes = {"TOKEN_PRIVATE_KEY": secrets[NEXT], NEXT: None}
        instruction = "Tokens are then signed with the new key. Run this again after 15 minutes."
        return Step(changes, instruction)
    if tokens_hold(secrets) == 1:
        private, public = token_pair()
        both = secrets["TOKEN_PUBLIC_KEY"].rstrip("\n") + "\n" + public
        return Step(
            {"TOKEN_PUBLIC_KEY": both, NEXT: private},
            "They then accept the new key. Run this again.",
        )
    only = public_half(secrets["TOKEN_PRIVATE_KEY"])
    return Step({"TOKEN_PUBLIC_KEY": only}, "The old key is removed. Rotation is done.")


def _codes(secrets: Mapping[str, str]) -> Step:
    """Rotate the code secret. Its prefix is the date until which the previous one is needed."""
    today = datetime.now(UTC).date()
    if secrets.get(BEFORE):
        needed = _DAY.match(secrets["CODE_SECRET"])
        if needed and needed[0] > today.isoformat():
            raise NotYet(f"phones may still hold offline check-ins: try again on {needed[0]}")
        instruction = "Rotation is done. Existing calendar subscriptions must be set up again."
        return Step({BEFORE: None}, instruction)
    until = (today + _CODES_HOLD).isoformat()
    instruction = f"The old key remains valid for now. Run this again on {until}."
    return Step(
        {"CODE_SECRET": f"{until}.{new_key()}", BEFORE: secrets["CODE_SECRET"]}, instruction
    )
