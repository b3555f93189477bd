"""Real RabbitMQ and MongoDB clusters with a node on each host, which nothing restarts by itself."""

import json
import re
import secrets
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path

from pymongo import MongoClient

from deploy.local import mongo, ports, rabbitmq, users
from deploy.local.network import LOOPBACK
from deploy.local.processes import Process, wait_until
from deploy.local.service_environment import ROOT
from tests.faults.network import SIZE, Host

CREDIT_QUEUE = "hours.credit_attendance"
STALL_SCRIPT = "end_stalls.erl"
_MEMBER_PARAMETER = "oplogFetcherSteadyStateMaxFetcherRestarts=0"
_COUNT_CONSUMED_QUEUES = f"""
Consumers = fun rabbit_fifo:query_consumers/1,
length([
    Name
    || {{Name, leader, _}} <- ets:tab2list(ra_state),
       {{ok, {{_, All}}, _}} <- [ra:local_query({{Name, node()}}, Consumers)],
       length([Row || Row <- maps:values(All), element(6, Row) == up]) == {SIZE}
]).
"""


class BrokerCluster:
    """Three RabbitMQ nodes with the settings that the manual prescribes."""

    def __init__(self, folder: Path, hosts: list[Host], cleanup: ExitStack) -> None:
        self._password, self._cookie = secrets.token_hex(12), secrets.token_hex(12)
        self._hosts, self._ports = hosts, [_reserve_port(cleanup) for _ in hosts]
        self.names = [f"{host.name}@{host.address}" for host in hosts]
        self.uri = self.uri_for(0)
        epmd = _reserve_port(cleanup)
        for host in {host.address: host for host in hosts}.values():
            _start(rabbitmq.port_mapper(folder / f"{host.name}-epmd.log", epmd), host, cleanup)
        definitions = users.definitions([users.operator(self._password)])
        self.nodes = []
        for host, name, port in zip(hosts, self.names, self._ports, strict=True):
            home = folder / f"{host.name}-rabbitmq"
            own_ports = {"amqp": port, "distribution": _reserve_port(cleanup), "epmd": epmd}
            node = rabbitmq.process(home, home.with_suffix(".log"), own_ports, definitions)
            self._configure(node, host, name)
            self.nodes.append(_start(node, host, cleanup))

    def uri_for(self, number: int) -> str:
        """Return the URI that lists this host's own node first."""
        nodes = [f"{host.address}:{self._ports[n]}" for n, host in enumerate(self._hosts)]
        addresses = ",".join(nodes[number:] + nodes[:number])
        return f"amqp://{users.OPERATOR}:{self._password}@{addresses}//"

    def _configure(self, node: Process, host: Host, name: str) -> None:
        file = node.folder / "rabbitmq.conf"
        config = file.read_text().replace(LOOPBACK, host.address)
        config += (ROOT / "deploy/rabbitmq/cluster.conf").read_text()
        for number, peer in enumerate(self.names, 1):
            config += f"cluster_formation.classic_config.nodes.{number} = {peer}\n"
        file.write_text(config)
        shutil.copy(ROOT / "deploy/rabbitmq" / STALL_SCRIPT, node.folder)
        cookie_file = node.folder / "home/.erlang.cookie"
        cookie_file.touch(mode=0o600)
        cookie_file.write_text(self._cookie)
        # If the test is killed, the last node would otherwise wait for a majority to stop.
        node.command = ["setpriv", "--pdeathsig", "KILL", "--", *node.command]
        interface = f"{{{host.address.replace('.', ',')}}}"
        arguments = node.environment["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"]
        # The local run slows down RabbitMQ's timers, which a cluster relies on.
        arguments = re.sub(r" -(rabbit|ra|aten) \w+ \d+", "", arguments)
        arguments += f" -run file eval {STALL_SCRIPT}"
        node.environment = {
            **node.environment,
            "RABBITMQ_NODENAME": name,
            "RABBITMQ_USE_LONGNAME": "true",
            "RABBITMQ_CTL_ERL_ARGS": f"-kernel inet_dist_use_interface {interface}",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": arguments.replace("{127,0,0,1}", interface),
        }

    def wait_until_healthy(self) -> None:
        """Wait until every node accepts clients and every queue has three members online."""
        for node, host, port in zip(self.nodes, self._hosts, self._ports, strict=True):
            wait_until(lambda host=host, port=port: ports.accepts(port, host.address), node, 240)
        wait_until(lambda: all(len(row["online"]) == SIZE for row in self._queues()), self.nodes[0])

    def leader(self) -> int:
        """Return the number of the node that leads the queue of check-outs to credit."""
        [name] = [row["leader"] for row in self._queues() if row["name"] == CREDIT_QUEUE]
        return self.names.index(name)

    def count_consumed_queues(self) -> int:
        """Count the queues that deliver to as many consumers as there are hosts.

        AMQP's own count is too high: after a partition it includes consumers that left meanwhile,
        which RabbitMQ keeps as ``suspected_down`` and gives no messages.
        """
        return sum(int(self.evaluate(number, _COUNT_CONSUMED_QUEUES)) for number in range(SIZE))

    def evaluate(self, number: int, erlang: str) -> str:
        """Evaluate Erlang expressions on a node, and return the last one's value as text.

        ``erl_call`` takes milliseconds, where ``rabbitmqctl eval`` takes a second.
        """
        node = self.nodes[number]
        program = Path(node.command[-1]).parents[2] / "erlang/bin/erl_call"
        address = f"{self._hosts[number].address}:{node.environment['RABBITMQ_DIST_PORT']}"
        command = [program, "-address", address, "-c", self._cookie, "-R", "-e"]
        output = subprocess.check_output(command, input=f"{erlang}\n", text=True, timeout=60)
        assert output.startswith("{ok, "), output
        return output.strip().removeprefix("{ok, ").removesuffix("}")

    def _queues(self) -> list[dict]:
        columns = ("name", "leader", "online")
        return json.loads(self._control("--formatter=json", "list_queues", *columns))

    def _control(self, *arguments: str) -> str:
        """Run ``rabbitmqctl`` on the first host, and return its output."""
        node = self.nodes[0]
        command = [*self._hosts[0].prefix, Path(node.command[-1]).with_name("rabbitmqctl")]
        environment = {**node.environment, "LANG": "C.UTF-8"}
        return subprocess.check_output(
            [*command, "-q", *arguments], env=environment, cwd=node.folder, text=True
        )


