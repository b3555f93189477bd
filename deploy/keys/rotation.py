"""Rotate keys in safe steps, with a restart of the services after each step.

No progress is stored: the secrets themselves show which step is next.

- A data key goes from "1:old" to "2:new,1:old", and to "2:new" once no record uses the old one.
  Backup keys are only added to.
- For tokens, the new public key is added while its private key waits in ``NEXT``. Then the new key
  signs, and finally the old public key is removed.
- The code secret is replaced, and the old one stays valid in ``BEFORE`` until the second step.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from deploy.keys.key_usage import KeyUsage
from deploy.local.keys import derive_public_key, new_key, token_pair
from shared.settings import parse_keys

SETTINGS = {
    "identity": "IDENTITY_KEYS",
    "index": "BLIND_INDEX_KEYS",
    "certificates": "HOURS_KEYS_MASTER",
    "sending": "SENDING_KEYS",
    "cases": "CASE_KEYS",
    "backups": "BACKUP_KEYS",
    "tokens": "TOKEN_PUBLIC_KEY",
    "codes": "CODE_SECRET",
}
"""The setting that holds the valid keys for each purpose."""
NEXT = "TOKEN_PRIVATE_KEY_NEXT"
BEFORE = "CODE_SECRET_BEFORE"
_CODE_GRACE_PERIOD = timedelta(days=2)
"""Phones upload offline check-ins at most a day after the shift."""
_DAY = re.compile(r"\d{4}-\d\d-\d\d(?=[.])")
_PEM = re.compile("-----BEGIN PUBLIC KEY-----.+?-----END PUBLIC KEY-----", re.DOTALL)


class RotationBlocked(Exception):
    """Raised when the next step would lose data; the message says what to wait for."""


@dataclass(frozen=True, slots=True)
class RotationStep:
    """A rotation step: the ``secrets`` to set (None removes one) and what to do ``then``."""

    secrets: Mapping[str, str | None]
    then: str


def next_step(
    purpose: str, secrets: Mapping[str, str], uses: Mapping[str, KeyUsage]
) -> RotationStep:
    """Determine a key's next rotation step from the current secrets. Raises RotationBlocked."""
    if purpose == "tokens":
        return _token_key_step(secrets)
    if purpose == "codes":
        return _code_secret_step(secrets)
    setting = SETTINGS[purpose]
    return _versioned_key_step(setting, secrets[setting], uses.get(setting))


def is_rotating(purpose: str, secrets: Mapping[str, str]) -> bool:
    """Check whether a rotation is in progress. Backup keys rotate in a single step."""
    if purpose == "tokens":
        return count_token_keys(secrets) > 1
    if purpose == "codes":
        return bool(secrets.get(BEFORE))
    return purpose != "backups" and len(parse_keys(secrets[SETTINGS[purpose]])) > 1


def count_token_keys(secrets: Mapping[str, str]) -> int:
    """Count the valid token verification keys."""
    return len(_PEM.findall(secrets["TOKEN_PUBLIC_KEY"]))


def _versioned_key_step(setting: str, value: str, usage: KeyUsage | None) -> RotationStep:
    keys = parse_keys(value)
    newest = max(keys)
    if usage is None:  # backups are never re-encrypted
        instruction = "New backups use the new key. Earlier backups need the old key."
        return RotationStep({setting: f"{newest + 1}:{new_key()},{value}"}, instruction)
    if len(keys) == 1:
        instruction = (
            "Then run `kindhours keys renew`, or let the workers re-encrypt in the background."
        )
        return RotationStep({setting: f"{newest + 1}:{new_key()},{value}"}, instruction)
    if left := usage.left(keys):
        raise RotationBlocked(
            f"records still using an older key: {left:,}. Run `kindhours keys renew`"
        )
    newest_entry = next(entry for entry in value.split(",") if int(entry.split(":")[0]) == newest)
    return RotationStep(
        {setting: newest_entry.strip()}, "The old key is removed. Rotation is done."
    )


def _token_key_step(secrets: Mapping[str, str]) -> RotationStep:
    """Distribute the new public key before signing any token with its private key."""
    if secrets.get(NEXT):
        changes = {"TOKEN_PRIVATE_KEY": secrets[NEXT], NEXT: None}
        instruction = "Tokens are then signed with the new key. Run this again after 15 minutes."
        return RotationStep(changes, instruction)
    if count_token_keys(secrets) == 1:
        private, public = token_pair()
        both = secrets["TOKEN_PUBLIC_KEY"].rstrip("\n") + "\n" + public
        return RotationStep(
            {"TOKEN_PUBLIC_KEY": both, NEXT: private},
            "They then accept the new key. Run this again.",
        )
    only = derive_public_key(secrets["TOKEN_PRIVATE_KEY"])
    newest = _PEM.findall(secrets["TOKEN_PUBLIC_KEY"])[-1]
    if "".join(newest.split()) != "".join(only.split()):
        raise RotationBlocked(
            f"tokens are still signed with the old key, and {NEXT} is not set. Set it as the "
            "first step printed it, or remove the last key from TOKEN_PUBLIC_KEY and start again"
        )
    return RotationStep({"TOKEN_PUBLIC_KEY": only}, "The old key is removed. Rotation is done.")


def _code_secret_step(secrets: Mapping[str, str]) -> RotationStep:
    """Rotate the code secret. Its prefix is the date until which the previous one is needed."""
    today = datetime.now(UTC).date()
    if secrets.get(BEFORE):
        needed = _DAY.match(secrets["CODE_SECRET"])
        if needed and needed[0] > today.isoformat():
            raise RotationBlocked(
                f"phones may still hold offline check-ins: try again on {needed[0]}"
            )
        instruction = "Rotation is done. Existing calendar subscriptions must be set up again."
        return RotationStep({BEFORE: None}, instruction)
    until = (today + _CODE_GRACE_PERIOD).isoformat()
    instruction = f"The old key remains valid for now. Run this again on {until}."
    return RotationStep(
        {"CODE_SECRET": f"{until}.{new_key()}", BEFORE: secrets["CODE_SECRET"]}, instruction
    )
