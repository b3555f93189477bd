"""A backup or copy that cannot be written says what to do."""

import errno
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from click.testing import CliRunner

from deploy.backup import settings
from deploy.backup.bucket import Bucket
from deploy.backup.failures import BackupFailed
from deploy.cli import main
from deploy.local import keys
from deploy.local.ports import free_port
from tests.unit.backup.backup_settings_helpers import COS


def list_bucket(port):
    s3 = settings.read(COS | {"BACKUP_S3_ENDPOINT": f"http://127.0.0.1:{port}"}).s3
    Bucket(s3).require_available(was_used=False)


@pytest.mark.parametrize(
    ("status", "kind", "body", "advice"),
    [
        (400, "application/xml", b"<Error><Code>PublicEndpointForbidden</Code></Error>", "=domain"),
        (200, "text/html", b"<p>Welcome", "does not answer as a bucket"),
        (404, "text/html", b"<p>Not found", "does not answer as a bucket"),
    ],
)
def test_an_endpoint_that_cannot_be_used_comes_with_a_remedy(status, kind, body, advice):
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(status)
            self.send_header("Content-Type", kind)
            self.end_headers()
            self.wfile.write(body)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        with pytest.raises(BackupFailed, match=advice):
            list_bucket(server.server_port)


def test_a_copy_names_a_proxy_that_is_down(monkeypatch):
    monkeypatch.setenv("HTTP_PROXY", f"http://127.0.0.1:{free_port()}")
    monkeypatch.setenv("NO_PROXY", "other.test")
    with pytest.raises(BackupFailed, match="proxy does not answer"):
        list_bucket(free_port())


@pytest.mark.parametrize("command", ["backup", "secrets export"])
@pytest.mark.parametrize(
    ("number", "advice"),
    [
        (errno.EACCES, " - > FILE"),
        (errno.EROFS, "mount it for writing"),
        (errno.ENOENT, "create or mount it"),
        (errno.ENOSPC, "free some space"),
    ],
)
def test_an_unwritable_folder_comes_with_a_remedy(monkeypatch, tmp_path, command, number, advice):
    def refuse(**_):  # root may write anywhere
        raise OSError(number, "refused", ".hidden.part")

    monkeypatch.setattr(tempfile, "mkstemp", refuse)
    unused = f"127.0.0.1:{free_port()}"
    variables = keys.generate() | {
        "MONGO_URI": f"mongodb://{unused}",
        "AMQP_URI": f"amqp://{unused}",
    }
    result = CliRunner().invoke(main, [*command.split(), str(tmp_path / "file")], env=variables)
    assert result.exit_code == 1
    assert advice in result.output
    assert str(tmp_path) in result.output
    assert ".part" not in result.output
