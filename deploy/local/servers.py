"""Start MongoDB and RabbitMQ for a local stack and create their users."""

import subprocess
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from deploy.local import broker_data, keys, mongo, mongo_data, ports, rabbitmq, reader_policy, users
from deploy.local.processes import Process, wait_until
from shared.contracts.catalogue import SERVICES

_ROOT_USER = "root"
Supervise = Callable[[Process], Process]


@dataclass(frozen=True)
class Servers:
    """Connection URIs for the operator, who has full access, and for each service."""

    mongo_uri: str
    amqp_uri: str
    mongo_uris: Mapping[str, str]
    amqp_uris: Mapping[str, str]


@dataclass(frozen=True)
class ServerConfig:
    """The folder, ports and secrets for a stack's servers.

    ``supervise`` starts and supervises a process; ``handles`` are file descriptors it inherits.
    Unless ``expire``, MongoDB keeps expired documents. If the data ``is_disposable``, it neither
    waits for the disk nor saves memory.
    """

    folder: Path
    ports: Mapping[str, int]
    secrets: Mapping[str, str]
    supervise: Supervise
    handles: tuple[int, ...]
    expire: bool = True
    is_disposable: bool = False

    def log(self, name: str) -> Path:
        return self.folder / "logs" / f"{name}.log"


def start(config: ServerConfig, mongo_uri: str | None, amqp_uri: str | None) -> Servers:
    """Start each server that has no external URI. Waits for MongoDB, but not for RabbitMQ."""
    if not amqp_uri:
        start_rabbitmq(config)
    if not mongo_uri:
        _start_mongo(config)
    root = _mongo_uri(config, _ROOT_USER, "MONGO_ROOT")
    operator = _amqp_uri(config, users.OPERATOR, "BUS_OPERATOR")
    return Servers(
        mongo_uri=mongo_uri or root,
        amqp_uri=amqp_uri or operator,
        mongo_uris={s: mongo_uri or _mongo_uri(config, s, f"MONGO_{s}") for s in SERVICES},
        amqp_uris={s: amqp_uri or _amqp_uri(config, s, f"BUS_{s}") for s in SERVICES},
    )


def start_rabbitmq(config: ServerConfig) -> str:
    """Start the broker without waiting for it, and return the operator's URI."""
    config.supervise(rabbitmq.port_mapper(config.log("epmd"), config.ports["epmd"]))
    keys.make_private_folder(config.folder / "rabbitmq")  # waiting events name people
    data = rabbitmq.data_folder(config.folder / "rabbitmq")
    broker_data.prepare(data, partial(_upgrade_broker_data, config))
    config.supervise(_build_broker(config, data, config.ports))
    return _amqp_uri(config, users.OPERATOR, "BUS_OPERATOR")


def _upgrade_broker_data(config: ServerConfig, data: Path) -> None:
    """Run the broker once, and enable the features that the next series will require."""
    port = ports.free_port()  # at which no reader connects
    broker = _build_broker(config, data, {**config.ports, "amqp": port})
    broker.start()
    try:
        password = config.secrets["BUS_OPERATOR"]
        wait_until(partial(rabbitmq.can_connect, port, users.OPERATOR, password), broker)
        rabbitmq.run_rabbitmqctl(data.parent, config.ports["epmd"], "enable_feature_flag", "all")
    except subprocess.CalledProcessError:
        raise broker.fail("could not enable its new features") from None
    finally:
        broker.end()
        ports.release([port])


def _build_broker(config: ServerConfig, data: Path, broker_ports: Mapping[str, int]) -> Process:
    secrets = config.secrets
    broker_users = [users.operator(secrets["BUS_OPERATOR"])]
    broker_users += [users.service(name, secrets[f"BUS_{name}"]) for name in SERVICES]
    definitions = users.definitions(broker_users) | reader_policy.definitions()
    broker = rabbitmq.process(data.parent, config.log("rabbitmq"), broker_ports, definitions, data)
    broker.keep_open = config.handles
    return broker


def _start_mongo(config: ServerConfig) -> None:
    port = config.ports["mongod"]
    folder = config.folder / "mongo"
    key_file = keys.key_file(folder, config.secrets["MONGO_KEY"])
    root = (_ROOT_USER, config.secrets["MONGO_ROOT"])
    mongo.redact_earlier_logs(config.log("mongod"))
    mongo_data.upgrade(folder, config.log("mongod"), port, key_file, root)
    saves_memory = not config.is_disposable
    server = mongo.process(
        folder,
        config.log("mongod"),
        port,
        key_file=key_file,
        cache=mongo_data.choose_cache_size(folder),
        small=saves_memory and mongo.has_little_data(folder),
        expire=config.expire,
        closes_idle_files=saves_memory,
    )
    server.keep_open = config.handles
    config.supervise(server)
    mongo.make_ready(server, port, root=root, durable=not config.is_disposable)
    with mongo.connect_direct(port, root) as client:
        mongo.declare_users(
            client, {service: config.secrets[f"MONGO_{service}"] for service in SERVICES}
        )


def _mongo_uri(config: ServerConfig, user: str, secret: str) -> str:
    return mongo.uri(config.ports["mongod"], user=user, password=config.secrets[secret])


def _amqp_uri(config: ServerConfig, user: str, secret: str) -> str:
    return f"amqp://{user}:{config.secrets[secret]}@127.0.0.1:{config.ports['amqp']}/%2F"
