"""Start only the RabbitMQ of a stopped stack."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local import keys, run_file, servers
from deploy.local.supervisor import Supervisor


@contextmanager
def run_rabbitmq_only(folder: Path) -> Iterator[str]:
    """Lock ``folder``, start its RabbitMQ and yield the operator's URI, which may not answer yet.

    Raises AlreadyRunning, StartFailed.
    """
    with run_file.lock(folder) as lock_file:
        run = run_file.RunFile()  # new ports, at which no reader connects
        run.choose_ports()
        supervisor = Supervisor()
        secrets = keys.load_or_generate(folder)
        handles = (lock_file.fileno(),)
        try:
            yield servers.start_rabbitmq(
                servers.ServerConfig(folder, run.ports, secrets, supervisor.supervise, handles)
            )
        finally:
            supervisor.stop(["rabbitmq"])
            run.release_ports()
