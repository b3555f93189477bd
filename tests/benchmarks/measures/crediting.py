"""P1–P4: hours credited a second, against those who do the same job."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from tests.benchmarks.entrants import (
    BATCHING,
    BEST_SETTINGS,
    ONE_AT_A_TIME,
    OURS,
    Missing,
    in_words,
    title_of,
)
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.race import Lap, as_rows, best_choice, run_lap
from tests.benchmarks.result import Result, middle

LIMIT = "bare_limit"
RIVALS: dict[str, tuple[str, tuple[str, ...]]] = {
    "P1": ("≥ 1 ×", ("nameko_stock",)),
    "P2": ("≥ 1 ×", tuple(name for name in ONE_AT_A_TIME if name != "nameko_stock")),
    "P3": ("≥ 1.5 ×", BATCHING),
    "P4": ("≥ 0.9 ×", (LIMIT,)),
}
_TRIAL = 2_000
_TENTH = 10
_BATCHED_SHARE = 0.6


@dataclass
class Field:
    """Who runs: each one's best setting, what all its settings did, its laps, or why it is out."""

    choices: dict[str, dict[str, Any]] = field(default_factory=dict)
    tried: dict[str, list[dict[str, Any]]] = field(default_factory=dict)
    laps: dict[str, list[Lap]] = field(default_factory=dict)
    out: dict[str, str] = field(default_factory=dict)

    def leave_out(self, name: str, why: str) -> None:
        """Without it the others go on. Raises Missing when it is Kindhours itself."""
        if name == OURS:
            raise Missing(f"{name}: {why}")
        self.choices.pop(name, None)
        self.laps.pop(name, None)
        self.out[name] = why


def measure(plan: BenchmarkPlan) -> list[Result]:
    """All contenders of what is wanted in turn, round by round, each at its best setting."""
    goals = [goal for goal in RIVALS if goal in plan.wanted]
    names = [OURS, *dict.fromkeys(name for goal in goals for name in RIVALS[goal][1])]
    return compete(plan, names, {goal: RIVALS[goal] for goal in goals})


def compete(
    plan: BenchmarkPlan,
    names: Sequence[str],
    rivals: dict[str, tuple[str, tuple[str, ...]]],
) -> list[Result]:
    """``rivals``: {result: (its goal, those ours is held against)}. Raises Missing without ours."""
    runners = _field(plan, names)
    for number in range(plan.rounds):
        plan.feel_pace()
        for name in list(runners.choices):
            try:
                count = _count(plan, name)
                lap = run_lap(plan.parts, name, runners.choices[name], count)
            except Missing as fault:
                runners.leave_out(name, f"gave up in round {number + 1}: {fault}")
                plan.say(f"left out: {name}: {fault}")
                continue
            finally:
                plan.screen.step()
            found = "; ".join(lap.faults) or "exact"
            plan.say(f"round {number + 1}: {name} {lap.rate:,.0f}/s, {found}")
            runners.laps.setdefault(name, []).append(lap)
    return [_against(result, goal, who, runners) for result, (goal, who) in rivals.items()]


def _count(plan: BenchmarkPlan, name: str) -> int:
    """Return a round's events. Slow consumers reach a steady rate early, so they get fewer."""
    if name in (*ONE_AT_A_TIME, "celery_batches_peer"):
        return max(500, plan.events // _TENTH)
    return max(500, int(plan.events * _BATCHED_SHARE))


def _field(plan: BenchmarkPlan, names: Sequence[str]) -> Field:
    """Everybody's best setting, found on small laps."""
    runners = Field()
    plan.screen.expect(len(names) * (1 + plan.rounds))
    for name in names:
        try:
            whole = _count(plan, name)
            least = _TRIAL // 4 if name in ONE_AT_A_TIME else _TRIAL
            count = min(max(whole // 5, least), whole)
            if name in BEST_SETTINGS and not plan.search:
                choice, tried = BEST_SETTINGS[name], []
            else:
                choice, tried = best_choice(plan.parts, name, (count, whole), plan.say)
            runners.choices[name], runners.tried[name] = choice, tried
            plan.say(f"{name} runs with {in_words(choice)}")
        except Missing as fault:
            runners.leave_out(name, str(fault))
            plan.say(f"left out: {name}: {fault}")
        finally:
            plan.screen.step()
    return runners


def _against(name: str, goal: str, rivals: Sequence[str], runners: Field) -> Result:
    """Ours against the best of ``rivals``: the median of the ratios round by round.

    A round counts only if both ledgers were exact.
    """
    result = Result(name, goal, "times")
    out = [
        f"{title_of(rival)} was left out: {runners.out[rival]}"
        for rival in rivals
        if rival in runners.out
    ]
    present = {rival: runners.laps[rival] for rival in rivals if rival in runners.laps}
    shown = [OURS, *rivals]
    result.details = {
        "laps": {one: as_rows(runners.laps[one]) for one in shown if one in runners.laps},
        "tried": {one: runners.tried[one] for one in shown if one in runners.tried},
        "left out": {one: runners.out[one] for one in shown if one in runners.out},
    }
    if not present:
        result.note = "; ".join(["no rival could be started", *out])
        return result
    best = max(present, key=lambda rival: middle([lap.rate for lap in present[rival]]))
    pairs = list(zip(runners.laps[OURS], present[best], strict=True))
    result.rounds = [dict(zip(("ours", "other"), as_rows(pair), strict=True)) for pair in pairs]
    everybody = [lap for laps in (runners.laps[OURS], *present.values()) for lap in laps]
    result.exact = not any(lap.faults for lap in everybody)
    good = [(one, other) for one, other in pairs if not one.faults and not other.faults]
    if good:
        result.value = round(middle([one.rate / other.rate for one, other in good]), 3)
        result.ours = middle([one.rate for one, _ in good])
        result.other = middle([other.rate for _, other in good])
    result.note = "; ".join(
        [f"against {title_of(best)} with {in_words(present[best][0].choice)}", *out]
    )
    return result
