"""Answer on the public port, but keep visitors from the services, while the example is created.

Pages show ``nginx/waiting.html`` of the data folder, and API requests wait until the site opens.
"""

import socket
from collections.abc import Sequence

from deploy.local import nginx, ports
from deploy.local.network import LOOPBACK

_TEMPLATE = nginx.TEMPLATE.with_name("waiting_room.conf.template")
_WAITING_REQUESTS = 1024


class WaitingRoom:
    """Two ports on loopback: ``inner_port`` for the builder, and one at which requests wait."""

    def __init__(self) -> None:
        self.inner_port = ports.free_port()
        self._queue = socket.create_server((LOOPBACK, 0), backlog=_WAITING_REQUESTS)

    def configuration(self, port: int, addresses: Sequence[str]) -> str:
        """Return the nginx server that stands on the public ``port``."""
        values = {"QUEUE_PORT": str(self._queue.getsockname()[1]), "PUBLIC_PORT": str(port)}
        return nginx.fill(nginx.listen_on(_TEMPLATE.read_text(), port, addresses), values)

    def close(self) -> None:
        """Let the waiting requests go on. nginx must have opened the site, or have stopped."""
        self._queue.close()
        ports.release([self.inner_port])
