"""S1, S2, S6: what the whole system takes while nobody uses it, and what a certificate costs."""

import sys
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

import psutil
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.hours.views.certificates.pdf_layout import build_pdf
from shared.site import Letterhead
from tests.benchmarks.parts import family
from tests.benchmarks.plan import Plan
from tests.benchmarks.result import Result, middle
from tests.unit.hours.certificates.samples import certificate, signed

_MIB = 1024 * 1024
_CERTIFICATES = 20


def measure(plan: Plan) -> list[Result]:
    """Only those that are wanted: the system needs minutes to come to rest."""
    found = [_certificate()] if "S6" in plan.wanted else []
    return found + (_at_rest(plan) if {"S1", "S2"} & plan.wanted else [])


def _at_rest(plan: Plan) -> list[Result]:
    """CPU over a minute that begins two minutes after the start, and memory at its end."""
    minute = 60 * max(plan.share, 0.25)
    child = plan.parts.run([sys.executable, "-m", "tests.benchmarks.whole"], spoken=True)
    try:
        if plan.parts.line_of(child) != "ready":
            raise RuntimeError(f"it did not start; its last words are in {plan.parts.log}")
        plan.say("the whole system runs, and is left alone")
        time.sleep(2 * minute)
        before, started = _seconds(child.pid), time.monotonic()
        time.sleep(minute)
        after, lasted = _seconds(child.pid), time.monotonic() - started
        shares = {name: round(100 * (after[name] - before[name]) / lasted, 2) for name in before}
        memory = {name: round(size / _MIB, 1) for name, size in _memory(child.pid).items()}
    finally:
        plan.parts.end(child)
    cpu, size = round(sum(shares.values()), 2), round(sum(memory.values()))
    return [
        Result(
            "S1",
            "≤ 3",
            "% of a core",
            cpu,
            cpu,
            exact=True,
            details=shares,
            note="all processes, including MongoDB, RabbitMQ and nginx",
        ),
        Result(
            "S2",
            "≤ 600",
            "MiB",
            size,
            size,
            exact=True,
            details=memory,
            note="all processes; shared pages count once",
        ),
    ]


def _by_program(pid: int, what: Callable[[psutil.Process], float]) -> dict[str, float]:
    found: defaultdict[str, float] = defaultdict(float)
    for one in family(pid):
        with suppress(psutil.NoSuchProcess):
            words = one.cmdline()
            ours = [word.partition(":")[0] for word in words if word.startswith("services.")]
            # What a template is called is its whole path, cut off.
            named = Path(one.exe()).name if "/" in one.name() else one.name()
            found[(ours or [named])[0]] += what(one)
    return found


def _seconds(pid: int) -> dict[str, float]:
    """CPU so far, by program."""
    return _by_program(pid, lambda one: sum(one.cpu_times()[:2]))


def _memory(pid: int) -> dict[str, float]:
    return _by_program(pid, lambda one: float(one.memory_full_info().pss))


def _certificate() -> Result:
    """One service, on one page; the first in a process takes also reads the font."""
    key = Ed25519PrivateKey.generate()
    more = {
        "code": "ABCDEFGHJKLM",
        "at": datetime(2026, 11, 21, tzinfo=UTC),
        "key_id": "k" * 16,
        "left_out": 0,
        "revoked": None,
        "issuer": {
            "name": "城东街道妇女联合会",
            "responsible": "陈月华",
            "handler": "李敏",
            "contact": "0575-8000000",
        },
    }
    paper = certificate(**more, text=signed(key))
    taken = []
    for _ in range(_CERTIFICATES):
        started = time.process_time()
        build_pdf(
            paper,
            whose=Letterhead("", None),
            url="https://hours.example",
            zone=UTC,
            key_id="k" * 16,
            key=key,
        )
        taken.append(time.process_time() - started)
    value = round(middle(taken[1:]), 3)
    return Result(
        "S6",
        "≤ 0.2",
        "s of CPU",
        value,
        value,
        exact=True,
        note=f"the first in a process takes {taken[0]:.1f} s to load the font",
    )
