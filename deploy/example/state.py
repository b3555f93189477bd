"""The example county while it is being built."""

from collections.abc import Iterable
from datetime import datetime

from deploy.county.clock import Clock
from deploy.county.state import County
from deploy.county.users import User
from deploy.example.county import CADRE, COUNTY
from deploy.example.language import Language
from deploy.local.banner import SignIn
from deploy.local.keys import load_or_generate
from deploy.local.stack import Stack

# Sign-ups that arrive together share a transaction. A dozen threads may be waiting for others.
_THREADS = 32


class ExampleCounty(County):
    """The example county, with its records' IDs.

    language       of the initial accounts
    organisations  by name
    plan_items     by year and activity kind
    projects       by activity kind
    venues         by title, which activities give as their address
    families       by name
    """

    def __init__(
        self,
        stack: Stack,
        accounts: Iterable[SignIn],
        clock: Clock,
        today: datetime,
        language: Language,
    ) -> None:
        super().__init__(stack, accounts, clock, today, threads=_THREADS)
        self.stack = stack
        self.language = language
        keys = load_or_generate(stack.folder)
        self.token_key = keys["TOKEN_PRIVATE_KEY"]
        self.public_token_key = keys["TOKEN_PUBLIC_KEY"]
        self.organisations: dict[str, str] = {}
        self.plan_items: dict[tuple[int, str], str] = {}
        self.projects: dict[str, str] = {}
        self.families: dict[str, str] = {}
        self.venues: dict[str, str] = {}

    def date(self, day: int) -> str:
        """Return the date ``day`` days from today, as the API takes it."""
        return self.at(day).date().isoformat()

    def find_plan_items(self, kind: str, years: Iterable[int]) -> list[str]:
        """Return the IDs of those years' plan items towards which this kind of activity counts."""
        return [self.plan_items[year, kind] for year in years if (year, kind) in self.plan_items]

    @property
    def county_id(self) -> str:
        return self.organisations[COUNTY]

    @property
    def organiser(self) -> User:
        return self.users["organiser"]

    @property
    def cadre(self) -> User:
        return self.users[CADRE]

    @property
    def volunteer(self) -> User:
        return self.users["volunteer"]
