"""Helpers that test_mail_tls.py shares with other test files."""

from datetime import UTC, datetime

from services.notifications.channels.domain.deliveries import OutgoingMessage

EMAIL_MESSAGE = OutgoingMessage(
    "d1", "v1@example.org", "题", "文", datetime(2026, 11, 21, tzinfo=UTC)
)
