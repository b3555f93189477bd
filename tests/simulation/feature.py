"""The means by which a feature declares its actions, starting records and properties."""

from collections import deque
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from pathlib import Path
from random import Random
from typing import TypeVar

from tests.simulation.county import County
from tests.simulation.violations import Violation

Option = TypeVar("Option")

_RECENT_WEIGHT = 5


class NotApplicable(Exception):
    """Raised before an action's first request when there is nothing to act on."""


class Turn:
    """One action's choices and its sentence for the story.

    With ``random``, choices are drawn and recorded in ``choices``. Without, they are read from it.
    ``recent`` holds the labels of the latest choices, which are favoured so that actions collide.
    """

    def __init__(
        self, choices: dict[str, str], random: Random | None = None, recent: deque | None = None
    ) -> None:
        self.choices, self.sentence = choices, ""
        self._random, self._recent = random, recent

    @property
    def is_drawn(self) -> bool:
        """Whether the choices are drawn, as opposed to replayed."""
        return self._random is not None

    def pick(
        self, name: str, options: Iterable[Option], label: Callable[[Option], str] = str
    ) -> Option:
        """Choose an option. List the simplest first: a shrunk story falls back on that.

        A story stores the option's label, so it must not contain an id or a position.
        """
        labelled: dict[str, Option] = {}
        for option in options:
            text = label(option)
            while text in labelled:
                text += "+"
            labelled[text] = option
        if not labelled:
            raise NotApplicable
        if self._random:
            self.choices[name] = self._draw(labelled)
        chosen = self.choices.get(name, next(iter(labelled)))
        if chosen not in labelled:
            raise NotApplicable
        return labelled[chosen]

    def _draw(self, labelled: dict) -> str:
        labels = list(labelled)
        if isinstance(labelled[labels[0]], str | int | float | tuple | None):
            return self._random.choice(labels)
        weights = [
            _RECENT_WEIGHT if any(f" {near} " in f" {text} " for near in self._recent) else 1
            for text in labels
        ]
        (chosen,) = self._random.choices(labels, weights)
        self._recent.append(chosen)
        return chosen

    def chance(self, name: str, probability: float = 0.5) -> bool:
        """Choose yes or no. A shrunk story falls back on no."""
        if self._random and self._random.random() < probability:
            self.choices[name] = "yes"
        return name in self.choices

    def say(self, sentence: str) -> None:
        """Describe the action, after its choices and before its first request."""
        self.sentence = sentence


@dataclass(frozen=True)
class Action:
    """Something that a person does. ``weight`` is relative to the feature's other actions."""

    name: str
    run: Callable[[County, Turn], None]
    weight: float


Check = Callable[[County], Iterable[Violation]]


@dataclass
class Feature:
    """A module of ``features/``, which names it ``feature``.

    A history plays a few features together with those that they ``need``. Features that are
    ``is_change`` happen to people and places, and join half of all histories. Those that are
    ``is_separate`` lock people out of their accounts, and so have histories of their own.
    """

    needs: Sequence[str] = ()
    is_change: bool = False
    is_separate: bool = False
    actions: list[Action] = field(default_factory=list)
    setups: list[Callable[[County], None]] = field(default_factory=list)
    observers: list[Callable[[County], None]] = field(default_factory=list)
    subscribers: list[Callable[[County], None]] = field(default_factory=list)
    checks: list[Check] = field(default_factory=list)

    def action(self, weight: float = 1):
        """Declare ``function(county, turn)`` as an action."""

        def declare(function):
            name = f"{function.__module__.rpartition('.')[2]}.{function.__name__}"
            self.actions.append(Action(name, function, weight))
            return function

        return declare

    def setup(self, function):
        """Declare ``function(county)``, which adds records that every history starts with."""
        self.setups.append(function)
        return function

    def observer(self, function):
        """Declare ``function(county)``, which takes notes after each step and sends no request."""
        self.observers.append(function)
        return function

    def subscriber(self, function):
        """Declare ``function(county)``, which reads what the product has sent.

        It runs after each step, and before a wait in which that could expire.
        """
        self.subscribers.append(function)
        return function

    def check(self, function: Check) -> Check:
        """Declare ``function(county)``, which yields violations once all events have settled.

        It may read as any person, but must change nothing that an action could notice.
        """
        self.checks.append(function)
        return function


@cache
def load_features() -> dict[str, Feature]:
    """Return all features by module name, each after those that it needs."""
    features: dict[str, Feature] = {}

    def load(name: str) -> None:
        feature = getattr(import_module(f"{__package__}.features.{name}"), "feature", None)
        if feature and name not in features:
            for needed in feature.needs:
                load(needed)
            features[name] = feature

    load("founding")
    load("copies")  # an endpoint gets no events from before it was added
    for path in sorted((Path(__file__).parent / "features").glob("[a-z]*.py")):
        load(path.stem)
    return features
