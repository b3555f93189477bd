"""The reason for deciding alone is logged whole, or refused."""

import pytest

from shared.refusal import Forbidden
from shared.security.auth import Identity
from shared.sole_decisions.waivers import AloneReasonInvalid, Waiver, read_reason


@pytest.mark.parametrize("needs_reason", [True, False])
def test_a_reason_is_never_cut(needs_reason: bool) -> None:
    def read(reason: str) -> str:
        by = Identity("v1", "V000001", (), alone_reason=reason)
        return read_reason(Waiver(Forbidden(), by, "o1", None, needs_reason))  # type: ignore[arg-type]

    assert read("好" * 500) == "好" * 500
    with pytest.raises(AloneReasonInvalid):
        read("好" * 501)
