"""Start MongoDB and RabbitMQ for a local stack and create their users."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

from deploy.local import keys, mongo, mongo_data, rabbitmq, reader_policy, users
from deploy.local.processes import Process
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
        _start_rabbitmq(config)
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


def _start_rabbitmq(config: ServerConfig) -> None:
    secrets = config.secrets
    broker_users = [users.operator(secrets["BUS_OPERATOR"])]
    broker_users += [users.service(name, secrets[f"BUS_{name}"]) for name in SERVICES]
    definitions = users.definitions(broker_users) | reader_policy.definitions()
    folder = config.folder / "rabbitmq"
    log = config.log("rabbitmq")
    broker = rabbitmq.process(folder, log, config.ports, definitions)
    broker.keep_open = config.handles
    config.supervise(rabbitmq.port_mapper(config.log("epmd"), config.ports["epmd"]))
    config.supervise(broker)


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
