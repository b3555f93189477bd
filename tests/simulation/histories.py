"""Play histories: draw one from a seed, replay its steps, and shrink it to a short story."""

import time
from collections import Counter, defaultdict, deque
from collections.abc import Collection, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, field, replace
from random import Random
from typing import Literal

from tests.simulation.county import County, Memory, Refused, operation_name
from tests.simulation.feature import Action, NotApplicable, Turn, load_features
from tests.simulation.laws.probing import CHOICE, MANNERS, probing
from tests.simulation.system import System
from tests.simulation.violations import Violation

Delivery = Literal["prompt", "late", "untidy"]

STEPS = 120
_CHECK_EVERY = 30
_FEATURES_AT_ONCE = 2
_SEPARATE_EVERY = 4
_RECENT_CHOICES = 6
_PROBED_SHARE = 0.15
_PROBED_SHARE_OF_NAMED_FEATURES = 0.6
_DELIVERY_TEXTS = {
    "prompt": "",
    "late": " Its events are late.",
    "untidy": " Events arrive out of order, some twice.",
}


@dataclass(frozen=True)
class Step:
    """An action with its choices. ``sentence`` and ``outcome`` describe its latest run."""

    number: int
    action: str
    choices: dict[str, str] = field(default_factory=dict)
    delivery: Delivery = "prompt"
    sentence: str = ""
    outcome: str = "done"

    def __str__(self) -> str:
        outcome = "" if self.outcome == "done" else f" ({self.outcome})"
        laws = f" The laws are checked {self.choices[CHOICE]}." if CHOICE in self.choices else ""
        return f"{self.number:4}. {self.sentence}{outcome}.{_DELIVERY_TEXTS[self.delivery]}{laws}"


@dataclass(frozen=True)
class History:
    """The steps taken, and each kind of violation with the number of the step that showed it."""

    steps: list[Step]
    violations: dict[str, tuple[int, Violation]]

    def __str__(self) -> str:
        faults = (f"  ✗ {violation}" for _, violation in self.violations.values())
        return "\n".join([*map(str, self.steps), *faults])


