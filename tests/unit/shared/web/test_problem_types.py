"""The problem type with which the API reports a domain error."""

import pytest
from flask import Flask

from shared.refusal import Conflict, Refusal
from shared.web.problems import on_refusal


class SoldOut(Conflict):
    pass


class WalletFrozen(Conflict):
    problem_type = "purse-frozen"


class TeamWalletFrozen(WalletFrozen):
    pass


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        pytest.param(SoldOut, "/problems/sold-out", id="derived from the class name"),
        pytest.param(WalletFrozen, "/problems/purse-frozen", id="pinned"),
        pytest.param(TeamWalletFrozen, "/problems/team-wallet-frozen", id="pin is not inherited"),
    ],
)
def test_a_caller_receives_the_errors_problem_type(error: type[Refusal], expected: str) -> None:
    with Flask(__name__).test_request_context():
        assert on_refusal(error()).get_json()["type"] == expected
