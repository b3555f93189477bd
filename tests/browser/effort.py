"""Count the clicks and typed fields that a task costs the user."""

from dataclasses import dataclass
from typing import Any

from playwright.sync_api import Locator, Page


@dataclass(slots=True)
class Effort:
    """Performs actions on ``page`` and counts them."""

    page: Page
    presses: int = 0
    fields: int = 0

    def press(self, what: Locator | str) -> None:
        """Click the first matching link, button or checkbox."""
        self._one(what).click()
        self.presses += 1

    def type(self, what: Locator | str, text: str) -> None:
        self._one(what).fill(text)
        self.fields += 1

    def choose(self, what: Locator | str, **option: Any) -> None:
        """Select from a list, or by ``value`` from a row of buttons."""
        control = self._one(what)
        if control.locator("[type=radio]").count():
            control.locator(f"[value={option['value']}]").check()
        else:
            control.select_option(**option)
        self.fields += 1

    def find(self, text: str) -> None:
        """Use the office's search box. Enter counts as a click."""
        self.type("#everything", text)
        self.page.locator("#everything").press("Enter")
        self.presses += 1

    @property
    def sum(self) -> tuple[int, int]:
        """Return the numbers of clicks and typed fields."""
        return self.presses, self.fields

    def _one(self, what: Locator | str) -> Locator:
        return (self.page.locator(what) if isinstance(what, str) else what).first