class ReplicaSet:
    """Three MongoDB members of equal priority, with the settings that the manual prescribes."""

    def __init__(self, folder: Path, hosts: list[Host], cleanup: ExitStack) -> None:
        self.ports, self.nodes, self._addresses = [_reserve_port(cleanup) for _ in hosts], [], []
        for host, port in zip(hosts, self.ports, strict=True):
            home = folder / f"{host.name}-mongo"
            node = mongo.process(home, home.with_suffix(".log"), port, expire=False)
            node.command = [*node.command, "--setParameter", _MEMBER_PARAMETER]
            self.nodes.append(_start(node, host, cleanup))
            self._addresses.append(f"{host.address}:{port}")
        for node, host, port in zip(self.nodes, hosts, self.ports, strict=True):
            wait_until(lambda host=host, port=port: ports.accepts(port, host.address), node)
        config = {
            "_id": mongo.REPLICA_SET,
            "members": [{"_id": n, "host": address} for n, address in enumerate(self._addresses)],
            "settings": json.loads((ROOT / "deploy/mongo/cluster.json").read_text()),
        }
        with MongoClient(self._addresses[0], directConnection=True) as first:
            first.admin.command("replSetInitiate", config)
        self.uri = f"mongodb://{','.join(self._addresses)}/?replicaSet={mongo.REPLICA_SET}"

    def wait_until_healthy(self) -> None:
        """Wait until a write reaches all three members."""
        with MongoClient(self.uri, w=SIZE, timeoutMS=120_000) as client:
            client["probe"]["writes"].insert_one({})

    def leader(self) -> int:
        """Return the number of the primary."""
        return next(member["_id"] for member in self._status()["members"] if member.get("self"))

    def count_elections(self) -> int:
        return self._status()["term"]

    def count_rollbacks(self, number: int) -> int:
        """Return a number that rises whenever the member undoes writes that no majority has."""
        with MongoClient(self._addresses[number], directConnection=True) as member:
            return member.admin.command("replSetGetRBID")["rbid"]

    def _status(self) -> dict:
        with MongoClient(self.uri) as client:
            return client.admin.command("replSetGetStatus")


def _reserve_port(cleanup: ExitStack) -> int:
    port = ports.free_port()
    cleanup.callback(ports.release, [port])
    return port


def _start(process: Process, host: Host, cleanup: ExitStack) -> Process:
    """Start a server on ``host``, listening on its address instead of loopback."""
    arguments = [host.address if part == LOOPBACK else part for part in process.command]
    process.command = [*host.prefix, *arguments]
    process.start()
    cleanup.callback(process.wait)
    cleanup.callback(process.kill_group)  # it may be frozen, and its data is discarded
    return process
