"""Every route refuses a caller whose role is missing or revoked."""

from flask.testing import FlaskClient

from tests.integration.shared.route_guards import wrongly_admitted
from tests.support.settable_clock import SettableClock


def test_no_route_admits_a_caller_whose_role_is_missing_or_revoked(
    client: FlaskClient, token_keys: tuple[str, str], clock: SettableClock
) -> None:
    """``wrongly_admitted`` lists the offending routes, then a last line "<count> routes"."""
    [summary] = wrongly_admitted(client.application, token_keys[0], clock)
    assert int(summary.split()[0]) > 2
