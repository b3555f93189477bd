"""S6: the CPU time of one certificate as PDF."""

import time
from datetime import UTC, datetime

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.hours.benefits.certificates.views.pdf_layout import build_pdf
from shared.replicas.site import Letterhead
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.result import Result, middle
from tests.unit.hours.certificates.samples import certificate, signed

_CERTIFICATES = 20


def measure(_: BenchmarkPlan) -> list[Result]:
    """Render a one-page certificate repeatedly; the first time also loads the font."""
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
    note = f"the first in a process takes {taken[0]:.1f} s to load the font"
    return [Result("S6", "≤ 0.2", "s of CPU", value, value, exact=True, note=note)]
