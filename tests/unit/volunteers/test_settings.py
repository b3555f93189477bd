"""Settings from the environment: all errors are reported together, and secrets stay hidden."""

import base64

import pytest
from environs import EnvValidationError

from services.volunteers import settings
from services.volunteers.core.people.domain.documents import AgeLimits

KEY = base64.b64encode(b"k" * 32).decode()
REQUIRED = {"TOKEN_PRIVATE_KEY": "pem", "IDENTITY_KEYS": f"1:{KEY}", "BLIND_INDEX_KEYS": f"2:{KEY}"}


def test_settings_are_read_with_defaults_and_repr_hides_secrets(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name, value in REQUIRED.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("CONSENT_VERSION", "2026-11")
    monkeypatch.setenv("CONSENT_CHANGES_ZH", "新增一条")
    loaded = settings.read()
    assert loaded.password_profile == "standard"
    assert (loaded.identity_keys, loaded.consent_version) == ({1: b"k" * 32}, "2026-11")
    assert loaded.consent_changes == {"zh": "新增一条", "en": ""}
    assert AgeLimits(loaded.minimum_age, loaded.accompanied_age, loaded.guardian_age) == AgeLimits()
    assert "pem" not in repr(loaded)
    assert KEY not in repr(loaded)


def test_all_errors_are_reported_together_without_the_secret(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name in REQUIRED:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("IDENTITY_KEYS", "1:no-key-at-all")
    monkeypatch.setenv("PASSWORD_PROFILE", "weak")
    with pytest.raises(EnvValidationError) as error:
        settings.read()
    for name in ("TOKEN_PRIVATE_KEY", "IDENTITY_KEYS", "BLIND_INDEX_KEYS", "PASSWORD_PROFILE"):
        assert name in str(error.value)
    assert "no-key-at-all" not in str(error.value)
