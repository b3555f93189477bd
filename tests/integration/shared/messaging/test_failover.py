"""Broker clients move on from a node that is down or frozen.

Proxies in front of one broker stand for the nodes. tests/faults/cluster.py uses real clusters.
"""

import select
import socket
import socketserver
import threading
from contextlib import suppress
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest

from deploy.county.waiting import wait_for
from deploy.declare import declare, missing_queues
from shared.messaging import connection, dead_letters
from shared.messaging.connection import connection_to, node_uris
from shared.messaging.consumer import BatchConsumer
from shared.messaging.publisher import Publisher

pytestmark = pytest.mark.slow

HANDLER = "hours.keep_volunteer"


class Node(socketserver.ThreadingTCPServer):
    """A TCP proxy that, while frozen, accepts connections but forwards nothing."""

    daemon_threads = True

    def __init__(self, broker_port):
        super().__init__(("127.0.0.1", 0), None)
        self.broker_port, self.frozen, self.connections = broker_port, False, 0
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def finish_request(self, client, _):
        self.connections += 1
        with socket.create_connection(("127.0.0.1", self.broker_port)) as broker, suppress(OSError):
            while True:
                source = select.select([client] if self.frozen else [client, broker], [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                if not self.frozen:
                    (broker if source is client else client).sendall(data)

    def stop(self):
        self.shutdown()
        self.server_close()


@pytest.fixture
def nodes(amqp_uri: str, monkeypatch):
    declare(amqp_uri)
    monkeypatch.setattr(connection, "_failed_at", {})
    proxies = [Node(urlsplit(amqp_uri).port) for _ in range(3)]
    yield proxies
    for proxy in proxies:
        proxy.stop()


@pytest.fixture
def cluster_uri(amqp_uri, nodes):
    hosts = ",".join(f"127.0.0.1:{node.server_address[1]}" for node in nodes)
    return amqp_uri.replace(f"127.0.0.1:{urlsplit(amqp_uri).port}", hosts)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("amqp://u:p,q@a:1//", ["amqp://u:p,q@a:1//"]),
        ("amqps://u:p@a, [::1]:2/v?x=/,", ["amqps://u:p@a/v?x=/,", "amqps://u:p@[::1]:2/v?x=/,"]),
        ("amqp://u:p@a//;amqp://v:q@b//", ["amqp://u:p@a//", "amqp://v:q@b//"]),
    ],
)
def test_a_uri_lists_its_nodes(text, expected):
    assert node_uris(text) == expected


def test_only_a_cluster_has_short_heartbeats(amqp_uri, cluster_uri):
    for uri, expected in ((amqp_uri, 30), (cluster_uri, 4)):
        with connection_to(uri, heartbeat=30).clone() as broker:
            assert broker.connect().heartbeat == expected


def test_commands_reach_the_last_running_node(nodes, cluster_uri):
    nodes[0].stop()
    nodes[1].stop()
    assert missing_queues(cluster_uri, patience=0) == []
    assert HANDLER in dead_letters.count(connection_to(cluster_uri))


def test_a_publisher_leaves_a_frozen_node_and_avoids_it(nodes, cluster_uri, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(connection, "_CLUSTER_REPLY_SECONDS", 1.5)
        broker = connection_to(cluster_uri)
    with broker:
        publisher = Publisher(broker)
        nodes[0].frozen = True
        with pytest.raises(TimeoutError):
            publisher.publish([("hours.dead", HANDLER, b"[]", {})])
    assert HANDLER in dead_letters.count(connection_to(cluster_uri))
    assert [node.connections for node in nodes] == [1, 1, 0]


def test_a_consumer_keeps_its_batch_until_the_broker_stores_dead_letters(amqp_uri, monkeypatch):
    declare(amqp_uri)
    publish, attempts = Publisher.publish, []

    def publish_after_an_alarm(publisher, messages):
        attempts.append(consumer.idle)
        if len(attempts) <= 3:
            raise TimeoutError
        publish(publisher, messages)

    monkeypatch.setattr(Publisher, "publish", publish_after_an_alarm)
    before = dead_letters.count(connection_to(amqp_uri))
    consumer = BatchConsumer(connection_to(amqp_uri), HANDLER, dict, list, max_events=1)
    consumer._on_message(SimpleNamespace(body=b"{no json"))
    consumer.acknowledge([])
    assert attempts == [False] * 4
    assert consumer.idle
    assert dead_letters.count(connection_to(amqp_uri)) == before


def test_a_consumer_leaves_a_frozen_node(nodes, cluster_uri, amqp_uri):
    received = []
    consumer = BatchConsumer(
        connection_to(cluster_uri, heartbeat=1), HANDLER, dict, received.extend, max_events=1
    )
    thread = threading.Thread(target=consumer.run, daemon=True)
    with connection_to(amqp_uri) as broker:
        broker.default_channel.queue_purge(HANDLER)
        thread.start()
        try:
            wait_for(lambda: consumer.connected, "the consumer")
            nodes[0].frozen = True
            dead_letters.send(broker.clone(), HANDLER, [{"id": "sent meanwhile"}])
            wait_for(lambda: received, "the event")
            assert received == [{"id": "sent meanwhile"}]
        finally:
            consumer.should_stop = True
            thread.join(30)
            broker.default_channel.queue_delete(HANDLER)
            declare(amqp_uri)
