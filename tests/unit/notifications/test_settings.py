"""Channel settings from the environment."""

import pytest
from environs import EnvValidationError

from services.notifications import settings

KEY = "693a91f6-7xxx"


@pytest.fixture(autouse=True)
def sending_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SENDING_KEYS", "1:" + "A" * 43 + "=")


@pytest.mark.parametrize(
    "value", [KEY, f" {KEY} ", f"https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key={KEY}"]
)
def test_group_key_is_read_from_a_key_or_a_webhook_url(
    monkeypatch: pytest.MonkeyPatch, value: str
) -> None:
    monkeypatch.setenv("GROUP_KEY", value)
    group = settings.read().group
    assert group
    assert group.key == KEY
    assert KEY not in repr(group)


def test_no_channel_is_configured_by_default(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("SMTP_HOST", "SMS_APP_ID", "GROUP_KEY"):
        monkeypatch.setenv(name, "")
    loaded = settings.read()
    assert (loaded.mail, loaded.sms, loaded.group) == (None, None, None)


def test_all_missing_sms_settings_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SMS_APP_ID", "1400006666")
    monkeypatch.setenv("SMS_SIGN", "")
    with pytest.raises(EnvValidationError) as refused:
        settings.read()
    missing = {"SMS_SECRET_ID", "SMS_SECRET_KEY", "SMS_SIGN", "SMS_TEMPLATE"}
    assert set(refused.value.error_messages) == missing
