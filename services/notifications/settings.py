"""Settings specific to the notifications service."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from ipaddress import ip_network

from environs import Env, ValidationError, validate

from services.notifications.channels.domain.configuration import parse_bot_key
from services.notifications.channels.domain.deliveries import DEFAULT_DAILY_LIMIT, MAX_DAILY_LIMIT
from services.notifications.webhooks.domain.destinations import Network, parse_host_name
from shared.settings import Keys, environment, read_keys

# Duplicate events must be ignored for at least 30 days, so their messages are kept that long.
MIN_RETENTION_DAYS = 35
GROUP_ADDRESS = "https://qyapi.weixin.qq.com/cgi-bin/webhook/send"
WECHAT_ADDRESS = "https://api.weixin.qq.com"


@dataclass(frozen=True, slots=True)
class Mail:
    """SMTP settings; ``security`` is "none", "starttls" or "tls"."""

    host: str
    port: int
    sender: str
    user: str
    password: str = field(repr=False)
    security: str
    timeout_seconds: float


@dataclass(frozen=True, slots=True)
class Sms:
    """SMS account settings. ``template`` and ``code_template`` are the ids of the approved
    templates for notifications and reset codes.
    """

    secret_id: str = field(repr=False)
    secret_key: str = field(repr=False)
    app_id: str
    sign: str
    template: str
    address: str
    timeout_seconds: float = 10.0
    code_template: str = ""
    alert_template: str = ""
    """The template for danger alerts, which otherwise use ``template``."""
    daily_limit: int = DEFAULT_DAILY_LIMIT
    """The provider's limit on SMS to one number in a calendar day."""


@dataclass(frozen=True, slots=True)
class Group:
    """WeCom bot settings. Anyone with the key can post to the group."""

    key: str = field(repr=False)
    address: str
    language: str
    timeout_seconds: float = 10.0


@dataclass(frozen=True, slots=True)
class WeChat:
    """A WeChat service account. ``id`` changes with ``app_id``; ``ticket_key`` signs tickets.

    ``push_token`` is empty unless results are received, and ``push_key`` unless in safe mode.
    """

    id: str
    app_id: str
    secret: str = field(repr=False)
    ticket_key: str = field(repr=False)
    templates: Mapping[str, str]
    address: str
    timeout_seconds: float
    push_token: str = field(default="", repr=False)
    push_key: str = field(default="", repr=False)


ChannelConfig = Mail | Sms | Group


@dataclass(frozen=True, slots=True)
class NotificationSettings:
    """Channel settings and retention periods.

    A channel that is None can be configured on the settings page instead. ``keys`` then encrypt its
    secrets, and ``mail_seconds``, ``sms_address`` and ``group_address`` apply to it.
    """

    mail: Mail | None = None
    message_retention: timedelta = timedelta(days=730)
    delivery_retention: timedelta = timedelta(days=90)
    sms: Sms | None = None
    group: Group | None = None
    keys: Keys = field(default_factory=dict, repr=False)
    mail_seconds: float = 10.0
    sms_address: str = "sms.tencentcloudapi.com"
    group_address: str = GROUP_ADDRESS
    wechat_address: str = WECHAT_ADDRESS
    wechat_seconds: float = 5.0
    webhook_networks: tuple[Network, ...] = ()
    """The internal networks that webhooks may reach, also without HTTPS."""
    webhook_hosts: tuple[str, ...] = ()
    """The receivers' names that the outgoing proxy may look up itself."""


def read(keys: Keys | None = None) -> NotificationSettings:
    """Read the settings from the environment. Raises EnvValidationError listing every error.

    ``keys`` replace ``SENDING_KEYS``, for operator commands that keep their secrets elsewhere.
    """
    env = environment()
    host = env.str("SMTP_HOST", "")
    mail_seconds = env.float("SMTP_TIMEOUT_SECONDS", 10.0)
    sms_address = env.str("SMS_ADDRESS", "sms.tencentcloudapi.com")
    mail = Mail(
        host=host,
        port=env.int("SMTP_PORT", 587),
        sender=env.str("SMTP_FROM", "kindhours@localhost"),
        user=env.str("SMTP_USER", ""),
        password=env.str("SMTP_PASSWORD", ""),
        security=env.str(
            "SMTP_SECURITY", "starttls", validate=validate.OneOf(("none", "starttls", "tls"))
        ),
        timeout_seconds=mail_seconds,
    )
    group_address = env.str("GROUP_ADDRESS", GROUP_ADDRESS)
    wechat_address = env.str("WECHAT_ADDRESS", WECHAT_ADDRESS)
    sms = _sms(env, sms_address)
    group = _group(env, group_address)
    keys = read_keys(env, "SENDING_KEYS") if keys is None else keys
    min_retention = validate.Range(min=MIN_RETENTION_DAYS)
    messages_days = env.int("MESSAGES_KEPT_DAYS", 730, validate=min_retention)
    deliveries_days = env.int("DELIVERIES_KEPT_DAYS", 90, validate=min_retention)
    networks = env.str("WEBHOOK_ALLOWED_NETWORKS", "", validate=_parse_networks)
    hosts = env.str("WEBHOOK_TRUSTED_HOSTS", "", validate=_parse_hosts)
    env.seal()
    return NotificationSettings(
        mail=mail if host else None,
        message_retention=timedelta(days=messages_days),
        delivery_retention=timedelta(days=deliveries_days),
        sms=sms,
        group=group,
        keys=keys,
        mail_seconds=mail_seconds,
        sms_address=sms_address,
        group_address=group_address,
        wechat_address=wechat_address,
        webhook_networks=_parse_networks(networks),
        webhook_hosts=_parse_hosts(hosts),
    )


def _parse_hosts(text: str) -> tuple[str, ...]:
    try:
        return tuple(parse_host_name(part.strip()) for part in text.split(",") if part.strip())
    except ValueError:
        raise ValidationError("Must be whole names such as a.example.org,b.example.org.") from None


def _parse_networks(text: str) -> tuple[Network, ...]:
    try:
        return tuple(ip_network(part.strip()) for part in text.split(",") if part.strip())
    except ValueError:
        raise ValidationError("Must be networks such as 10.1.2.0/24,10.1.3.7.") from None


def _sms(env: Env, address: str) -> Sms | None:
    """Read the SMS settings, or return None without SMS_APP_ID."""
    app_id = env.str("SMS_APP_ID", "")
    if not app_id:
        return None
    non_empty = validate.Length(min=1)
    return Sms(
        secret_id=env.str("SMS_SECRET_ID", validate=non_empty),
        secret_key=env.str("SMS_SECRET_KEY", validate=non_empty),
        app_id=app_id,
        sign=env.str("SMS_SIGN", validate=non_empty),
        template=env.str("SMS_TEMPLATE", validate=non_empty),
        address=address,
        code_template=env.str("SMS_CODE_TEMPLATE", ""),
        alert_template=env.str("SMS_ALERT_TEMPLATE", ""),
        daily_limit=env.int(
            "SMS_DAILY_LIMIT", DEFAULT_DAILY_LIMIT, validate=validate.Range(1, MAX_DAILY_LIMIT)
        ),
    )


def _group(env: Env, address: str) -> Group | None:
    """Read the WeCom settings, or return None without GROUP_KEY."""
    key = parse_bot_key(env.str("GROUP_KEY", ""))
    language = env.str("GROUP_LANGUAGE", "zh", validate=validate.OneOf(("zh", "en")))
    return Group(key, address, language) if key else None
