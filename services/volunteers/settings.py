"""Settings specific to the volunteers service."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from environs import Env, validate

from shared.baseline import Baseline, read_baseline
from shared.settings import Keys, environment, read_keys

WECHAT_AUTHORIZE_ADDRESS = "https://open.weixin.qq.com/connect/oauth2/authorize"


@dataclass(frozen=True, slots=True)
class VolunteerSettings:
    """The service's settings. Keys are 32 bytes and versioned; the newest encrypts new records."""

    token_private_key: str = field(repr=False)
    identity_keys: Keys = field(repr=False)
    blind_index_keys: Keys = field(repr=False)
    password_profile: str = "standard"  # noqa: S105 (a name, no password)
    password_workers: int = 2
    """Maximum concurrent password hashes per process. Each uses 19 MiB."""
    access_token_minutes: int = 15
    session_days: int = 30
    office_idle_hours: int = 12
    """Idle timeout for coordinator and administrator sessions; 0 disables it."""
    sign_in_code_days: int = 7
    code_channels: Mapping[str, bool] = field(default_factory=dict)
    """Whether "sms" and "email" can deliver reset codes, according to the environment. For other
    channels, the configuration published by the notifications service applies.
    """
    wechat_authorize_address: str = WECHAT_AUTHORIZE_ADDRESS
    consent_version: str = "1"
    consent_changes: Mapping[str, str] = field(default_factory=dict)
    """Summary of changes in this privacy notice version, by language (zh, en)."""
    minimum_age: int = 6
    accompanied_age: int = 10
    guardian_age: int = 14
    tour_file: str | None = None
    """The file that lists the guided tour's accounts, while an example offers the tour."""
    phone_region: str = "CN"
    phone_accounts: int = 5
    """Maximum accounts per phone number, which families may share."""
    accesses_days: int = 1095
    """Retention period of the access log (three years)."""
    past_states_days: int = 35
    """Retention period of superseded volunteer states in the outbox history. It matches inbox
    retention; event replay does not need these states.
    """
    timezone: str = "Asia/Shanghai"
    """The time zone used to calculate ages."""
    baseline: Baseline | None = None


def read() -> VolunteerSettings:
    """Load the settings from the environment. Raises EnvValidationError listing all problems."""
    env = environment()
    profiles = validate.OneOf(("standard", "quick"))
    settings = VolunteerSettings(
        token_private_key=env.str("TOKEN_PRIVATE_KEY"),
        identity_keys=read_keys(env, "IDENTITY_KEYS"),
        blind_index_keys=read_keys(env, "BLIND_INDEX_KEYS"),
        password_profile=env.str("PASSWORD_PROFILE", "standard", validate=profiles),
        password_workers=env.int("PASSWORD_WORKERS", 2, validate=validate.Range(min=1)),
        access_token_minutes=env.int("ACCESS_TOKEN_MINUTES", 15),
        tour_file=env.str("KINDHOURS_TOUR_FILE", None),
        session_days=env.int("SESSION_DAYS", 30),
        office_idle_hours=env.int("OFFICE_IDLE_HOURS", 12, validate=validate.Range(min=0)),
        sign_in_code_days=env.int("SIGN_IN_CODE_DAYS", 7),
        code_channels=_read_code_channels(env),
        wechat_authorize_address=env.str("WECHAT_AUTHORIZE_ADDRESS", WECHAT_AUTHORIZE_ADDRESS),
        consent_version=env.str("CONSENT_VERSION", "1"),
        consent_changes={
            "zh": env.str("CONSENT_CHANGES_ZH", ""),
            "en": env.str("CONSENT_CHANGES_EN", ""),
        },
        minimum_age=env.int("MINIMUM_AGE", 6),
        accompanied_age=env.int("ACCOMPANIED_AGE", 10),
        guardian_age=env.int("GUARDIAN_AGE", 14),
        phone_region=env.str("PHONE_REGION", "CN"),
        phone_accounts=env.int("PHONE_ACCOUNTS", 5),
        accesses_days=env.int("ACCESSES_DAYS", 1095, validate=validate.Range(min=1)),
        past_states_days=env.int("PAST_STATES_DAYS", 35, validate=validate.Range(min=1)),
        timezone=env.str("TIMEZONE", "Asia/Shanghai"),
        baseline=read_baseline(env),
    )
    env.seal()
    return settings


def _read_code_channels(env: Env) -> dict[str, bool]:
    channels = {}
    if env.str("SMS_APP_ID", ""):
        channels["sms"] = bool(env.str("SMS_CODE_TEMPLATE", ""))
    if env.str("SMTP_HOST", ""):
        channels["email"] = True
    return channels
