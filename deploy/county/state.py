"""The connections, clock and accounts with which a fictional county is built."""

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import TypeVar

from deploy.county.client import Client
from deploy.county.clock import Clock
from deploy.county.users import Api, User
from deploy.county.waiting import TIMEOUT_SECONDS, wait_for
from deploy.local.banner import SignIn
from deploy.local.stack import Stack
from deploy.verify.idle import are_replicas_current, is_idle
from deploy.verify.readers import open_databases

Item = TypeVar("Item")
Result = TypeVar("Result")


class County:
    """A fictional county in a running stack. Close it after use.

    users     by name; the initial accounts by role
    today     local midnight on the day from which the county's days are counted
    threads   the number of concurrent requests
    patience  the seconds for which a request is retried
    """

    def __init__(
        self,
        stack: Stack,
        accounts: Iterable[SignIn],
        clock: Clock,
        today: datetime,
        *,
        threads: int,
        patience: float = 60,
    ) -> None:
        self.clock = clock
        self.today = today
        self.client = Client(stack.url, connections=threads, patience=patience)
        self.api = Api(self.client, clock.now)
        self.databases = open_databases(stack.run.mongo_uri)
        self.amqp_uri = stack.run.amqp_uri
        self.users = {
            account.role: User(self.api, account.phone, account.password) for account in accounts
        }
        self.pool = ThreadPoolExecutor(threads, thread_name_prefix="user")

    @property
    def administrator(self) -> User:
        return self.users["administrator"]

    @property
    def coordinator(self) -> User:
        return self.users["coordinator"]

    def close(self) -> None:
        """Cancel pending requests, stop retrying the running ones and disconnect."""
        self.client.close()
        self.pool.shutdown(cancel_futures=True)
        self.databases.hours.client.close()

    def at(self, day: int, hour: float = 0) -> datetime:
        """Return the local time at ``hour``, ``day`` days from today."""
        return self.today + timedelta(days=day, hours=hour)

    def map(self, work: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
        """Apply ``work`` to the items concurrently and return the results in order."""
        return list(self.pool.map(work, items))

    def run_concurrently(self, *steps: Callable[[], object]) -> None:
        """Run a few independent steps. None of them may move the clock."""
        self.map(lambda step: step(), steps)

    @contextmanager
    def in_background(self, *steps: Callable[[], object]) -> Iterator[None]:
        """Run independent steps beside the block, and wait for them at its end.

        Neither they nor the block may move the clock. Raises the first step's error.
        """
        running = [self.pool.submit(step) for step in steps]
        yield
        for step in running:
            step.result()

    def wait_for_replicas(self) -> None:
        """Wait until every service knows the volunteers and organisations."""
        wait_for(
            lambda: are_replicas_current(self.databases),
            "the replicas of volunteers and organisations",
        )

    def wait_until_idle(self, what: str, *, seconds: float = TIMEOUT_SECONDS) -> None:
        """Wait until every event has been handled. ``what`` names the result in a timeout."""
        wait_for(lambda: is_idle(self.databases, self.amqp_uri), what, seconds=seconds)
