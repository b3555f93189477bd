"""An office's bulk work, in a usual village and in one of ten times the size.

Each group of actions is a result, so ``ONLY=office-lists,office-plans`` times just those. A quick
run has only the usual size. The previous release does the same work on the same inputs, unless
``--alone`` is given.
"""

import traceback
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from tests.benchmarks import releases
from tests.benchmarks.installation import Installation, install
from tests.benchmarks.office import activity_work, import_work, record_work
from tests.benchmarks.office.inputs import Inputs
from tests.benchmarks.office.meter import Meter, Timing
from tests.benchmarks.office.village import Village
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import BASELINE, CURRENT
from tests.benchmarks.result import Result
from tests.support.moments import START

GROUPS: dict[str, Callable[[Village], None]] = {
    "office-lists": activity_work.paste_lists,
    "office-batches": activity_work.record_batches,
    "office-corrections": activity_work.correct_and_void,
    "office-plans": activity_work.change_plans,
    "office-ending": activity_work.hold_activity,
    "office-people": import_work.import_people,
    "office-hours": import_work.import_hours,
    "office-updates": import_work.update_people,
    "office-certificates": record_work.print_certificates,
    "office-pages": record_work.read_pages,
    "office-accounts": record_work.merge_and_erase,
    "office-archive": record_work.keep_records,
    "office-merger": record_work.merge_villages,
}
_SCALES = (1, 10)
_BEGINS = START.replace(month=11)  # so that a year's activities fit before it


@dataclass
class Round:
    """One release's timings and errors by group, and the findings of ``verify``."""

    timings: defaultdict[str, list[Timing]] = field(default_factory=lambda: defaultdict(list))
    errors: dict[str, str] = field(default_factory=dict)
    findings: list[str] = field(default_factory=list)


def measure(plan: BenchmarkPlan) -> Iterator[Result]:
    """Yield the groups that finished. Raises RuntimeError afterwards if one did not."""
    ours = _run_release(plan, CURRENT)
    baseline = Round()
    if not plan.is_alone:
        try:
            baseline = _run_release(plan, BASELINE)
        except Exception as error:  # the working tree's figures are still worth reporting
            plan.say(f"{BASELINE} failed: {type(error).__name__}: {error}")
    for group, timings in ours.timings.items():
        if group in ours.errors:
            continue
        earlier = baseline.timings[group]
        for line in compare(timings, earlier):
            plan.say(line)
        yield Result(
            group,
            "",
            "s of CPU",
            value=round(sum(timing["cpu"] for timing in timings), 2),
            exact=not ours.findings,
            note="; ".join(ours.findings),
            details={CURRENT: timings, BASELINE: earlier},
        )
    if ours.errors:
        raise RuntimeError("; ".join(f"{group}: {error}" for group, error in ours.errors.items()))


def compare(timings: list[Timing], earlier: list[Timing]) -> Iterator[str]:
    """Yield a line for each action that both releases did at the same size."""
    earlier_cpu = {(timing["title"], timing["size"]): timing["cpu"] for timing in earlier}
    for timing in timings:
        if cpu := earlier_cpu.get((timing["title"], timing["size"])):
            yield (
                f"{timing['title']}, {timing['size']:,}: {timing['cpu']} s of CPU"
                f" against {cpu} in {BASELINE}: {timing['cpu'] / cpu:.2f} ×"
            )


def _run_release(plan: BenchmarkPlan, name: str) -> Round:
    with install(releases.prepare(name), plan.parts.log, _BEGINS) as system:
        result = run_groups(plan, system, _SCALES if plan.share == 1 else _SCALES[:1])
        result.findings = system.verify()
    plan.say(f"{name}: {'; '.join(result.findings) or 'verified'}")
    return result


def run_groups(plan: BenchmarkPlan, system: Installation, scales: tuple[int, ...]) -> Round:
    """Run the wanted groups in a new village of each scale. A failure ends only its own group."""
    result = Round()
    groups = [group for group in GROUPS if group in plan.wanted]
    plan.screen.expect(len(groups) * len(scales))
    meter = Meter(system, lambda line: plan.say(f"{system.release.name}: {line}"))
    inputs = Inputs()
    for scale in scales:
        village = Village(system, meter, inputs, scale)
        for group in groups:
            meter.timings = result.timings[group]
            try:
                GROUPS[group](village)
            except Exception as error:  # an earlier release lacks the newest actions
                result.errors[group] = f"{type(error).__name__}: {error}"
                plan.say(f"{system.release.name}: {group} failed: {result.errors[group]}")
                with plan.parts.log.open("a") as log:
                    traceback.print_exc(file=log)
            plan.screen.step()
    return result
