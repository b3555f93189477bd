"""Run a stack with a simulated clock in a temporary folder, for the demo."""

import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from rich.console import Console

from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.demo.state import DemoCounty
from deploy.local.banner import SignIn
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.nginx import RELAXED_RATE_LIMITS
from deploy.local.stack import Stack
from shared import baseline

# Tokens must outlast the season, because volunteers sign in only once.
_SETTINGS = {
    "PASSWORD_PROFILE": "quick",
    "ACCESS_TOKEN_MINUTES": str(366 * 24 * 60),
    **RELAXED_RATE_LIMITS,
}


@dataclass(frozen=True, slots=True)
class DemoStack:
    """A running stack with the demo's county and the initial accounts."""

    stack: Stack
    county: DemoCounty
    people: list[SignIn]

    def first(self, role: str) -> SignIn:
        """Return the initial account that has this role."""
        return next(account for account in self.people if account.role == role)


@contextmanager
def open_demo_stack(
    volunteers: int,
    console: Console,
    *,
    begins: datetime | None = None,
    settings: Mapping[str, str] | None = None,
    patience: float = 60,
    on_status: Callable[[str], None] = lambda _: None,
    is_disposable: bool = False,
) -> Iterator[DemoStack]:
    """Start a demo stack; on exit, stop its processes and remove its folder.

    Its clock starts now or at ``begins``. ``settings`` are extra environment variables for the
    services. ``patience`` is how many seconds the client keeps retrying a request.
    ``is_disposable`` is as for ``Stack``.
    """
    with tempfile.TemporaryDirectory(prefix="kindhours-demo-", ignore_cleanup_errors=True) as name:
        folder = Path(name)
        clock = RehearsalClock(folder / "clock.json", begins)
        environment = {**_SETTINGS, "KINDHOURS_CLOCK_FILE": str(clock.path), **(settings or {})}
        with Stack(
            folder,
            environment=baseline.OFF | environment,
            on_status=on_status,
            is_disposable=is_disposable,
        ) as stack:
            people = ensure_initial_accounts(stack)
            county = DemoCounty(stack, people, clock, volunteers, console, patience)
            with county.phases, closing(county):
                yield DemoStack(stack, county, people)
