"""Kindhours with its relay held back: what is written, and nothing of it told to anybody yet.

No rival: it shows what the telling costs, which the peers do not do.
"""

from shared.worker import WorkerConfig, run  # isort: skip  (first: it prepares for eventlet)

from dataclasses import replace

from services.hours.store.format import FORMAT
from services.hours.worker import build
from shared.settings import Settings
from tests.benchmarks.contenders.ours import CHOICES as CHOICES
from tests.benchmarks.contenders.ours import get_ready, pour
from tests.benchmarks.contenders.program import main


def _build(settings: Settings) -> WorkerConfig:
    return replace(build(settings), outboxes=())


def consume() -> None:
    get_ready()
    run("hours", _build, FORMAT)


if __name__ == "__main__":
    main(consume, pour)
