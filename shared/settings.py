"""Settings every service has, read once from the environment and passed in."""

import base64
import binascii
import os
from collections.abc import Mapping
from dataclasses import dataclass, field

from environs import Env, ValidationError

from shared.baseline import Baseline, read_baseline

KEY_BYTES = 32
Keys = Mapping[int, bytes]
"""Secret keys by version. New records use the highest version."""

DEFAULT_TIMEZONE = "Asia/Shanghai"


@dataclass(frozen=True, slots=True)
class Settings:
    """The settings common to all services.

    The *example* is the demonstration data.

    clock_file          a file that shifts the time, for simulations (shared/time/clock.py)
    guard_clock_file    treat a shift in that file as a jump of the machine's clock
    relay_idle_seconds  the outbox relay's basic polling interval
    batch_events        the number of events at which a consumer's batch is full
    tour_file           the file that lists the guided tour's accounts
    example_texts       the file that translates the example's phrases
    example_language    the language in which the example is stored
    baseline            the optional stricter security rules, or None while they are off
    data_folder         the folder of `kindhours run`, whose disk the outage page examines
    index_keys          see shared/security/common_keys.py
    """

    service: str
    mongo_uri: str
    mongo_database: str
    amqp_uri: str
    token_public_key: str
    public_url: str
    timezone: str = DEFAULT_TIMEZONE
    clock_file: str | None = None
    relay_idle_seconds: float = 0.02
    batch_events: int = 400
    tour_file: str | None = None
    is_example: bool = False
    guard_clock_file: bool = False
    example_texts: str | None = None
    example_language: str | None = None
    baseline: Baseline | None = None
    data_folder: str | None = None
    index_keys: Keys = field(default_factory=dict, repr=False, hash=False)


def environment() -> Env:
    """Return an environment reader that collects all errors until ``seal()`` is called."""
    return Env(eager=False)


def parse_keys(text: str) -> dict[int, bytes]:
    """Parse "1:base64,2:base64". Raises a ValidationError that never quotes the keys."""
    try:
        pairs = [part.strip().split(":", 1) for part in text.split(",")]
        keys = {int(number): base64.b64decode(key, validate=True) for number, key in pairs}
    except (ValueError, binascii.Error):
        raise ValidationError("keys must be comma-separated version:base64 pairs") from None
    if len(keys) != len(pairs) or any(len(key) != KEY_BYTES for key in keys.values()):
        raise ValidationError(f"each key needs a unique version and {KEY_BYTES} bytes")
    return keys


def read_keys(env: Env, name: str) -> Keys:
    """Read the keys in a variable. If they are invalid, return none; ``env.seal()`` reports it."""
    try:
        return parse_keys(env.str(name, validate=parse_keys) or "")
    except ValidationError:
        return {}


def read(service: str) -> Settings:
    """Read the service's settings. Raises EnvValidationError listing every invalid variable."""
    env = environment()
    settings = Settings(
        service=service,
        mongo_uri=env.str("MONGO_URI"),
        mongo_database=env.str("MONGO_DATABASE", f"kindhours_{service}"),
        amqp_uri=env.str("AMQP_URI", ""),
        token_public_key=env.str("TOKEN_PUBLIC_KEY"),
        public_url=env.str("PUBLIC_URL", "http://127.0.0.1:8080"),
        timezone=env.str("TIMEZONE", DEFAULT_TIMEZONE),
        clock_file=env.str("KINDHOURS_CLOCK_FILE", None),
        relay_idle_seconds=env.float("RELAY_IDLE_SECONDS", 0.02),
        batch_events=env.int("BATCH_EVENTS", 400),
        tour_file=env.str("KINDHOURS_TOUR_FILE", None),
        is_example=env.bool("KINDHOURS_IS_EXAMPLE", False),
        example_texts=env.str("KINDHOURS_EXAMPLE_TEXTS", None),
        example_language=env.str("KINDHOURS_EXAMPLE_STORED_IN", None),
        guard_clock_file=env.bool("KINDHOURS_GUARD_CLOCK_FILE", False),
        baseline=read_baseline(env),
        data_folder=env.str("KINDHOURS_DATA", None),
        index_keys=read_keys(env, "BLIND_INDEX_KEYS") if "BLIND_INDEX_KEYS" in os.environ else {},
    )
    env.seal()
    return settings
