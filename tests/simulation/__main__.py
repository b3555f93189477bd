"""``make simulate``: explore fresh seeds, or replay seeds and stories."""

import os
import re
import secrets
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import count
from pathlib import Path

import click

from shared.contracts.catalogue import SERVICES
from tests.simulation.histories import STEPS, History, Simulator
from tests.simulation.story_files import load_story, save_story
from tests.simulation.system import open_system
from tests.simulation.violations import crash
from tests.support.databases import temporary_test_mongo

_FOUND = Path("var/simulation")


@click.command()
@click.argument("stories", nargs=-1, type=click.Path(exists=True, path_type=Path))
@click.option("--minutes", default=0.0, help="Play further seeds for this long.")
@click.option("--seed", type=int, help="The first seed; by default a fresh one.")
@click.option("--steps", default=STEPS, help="The length of a history.")
@click.option("--only", default="", help="Play only these features, separated by commas.")
@click.option("--shrink-seconds", default=60.0, help="The limit for shrinking each fault.")
@click.option("--show", is_flag=True, help="Print every history.")
@click.option("--details", is_flag=True, help="Count the outcomes of each action.")
@click.option("--update", is_flag=True, help="Rewrite STORIES with their present outcomes.")
def main(stories, minutes, seed, steps, only, shrink_seconds, show, details, update):
    """Play random histories and shrink those that fail, or replay STORIES."""
    with _open_simulator() as simulator:
        if stories:
            failures = [path for path in stories if _replay(simulator, path, update)]
            raise SystemExit(bool(failures))
        faults, actions, playing = set(), 0, 0.0
        deadline = time.monotonic() + minutes * 60
        first = secrets.randbelow(10**9) if seed is None else seed
        for current in count(first):
            started = time.monotonic()
            try:
                history = simulator.explore(current, steps, only.split(",") if only else ())
            except Exception as error:  # a fault of the simulator must not end a long run
                history = History([], {repr(error): (0, crash("the simulator", error))})
            playing += time.monotonic() - started
            if show:
                click.echo(f"Seed {current}\n{history}")
            for kind in [kind for kind in history.violations if kind not in faults]:
                faults.add(kind)
                click.echo(
                    f"Seed {current}, after {actions + history.violations[kind][0]} actions:"
                )
                _report_fault(simulator, history, kind, shrink_seconds)
            actions += len(history.steps)
            if time.monotonic() >= deadline:
                break
        _report_coverage(simulator, details)
        click.echo(
            f"Seeds {first} to {current}: {actions} actions, {actions / playing:.0f} a second, "
            f"{len(faults)} kinds of fault."
        )
        raise SystemExit(bool(faults))


@contextmanager
def _open_simulator() -> Iterator[Simulator]:
    """Start on a temporary MongoDB, or on the given one in databases named after this folder."""
    with ExitStack() as stack:
        uri = os.environ.get("KINDHOURS_TEST_MONGO_URI")
        uri = uri or stack.enter_context(temporary_test_mongo())
        folder = re.sub(r"\W", "_", Path.cwd().name)
        names = {service: f"simulation_{folder}_{service}" for service in SERVICES}
        yield Simulator(stack.enter_context(open_system(uri, names)))


def _replay(simulator: Simulator, path: Path, update: bool) -> bool:
    history = simulator.replay(load_story(path))
    click.echo(f"{path}\n{history}")
    if update:
        save_story(path, history)
    return bool(history.violations)


def _report_fault(simulator: Simulator, history: History, kind: str, seconds: float) -> None:
    path = _FOUND / f"{re.sub(r'[^a-z0-9]+', '_', kind.lower())[:90].strip('_')}.jsonl"
    if seconds and history.steps:
        story = simulator.shrink(history, kind, seconds)
        click.echo(story)
    else:
        story = History(history.steps[: history.violations[kind][0]], {})
        click.echo(f"  ✗ {history.violations[kind][1]}")
    save_story(path, story)
    click.echo(f"  saved as {path}")


def _report_coverage(simulator: Simulator, details: bool) -> None:
    operations = simulator.write_operations()
    missing = sorted(operations - simulator.completed)
    if details:
        for action, outcomes in sorted(simulator.outcomes.items()):
            click.echo(f"{action}: {dict(outcomes.most_common())}")
            for outcome in outcomes if not outcomes["done"] else ():
                click.echo(f"    {simulator.refusals[action, outcome][:400]}")
    idle = [name for name in simulator.actions if not simulator.outcomes[name]["done"]]
    report = _FOUND / "never_completed.txt"
    report.parent.mkdir(parents=True, exist_ok=True)
    report.write_text("\n".join(["# Write operations", *missing, "# Actions", *idle, ""]))
    done = len(operations) - len(missing)
    click.echo(
        f"Completed {done} of {len(operations)} write operations ({done / len(operations):.0%}); "
        f"the others are listed in {report}."
    )


if __name__ == "__main__":
    main()
