"""A service's dependencies, and context variables for the current request or batch."""

from contextvars import ContextVar
from dataclasses import dataclass
from datetime import date
from typing import Generic, Self, TypeVar
from zoneinfo import ZoneInfo

from shared.settings import Settings
from shared.time.clock import Clock, create_clock

request_id: ContextVar[str] = ContextVar("request_id", default="")
# The current command's id: 24 hex digits derived from its Idempotency-Key, or empty without one.
command_key: ContextVar[str] = ContextVar("command_key", default="")
# For the request log: the accounts that a request without a valid token was for.
named_accounts: ContextVar[tuple[str, ...]] = ContextVar("named_accounts", default=())

Store = TypeVar("Store")
OwnSettings = TypeVar("OwnSettings")


@dataclass(frozen=True, slots=True)
class Context(Generic[Store, OwnSettings]):
    """The dependencies passed to a service's routes, pages, operations and views.

    ``settings`` are service-specific, ``zone`` is the office's time zone and ``url`` is the site's
    public URL.
    """

    store: Store
    clock: Clock
    settings: OwnSettings
    zone: ZoneInfo
    url: str

    @classmethod
    def from_settings(
        cls, general: Settings, store: Store, settings: OwnSettings, clock: Clock | None = None
    ) -> Self:
        """Build the context from the settings. Tests pass their own clock."""
        zone = ZoneInfo(general.timezone)
        return cls(store, clock or create_clock(general), settings, zone, general.public_url)

    @property
    def today(self) -> date:
        """The current date in the office's time zone."""
        return self.clock().astimezone(self.zone).date()
