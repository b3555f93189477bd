"""A chosen port stays reserved until it is released, even before anything listens on it."""

import socket
import subprocess
import sys
from pathlib import Path

import pytest

from deploy.local import nginx, ports
from deploy.local.ports import PortTaken
from deploy.local.run_file import RunFile
from shared.contracts.catalogue import SERVICES

pytestmark = pytest.mark.system

CHOOSE = "import sys; from deploy.local.ports import free_port; print(free_port(preferred_port={}))"


def chosen_elsewhere(preferred_port: int) -> int:
    """Return the port that another process gets when it prefers the same one."""
    command = [sys.executable, "-c", CHOOSE.format(preferred_port)]
    return int(subprocess.run(command, capture_output=True, text=True, check=True).stdout)


def test_two_concurrent_runs_get_different_ports() -> None:
    port = ports.free_port()
    try:
        assert chosen_elsewhere(port) != port
    finally:
        ports.release([port])
    assert chosen_elsewhere(port) == port


def test_a_copied_data_folder_does_not_reuse_the_running_originals_ports() -> None:
    first = RunFile()
    first.choose_ports()
    copy = RunFile(ports=dict(first.ports))
    copy.choose_ports()
    try:
        assert not set(first.ports.values()) & set(copy.ports.values())
    finally:
        first.release_ports()
        copy.release_ports()


def test_a_requested_port_that_is_in_use_is_reported() -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        run = RunFile()
        with pytest.raises(PortTaken, match=f"port {port} is in use by another program"):
            run.choose_ports(required_port=port)
        run.release_ports()


def test_nginx_reports_a_port_taken_after_it_was_chosen(tmp_path: Path) -> None:
    """Another program binds the port before nginx starts, and even responds on it."""
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        webs = dict.fromkeys(SERVICES, 9)
        server = nginx.process(tmp_path, tmp_path / "log", port, webs, {})
        server.start()
        try:
            with pytest.raises(PortTaken):
                nginx.wait_for_port(server, tmp_path, port)
        finally:
            server.end()
