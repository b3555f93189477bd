"""The notifications service reads its three channels from environment variables.

The channels are mail, SMS and "group": a bot that posts to a group chat in WeCom, a workplace
messenger. The bot's secret key is the last part of its webhook URL.
"""

from base64 import b64encode

import pytest
from environs import EnvValidationError

from services.notifications import settings

BOT_KEY = "693a91f6-7xxx"


@pytest.fixture(autouse=True)
def set_required_encryption_key(monkeypatch: pytest.MonkeyPatch) -> None:
    """Set the key that encrypts stored channel secrets, without which no settings load."""
    version, key = 1, b64encode(bytes(32)).decode()
    monkeypatch.setenv("SENDING_KEYS", f"{version}:{key}")


@pytest.mark.parametrize(
    "configured_value",
    [BOT_KEY, f" {BOT_KEY} ", f"https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key={BOT_KEY}"],
)
def test_the_bot_key_is_read_bare_or_from_its_url_and_is_hidden_from_repr(
    monkeypatch: pytest.MonkeyPatch, configured_value: str
) -> None:
    monkeypatch.setenv("GROUP_KEY", configured_value)
    group_channel = settings.read().group
    assert group_channel
    assert group_channel.key == BOT_KEY
    assert BOT_KEY not in repr(group_channel)


def test_no_channel_is_configured_by_default(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("SMTP_HOST", "SMS_APP_ID", "GROUP_KEY"):
        monkeypatch.setenv(name, "")
    loaded = settings.read()
    assert (loaded.mail, loaded.sms, loaded.group) == (None, None, None)


def test_an_incomplete_sms_account_is_refused_with_every_missing_setting(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("SMS_APP_ID", "1400006666")  # an app id turns the SMS channel on
    monkeypatch.setenv("SMS_SIGN", "")  # an empty value counts as missing
    with pytest.raises(EnvValidationError) as error:
        settings.read()
    missing = {"SMS_SECRET_ID", "SMS_SECRET_KEY", "SMS_SIGN", "SMS_TEMPLATE"}
    assert set(error.value.error_messages) == missing
