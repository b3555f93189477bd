"""No option of a broker's URI weakens a connection. Nothing is connected to."""

import pytest

from shared.messaging.connection import connection_to


@pytest.mark.parametrize("scheme", ["amqp", "amqps"])
def test_heartbeat_and_timeouts_are_ignored(scheme):
    uri = f"{scheme}://127.0.0.1:1//?heartbeat=0&connect_timeout=900"
    [node] = connection_to(uri, heartbeat=30).transport_options["nodes"]
    assert (node.heartbeat, node.connect_timeout) == (30, 5)


def test_a_scheme_in_capitals_still_checks_the_certificate():
    [node] = connection_to("AMQPS://127.0.0.1:1//").transport_options["nodes"]
    assert node.ssl == {"server_hostname": "127.0.0.1"}


def test_the_login_method_applies():
    uri = "amqp://127.0.0.1:1//?login_method=PLAIN"
    [node] = connection_to(uri).transport_options["nodes"]
    assert node.login_method == "PLAIN"
