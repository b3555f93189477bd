"""Broker clients move on from a node that is down, frozen or stalled.

Proxies in front of one broker stand for the nodes. tests/faults/cluster.py uses real clusters.
"""

import select
import socket
import socketserver
import struct
import threading
import time
from contextlib import ExitStack, suppress
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest

from deploy.county.waiting import wait_for
from deploy.declare import declare, missing_queues
from shared.messaging import connection, dead_letters, probes
from shared.messaging.connection import connection_to, node_uris
from shared.messaging.consumer import BatchConsumer
from shared.messaging.dead_letter_reader import count_ready
from shared.messaging.outcomes import Done
from shared.messaging.probes import Prober
from shared.messaging.publisher import Publisher

pytestmark = pytest.mark.slow

HANDLER = "hours.keep_volunteer"
METHOD, HEARTBEAT = 1, 8  # types of AMQP frames; the others carry a message
BASIC_DELIVER = struct.pack(">HH", 60, 60)


def read_frame(broker):
    start = broker.recv(7, socket.MSG_WAITALL)
    return start and start + broker.recv(int.from_bytes(start[3:]) + 1, socket.MSG_WAITALL)


def is_delivery(frame):
    return frame[7:11] == BASIC_DELIVER if frame[0] == METHOD else frame[0] != HEARTBEAT


class Node(socketserver.ThreadingTCPServer):
    """A TCP proxy that, while frozen, accepts connections but forwards nothing.

    It also drops those of the broker's frames for which ``withholds`` is true.
    """

    daemon_threads = True

    def __init__(self, broker_port):
        super().__init__(("127.0.0.1", 0), None)
        self.broker_port, self.frozen, self.connections = broker_port, False, 0
        self.withholds = lambda _: False
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def finish_request(self, client, _):
        self.connections += 1
        with socket.create_connection(("127.0.0.1", self.broker_port)) as broker, suppress(OSError):
            while True:
                source = select.select([client] if self.frozen else [client, broker], [], [])[0][0]
                if not (data := client.recv(65536) if source is client else read_frame(broker)):
                    return
                if not self.frozen and (source is client or not self.withholds(data)):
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


def count_dead_letters(uri):
    with connection_to(uri) as broker:
        return count_ready(broker.default_channel, HANDLER)


def test_only_a_cluster_has_short_heartbeats(amqp_uri, cluster_uri):
    for uri, expected in ((amqp_uri, 30), (cluster_uri, 4)):
        with connection_to(uri, heartbeat=30).clone() as broker:
            assert broker.connect().heartbeat == expected


def test_commands_reach_the_last_running_node(nodes, cluster_uri):
    nodes[0].stop()
    nodes[1].stop()
    assert missing_queues(cluster_uri, patience=0) == []


