"""An import asks when something is at stake, and only then.

Each file that reads correctly gets one change of each kind. A change that may alter the result must
give the right result or a question. Any other must leave the result and the number of questions as
they were. Run with ``-s`` to see the figures.
"""

from collections import Counter
from functools import partial
from random import Random

import pytest

from tests.support.samples import quick_first
from tests.unit.reading_rule import changes, rotas, tables
from tests.unit.shared.rotas.layouts import LAYOUTS

SEED = 1
OTHER_READERS = [name for name in tables.READERS if name != "hours"]
HARMLESS = (changes.add_note, changes.add_title)
ROTA_AT_STAKE = (
    changes.void_sheet,
    changes.add_answers,
    changes.add_marks,
    partial(rotas.add_made_up_words, in_prose=False),
    rotas.add_counts,
    rotas.add_period,
    rotas.add_weekdays,
    rotas.add_void_remark,
)
ROTA_HARMLESS = (*HARMLESS, rotas.add_praise, partial(rotas.add_made_up_words, in_prose=True))


def check(name, samples, at_stake, harmless):
    tried = Counter()
    failed = Counter()
    failures = []
    for label, sample in samples.items():
        for makers, is_passed in (
            (at_stake, sample.is_right_or_asked),
            (harmless, sample.is_unmoved),
        ):
            for number, make in enumerate(makers):
                for change in make(sample, Random(f"{SEED} {label} {number}")):
                    tried[change.kind] += 1
                    if not is_passed(change):
                        failed[change.kind] += 1
                        failures.append(f"{label}: {change.kind}: {change.text}")
    figures = ", ".join(f"{kind} {failed[kind]} of {count}" for kind, count in tried.items())
    print(f"\n{name}: {failed.total()} of {tried.total()} fail ({figures})")  # noqa: T201
    assert not failures, "\n".join(failures)


@pytest.mark.parametrize("name", quick_first(1, ["hours", *OTHER_READERS]))
def test_a_table_is_asked_about_by_what_is_at_stake(name):
    samples = dict(enumerate(tables.list_samples(name)))
    assert all(sample.results for sample in samples.values())
    is_of_events = name in ("hours", "activities", "custom register")
    remarks = ("因雨取消", "重复登记") if is_of_events else ("已迁出", "重复登记")
    at_stake = (
        changes.void_sheet,
        changes.add_answers,
        changes.add_marks,
        changes.add_made_up_words,
        partial(changes.add_figures, headings=("参加人数", "到场人数", "发放份数")),
        changes.add_period,
        partial(changes.add_void_remark, remarks=remarks),
    )
    check(name, samples, at_stake, (*HARMLESS, changes.add_praise))


@pytest.mark.slow
def test_a_rota_is_asked_about_by_what_is_at_stake():
    samples = {name: rotas.build_sample(name) for name in LAYOUTS}
    check("rotas", samples, ROTA_AT_STAKE, ROTA_HARMLESS)