class Simulator:
    """Plays histories from one starting county.

    ``outcomes`` counts each action's results, and ``refusals`` has an example of each refusal.
    """

    def __init__(self, system: System) -> None:
        self._system, self._features = system, load_features()
        self.actions = {
            action.name: action for feature in self._features.values() for action in feature.actions
        }
        self.completed: set[str] = set()
        self.outcomes: defaultdict[str, Counter[str]] = defaultdict(Counter)
        self.refusals: dict[tuple[str, str], str] = {}
        self._subscribers = [each for row in self._features.values() for each in row.subscribers]
        county = County(system, Memory(), self.completed, self._subscribers)
        for feature in self._features.values():
            for setup in feature.setups:
                setup(county)
                county.bus.settle()
                self._observe(county)
        self._check(county)
        assert not county.violations, f"the starting county is faulty: {county.violations}"
        self._start = (system.save(), county.memory)

    def write_operations(self) -> set[str]:
        """Return all operations of the API that are not GET."""
        return {name for name in self.operations() if not name.startswith("GET ")}

    def operations(self) -> set[str]:
        """Return all operations of the API."""
        return {
            operation_name(method, rule.rule)
            for client in self._system.clients.values()
            for rule in client.application.url_map.iter_rules()
            for method in rule.methods - {"HEAD", "OPTIONS"}
            if rule.rule.startswith("/api/v1/")
        }

    def explore(self, seed: int, steps: int = STEPS, only: Collection[str] = ()) -> History:
        """Play the seed's history. ``only`` names its features, instead of the seed."""
        random, taken = Random(seed), []
        probes = Random(f"laws {seed}")
        probed_share = _PROBED_SHARE_OF_NAMED_FEATURES if only else _PROBED_SHARE
        if not only and (seed + 1) % _SEPARATE_EVERY == 0:
            only = [name for name, row in self._features.items() if row.is_separate and row.actions]
        actions, weights = self._choose_actions(random, only)
        disorder, recent = random.choice((0, 0.1, 0.3)), deque(maxlen=_RECENT_CHOICES)
        county = self.new_county()
        for _ in range(steps * 20):
            (action,) = random.choices(actions, weights)
            is_prompt = random.random() >= disorder
            delivery = "prompt" if is_prompt else random.choice(("late", "untidy"))
            step = Step(len(taken) + 1, action.name, {}, delivery)
            if probes.random() < probed_share:
                step.choices[CHOICE] = probes.choice(MANNERS)
            if done := self._take(county, step, Turn(step.choices, random, recent)):
                taken.append(done)
                if len(taken) == steps:
                    break
                if done.number % _CHECK_EVERY == 0:
                    self._check(county)
        self._check(county)
        return History(taken, county.violations)

    def tour(self, seed: int) -> County:
        """Try every action once, to leave a county with records of every kind."""
        random = Random(seed)
        features = sorted(self._features.values(), key=lambda feature: feature.is_change)
        actions = [action for row in features if not row.is_separate for action in row.actions]
        county = self.new_county()
        for number, action in enumerate(actions, 1):
            self._take(county, Step(number, action.name), Turn({}, random, deque(maxlen=1)))
        return county

    def replay(self, steps: Sequence[Step], *, with_interim_checks: bool = False) -> History:
        """Take these steps, leaving out those that no longer apply, and check the result."""
        taken = []
        county = self.new_county()
        for step in steps:
            if done := self._take(county, step, Turn(step.choices)):
                taken.append(done)
            if with_interim_checks and step.number % _CHECK_EVERY == 0:
                self._check(county)
        self._check(county)
        return History(taken, county.violations)

    def shrink(self, history: History, kind: str, seconds: float = 60) -> History:
        """Return a shorter and simpler history with the same kind of violation."""
        deadline, shown_at = time.monotonic() + seconds, history.violations[kind][0]
        best = History(history.steps[:shown_at], {kind: history.violations[kind]})
        # A check settles all events, which the fault may depend on.
        interim = kind not in self.replay(best.steps).violations

        def keep_if_failing(steps: list[Step]) -> bool:
            nonlocal best
            if steps == best.steps or time.monotonic() > deadline:
                return False
            result = self.replay(steps, with_interim_checks=interim)
            if kind in result.violations:
                best = History(result.steps, {kind: result.violations[kind]})
            return kind in result.violations

        keep_if_failing([step for step in best.steps if step.outcome == "done"])
        keep_if_failing([replace(step, delivery="prompt") for step in best.steps])
        names = Counter(step.action.partition(".")[0] for step in best.steps)
        for name, _ in names.most_common():
            keep_if_failing([step for step in best.steps if not step.action.startswith(f"{name}.")])
        for size in _halves(len(best.steps)):
            for end in range(len(best.steps), 0, -size):
                keep_if_failing(best.steps[: max(0, end - size)] + best.steps[end:])
        for number in [step.number for step in best.steps]:
            for simpler in ({"choices": {}}, {"delivery": "prompt"}):
                keep_if_failing(
                    [replace(s, **simpler) if s.number == number else s for s in best.steps]
                )
        return best

    def new_county(self) -> County:
        state, memory = self._start
        self._system.reset(state)
        self._system.writes.versions.clear()
        county = County(self._system, deepcopy(memory), self.completed, self._subscribers)
        county.bus.check_publications()
        return county

    def _choose_actions(
        self, random: Random, only: Collection[str]
    ) -> tuple[list[Action], list[float]]:
        """Choose a few features, so that a history gets deep into them (swarm testing)."""
        playable = {name: row for name, row in self._features.items() if row.actions}
        work = [name for name, row in playable.items() if not (row.is_change or row.is_separate)]
        names = list(only) or [
            *random.sample(work, min(len(work), random.randint(1, _FEATURES_AT_ONCE))),
            *(name for name, row in playable.items() if row.is_change and random.random() < 0.5),
        ]
        shares = {name: 1 if playable[name].is_change else 6 for name in names}
        for name in names:  # grows while it is read
            for needed in set(self._features[name].needs) - shares.keys():
                names.append(needed)
                shares[needed] = 2
        actions, weights = [], []
        for name, feature in playable.items():
            total = sum(action.weight for action in feature.actions)
            for action in feature.actions if name in shares else ():
                actions.append(action)
                weights.append(shares[name] * action.weight / total * random.choice((0.3, 1, 1, 2)))
        return actions, weights

    def _take(self, county: County, step: Step, turn: Turn) -> Step | None:
        """Run the action and deliver its events. Return None if it does not apply."""
        county.step_number, outcome = step.number, "done"
        try:
            with probing(county, step.choices.get(CHOICE)):
                self.actions[step.action].run(county, turn)
        except NotApplicable:
            return None
        except Refused as refusal:
            outcome = f"refused: {refusal.reply.problem}"
            self.refusals[step.action, outcome] = str(refusal)
        self.outcomes[step.action][outcome] += 1
        if step.delivery == "prompt":
            county.bus.settle()
        elif step.delivery == "untidy":
            county.bus.deliver_untidily(Random(step.number))
        self._observe(county)
        return replace(step, sentence=turn.sentence, outcome=outcome)

    def _observe(self, county: County) -> None:
        for feature in self._features.values():
            for observer in feature.observers:
                observer(county)
        county.update_subscribers()

    def _check(self, county: County) -> None:
        county.bus.settle(all_jobs=True)
        county.bus.check_followers()
        county.bus.settle()
        self._observe(county)
        for feature in self._features.values():
            for check in feature.checks:
                for violation in check(county):
                    county.report(violation)


def _halves(length: int) -> Iterator[int]:
    """Yield the sizes of the chunks to remove: half, a quarter … and single steps twice."""
    while (length := length // 2) > 1:
        yield length
    yield from (1, 1)