def test_a_publisher_leaves_a_frozen_node_and_avoids_it(nodes, cluster_uri, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(connection, "_CLUSTER_REPLY_SECONDS", 1.5)
        broker = connection_to(cluster_uri)
    with broker:
        publisher = Publisher(broker)
        nodes[0].frozen = True
        with pytest.raises(TimeoutError):
            publisher.publish([("hours.dead", HANDLER, b"[]", {})])
    count_dead_letters(cluster_uri)
    assert [node.connections for node in nodes] == [1, 1, 0]


def test_heartbeats_do_not_prolong_the_wait_for_a_reply(nodes, cluster_uri, monkeypatch):
    """A broker that is short of disk space behaves like this."""
    monkeypatch.setattr(connection, "_CLUSTER_REPLY_SECONDS", 3.0)
    with connection_to(cluster_uri, heartbeat=4) as broker:
        publisher = Publisher(broker)
        nodes[0].withholds = lambda frame: frame[0] != HEARTBEAT
        with pytest.raises(TimeoutError):
            publisher.publish([("hours.dead", "no.queue", b"[]", {})])


def test_a_consumer_keeps_its_batch_until_the_broker_stores_dead_letters(amqp_uri, monkeypatch):
    declare(amqp_uri)
    publish, attempts = Publisher.publish, []

    def publish_after_an_alarm(publisher, messages):
        attempts.append(consumer.idle)
        if len(attempts) <= 3:
            raise TimeoutError
        publish(publisher, messages)

    monkeypatch.setattr(Publisher, "publish", publish_after_an_alarm)
    before = count_dead_letters(amqp_uri)
    consumer = BatchConsumer(connection_to(amqp_uri), HANDLER, dict, list, max_events=1)
    consumer._on_message(SimpleNamespace(body=b"{no json", headers={}))
    consumer.acknowledge([])
    assert attempts == [False] * 4
    assert consumer.idle
    assert count_dead_letters(amqp_uri) == before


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


@pytest.fixture
def start_worker(amqp_uri, nodes, monkeypatch):
    """Return a function that starts a consumer and its prober, and returns it and its events."""
    monkeypatch.setattr(probes, "_SILENT_SECONDS", 0.5)
    monkeypatch.setattr(probes, "_ROUND_SECONDS", 0.4)

    def run(loop):
        thread = threading.Thread(target=loop.run, daemon=True)
        thread.start()
        cleanup.callback(thread.join, 30)

    def start(uri):
        received = []
        broker = connection_to(uri, heartbeat=3)
        consumer = BatchConsumer(broker, HANDLER, dict, received.extend, max_events=1)
        run(consumer)
        cleanup.callback(setattr, consumer, "should_stop", True)
        wait_for(lambda: consumer.connected, "the consumer")
        prober = Prober(broker, lambda: [consumer])
        run(prober)
        cleanup.callback(prober.finish)
        return consumer, received

    def empty_queue():
        with connection_to(amqp_uri) as broker:
            broker.default_channel.queue_delete(HANDLER)
        declare(amqp_uri)

    empty_queue()
    with ExitStack() as cleanup:
        cleanup.callback(empty_queue)
        yield start


def wait_for_probes(consumer, count):
    for _ in range(count):
        before = consumer.silence
        wait_for(lambda before=before: consumer.silence is not before, "a probe")


def test_a_consumer_leaves_a_node_that_withholds_its_messages(
    nodes, cluster_uri, amqp_uri, start_worker
):
    nodes[0].withholds = is_delivery
    consumer, received = start_worker(cluster_uri)
    dead_letters.send(connection_to(amqp_uri), HANDLER, [{"id": "first"}, {"id": "second"}])
    wait_for(lambda: received, "the event")
    assert received == [{"id": "first"}]
    assert nodes[1].connections == 1
    assert consumer.delay_seconds == 0


def test_a_stall_that_no_node_ends_makes_the_consumer_late(
    nodes, cluster_uri, start_worker, monkeypatch
):
    monkeypatch.setattr("shared.messaging.consumer._URGENT_LATE_SECONDS", 3.0)
    for node in nodes:
        node.withholds = is_delivery
    consumer, _ = start_worker(cluster_uri)
    wait_for(lambda: consumer.is_late, "the fault")
    for node in nodes:
        node.withholds = lambda _: False
    wait_for(lambda: consumer.connected and not consumer.is_late, "the recovery")


def test_probes_move_none_of_several_workers_and_reach_no_handler(nodes, cluster_uri, start_worker):
    workers = [start_worker(cluster_uri) for _ in range(7)]
    for consumer, received in workers:
        wait_for_probes(consumer, 1)
        assert received == []
    wait_for_probes(workers[0][0], 3)
    assert [node.connections for node in nodes[1:]] == [0, 0]


def test_a_busy_consumer_stays_on_its_node(nodes, cluster_uri, amqp_uri, start_worker):
    consumer, received = start_worker(cluster_uri)
    backlog = [{"id": str(number)} for number in range(80)]  # more than it may fetch
    dead_letters.send(connection_to(amqp_uri), HANDLER, backlog)
    wait_for(lambda: received, "the first batch")
    time.sleep(6)  # twice as long as it takes to find a stall
    assert (consumer.silence.seconds_overdue, nodes[1].connections) == (0, 0)
    consumer.acknowledge([Done()])
    assert received == backlog[:2]
