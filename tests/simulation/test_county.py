"""The simulated county finds no fault, repeats a seed exactly, and shrinks a fault that is planted.

A story in ``stories/`` is a shrunk history that once showed a fault. It also records each step's
outcome, so that it cannot pass by no longer applying.
"""

from contextlib import ExitStack

import pytest

from shared.contracts.catalogue import SERVICES
from tests.databases import borrowed_database
from tests.simulation.histories import Simulator
from tests.simulation.story_files import FOLDER, load_story
from tests.simulation.system import open_system
from tests.suites import quick_first


@pytest.fixture(scope="module")
def simulator(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        yield Simulator(stack.enter_context(open_system(mongo_uri, names)))


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.jsonl")), ids=lambda path: path.stem)
def test_a_fixed_fault_stays_fixed(simulator, path):
    steps = load_story(path)
    history = simulator.replay(steps)
    assert not history.violations, f"\n{history}"
    assert list(map(str, history.steps)) == list(map(str, steps))


@pytest.mark.parametrize("seed", quick_first(1, range(24)))
def test_a_seeded_history_violates_no_property(simulator, seed):
    history = simulator.explore(seed)
    assert not history.violations, f'make simulate ARGS="--seed {seed}" shrinks this:\n{history}'


@pytest.mark.system
def test_a_seed_and_its_steps_both_repeat_the_history(simulator):
    history = simulator.explore(100, steps=40)
    assert simulator.explore(100, steps=40) == history
    assert simulator.replay(history.steps, with_interim_checks=True) == history
