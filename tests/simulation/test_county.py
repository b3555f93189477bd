"""The simulated county finds no fault, repeats a seed exactly, and shrinks a planted fault.

A story in ``stories/`` is a shrunk history that once showed a fault. It also records each step's
outcome, so that it cannot pass by no longer applying.
"""

import sys
from contextlib import ExitStack
from copy import deepcopy

import pytest

from deploy.data_folder.contents import describe_user_data
from services.activities.staffing.busy_days import store as busy_days
from shared.cases import CaseType
from shared.contracts.catalogue import SERVICES
from shared.replicas.replica import TypedReplica
from shared.storage import cache_version
from tests.simulation.bus import Bus
from tests.simulation.county import County
from tests.simulation.histories import STEPS, Simulator, Step
from tests.simulation.laws import coverage, parent_scenes, parents
from tests.simulation.story_files import FOLDER, load_story
from tests.simulation.system import EMPTY, open_system
from tests.support.databases import borrowed_database
from tests.support.samples import quick_first, sample

_SHORT = 30
_STORIES = sorted(FOLDER.glob("*.jsonl"))


@pytest.fixture(scope="module")
def system(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        yield stack.enter_context(open_system(mongo_uri, names))


@pytest.fixture(scope="module")
def simulator(system):
    system.reset(EMPTY)
    return Simulator(system)


def test_an_unused_installation_accepts_a_restore_after_all_its_jobs_have_run(system):
    """A new server runs for a while before its operator stops it to restore a backup."""
    system.reset(EMPTY)
    violations = []
    bus = Bus(system, violations.append)
    for days in (0, 400):
        system.clock.advance(days=days)
        bus.settle(all_jobs=True)
    assert violations == []
    assert bus.published
    for service in SERVICES:
        assert list(describe_user_data(service, system.db.of(service))) == []


@pytest.mark.parametrize("path", sample(_STORIES, "stories"), ids=lambda path: path.stem)
def test_a_fixed_fault_stays_fixed(simulator, path):
    steps = load_story(path)
    history = simulator.replay(steps)
    assert not history.violations, f"\n{history}"
    assert list(map(str, history.steps)) == list(map(str, steps))


@pytest.mark.parametrize("seed", quick_first(1, range(12)))
def test_a_seeded_history_violates_no_property(simulator, seed):
    history = simulator.explore(seed, steps=STEPS if seed else _SHORT)
    command = f'make simulate ARGS="--seed {seed} --steps {len(history.steps)}"'
    assert not history.violations, f"{command} shrinks this:\n{history}"


def test_every_inverse_preview_and_export_has_a_law_or_a_reason(simulator):
    operations = simulator.operations()
    assert coverage.list_undeclared(operations) == []
    assert (coverage.list_declared() | coverage.EXEMPT.keys()) - operations == set()
    assert coverage.list_declared() & coverage.EXEMPT.keys() == set()


@pytest.fixture(scope="module")
def new_year(simulator, system):
    """Record the scenes, and return them with the county's state in the following January."""
    county = simulator.new_county()
    scenes = {build: build(county) for build in parent_scenes.SCENES}
    county.wait_until(county.now.replace(year=2027, month=1, day=8))
    county.bus.settle()
    return scenes, system.save(), county.memory


@pytest.mark.slow
@pytest.mark.parametrize("build", parent_scenes.SCENES)
def test_children_follow_their_parent_and_the_past_stays(system, new_year, build):
    scenes, state, memory = new_year
    system.reset(state)
    county = County(system, deepcopy(memory), set())
    violations = [*parents.check(county, scenes[build])]
    violations += [violation for _, violation in county.violations.values()]
    assert not violations, "\n".join(map(str, violations))


@pytest.mark.slow
def test_every_kind_of_case_has_a_scene_or_a_reason(new_year):
    modules = [module for name, module in sys.modules.items() if name.startswith("services.")]
    values = (value for module in modules for value in vars(module).values())
    declared = {value.name for value in values if issubclass(type(value), CaseType)}
    played = {scene.case_type.name for scene in new_year[0].values() if scene.case_type}
    assert declared - played == parent_scenes.WITHOUT_SCENE.keys()


@pytest.mark.slow
def test_a_seed_and_its_steps_both_repeat_the_history(simulator):
    history = simulator.explore(100, steps=40)
    assert simulator.explore(100, steps=40) == history
    assert simulator.replay(history.steps, with_interim_checks=True) == history


@pytest.mark.slow
def test_a_planted_fault_is_found_and_shrunk_to_its_cause(simulator, monkeypatch):
    """The fault: services ignore a volunteer's suspension, so their replicas go stale."""
    keep = TypedReplica.keep

    def ignore_suspensions(replica, states, *arguments, **options):
        others = [state for state in states if state.get("status") != "suspended"]
        return keep(replica, others, *arguments, **options)

    monkeypatch.setattr(TypedReplica, "keep", ignore_suspensions)
    actions = ("passing_time.wait", "profiles.suspend", "passing_time.restart", "passing_time.wait")
    steps = [Step(number, action) for number, action in enumerate(actions, 1)]
    history = simulator.replay(steps)
    kind = next(kind for kind in history.violations if "differs in status" in kind)
    assert [step.action for step in simulator.shrink(history, kind).steps] == ["profiles.suspend"]


@pytest.mark.slow
def test_a_write_that_leaves_the_cache_outdated_is_found(simulator, monkeypatch):
    """The fault: writes do not replace their collection's token."""
    monkeypatch.setattr(cache_version, "record_change", lambda *_: None)
    # Whatever earlier tests left in the caches, the first renaming fills them for the second.
    history = simulator.replay([Step(1, "organisations.rename"), Step(2, "organisations.rename")])
    assert any(kind.endswith("caches outdated organisations") for kind in history.violations)


@pytest.mark.slow
@pytest.mark.parametrize(
    "repair",
    [
        Step(3, "passing_time.wait", {"wait": "a day"}),
        Step(3, "passing_time.restart", {"service": "activities"}),
    ],
    ids=["night", "restart"],
)
def test_a_missed_publication_is_found_although_a_comparison_follows(
    simulator, monkeypatch, repair
):
    """The fault: the job that publishes busy days does not follow bookings."""
    monkeypatch.delitem(busy_days.SOURCES, "people")
    steps = [Step(1, "activities.publish_activity"), Step(2, "sign_ups.sign_up_alone"), repair]
    history = simulator.replay(steps)
    assert any(kind.endswith("publish_busy_days misses a change") for kind in history.violations)
