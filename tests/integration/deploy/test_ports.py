"""Whoever chooses a port has it until it is given back, also before anybody listens there."""

import socket
import subprocess
import sys
from pathlib import Path

import pytest

from deploy.local import nginx, ports
from deploy.local.ports import PortTaken
from deploy.local.run_file import RunFile
from shared.contracts.catalogue import SERVICES

CHOOSE = "import sys; from deploy.local.ports import free_port; print(free_port(preferred_port={}))"


def chosen_elsewhere(preferred_port: int) -> int:
    """What another process gets that would like the same port."""
    command = [sys.executable, "-c", CHOOSE.format(preferred_port)]
    return int(subprocess.run(command, capture_output=True, text=True, check=True).stdout)


def test_two_runs_started_together_get_ports_of_their_own() -> None:
    port = ports.free_port()
    try:
        assert chosen_elsewhere(port) != port
    finally:
        ports.release([port])
    assert chosen_elsewhere(port) == port


def test_a_copied_folder_remembers_the_ports_of_another_run_and_takes_others() -> None:
    first = RunFile()
    first.choose_ports()
    copy = RunFile(ports=dict(first.ports))
    copy.choose_ports()
    try:
        assert not set(first.ports.values()) & set(copy.ports.values())
    finally:
        first.release_ports()
        copy.release_ports()


def test_a_port_that_was_asked_for_and_is_taken_is_named() -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        run = RunFile()
        with pytest.raises(PortTaken, match=f"port {port} is in use by another program"):
            run.choose_ports(required_port=port)
        run.release_ports()


def test_an_nginx_whose_port_was_taken_meanwhile_says_so(tmp_path: Path) -> None:
    """Another program came between the choice and the start, and even answers there."""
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
