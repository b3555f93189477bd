"""Copies of the nightly backup in S3-compatible storage.

``storage`` is (port, client) of a local SeaweedFS server. ``nights.run(after=...)`` lets that time
pass on a fake clock, runs the nightly backup and returns its path. Changing ``nights.now`` directly
imitates a wrongly set clock. ``nights.expect(status, text)`` asserts the health check's result.
"""

import socket
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from random import Random
from typing import Any

import pytest
from minio import Minio
from urllib3.connection import HTTPConnection

from deploy.backup import settings
from deploy.backup.bucket import PART_BYTES, Bucket
from deploy.backup.failures import BackupFailed
from deploy.backup.settings import S3Settings
from deploy.local.ports import free_port
from tests.integration.backup import seaweed
from tests.integration.backup.conftest import Nights, names_in

pytestmark = pytest.mark.system
DAY = timedelta(days=1)
Storage = tuple[int, Minio]


@pytest.fixture(scope="module")
def storage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Storage]:
    with seaweed.run_seaweed(tmp_path_factory.mktemp("seaweed")) as running:
        yield running


def s3_settings(port: int, prefix: str, **changes: str) -> S3Settings:
    values = {
        "ENDPOINT": f"http://127.0.0.1:{port}",
        "REGION": seaweed.REGION,
        "BUCKET": seaweed.BUCKET,
        "ACCESS_KEY": seaweed.ACCESS_KEY,
        "SECRET_KEY": seaweed.SECRET_KEY,
        "PREFIX": prefix,
    }
    s3 = settings.read({f"BACKUP_S3_{name}": text for name, text in (values | changes).items()}).s3
    assert s3
    return s3


def names_under(client: Minio, prefix: str) -> list[str]:
    objects = client.list_objects(seaweed.BUCKET, prefix=f"{prefix}/")
    return sorted(Path(item.object_name).name for item in objects)


def test_backups_are_copied_and_pruned_but_not_by_a_fast_clock(
    nights: Nights, storage: Storage
) -> None:
    port, client = storage
    nights.settings = replace(nights.settings, s3=s3_settings(port, "pruned"))
    client.put_object(seaweed.BUCKET, "pruned/2020-01-01-0200.kindhours", BytesIO(b"x"), 1)
    for _ in range(4):
        nights.run(after=DAY)
    nights.now += 400 * DAY
    nights.run()
    assert len(names_under(client, "pruned")) == 6
    nights.now -= 400 * DAY
    latest = nights.run(after=31 * DAY)
    assert len(names_in(nights.folder)) == 3
    assert names_under(client, "pruned") == ["2020-01-01-0200.kindhours", *names_in(nights.folder)]
    assert client.get_object(seaweed.BUCKET, f"pruned/{latest.name}").data == latest.read_bytes()
    nights.expect("ok", f"Copied to http://127.0.0.1:{port}/{seaweed.BUCKET}/pruned/")


def test_a_large_file_goes_to_a_virtual_host_in_parts_without_checksum_trailers(
    storage: Storage, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    port, client = storage
    resolve, send, hosts, requests = socket.getaddrinfo, HTTPConnection.request, set(), []

    def to_loopback(host: str, *arguments: Any) -> Any:
        hosts.add(host)
        return resolve("127.0.0.1", *arguments)

    def note(connection: HTTPConnection, method: str, url: str, **options: Any) -> None:
        requests.append(f"{method} {url} {options['headers']}".lower())
        send(connection, method, url, **options)

    file = tmp_path / "large.kindhours"
    file.write_bytes(Random(1).randbytes(PART_BYTES + 1000))
    with monkeypatch.context() as patch:
        patch.setattr(socket, "getaddrinfo", to_loopback)
        patch.setattr(HTTPConnection, "request", note)
        Bucket(s3_settings(port, "large", ENDPOINT=f"http://{seaweed.DOMAIN}:{port}")).store(file)
    assert hosts == {f"{seaweed.BUCKET}.{seaweed.DOMAIN}"}
    assert sum("partnumber=" in request for request in requests) == 2
    assert not any(word in "".join(requests) for word in ("checksum", "trailer", "chunked"))
    assert client.get_object(seaweed.BUCKET, "large/large.kindhours").data == file.read_bytes()


@pytest.mark.parametrize("setting", ["SECRET_KEY", "ACCESS_KEY", "BUCKET", "ENDPOINT"])
def test_a_wrong_setting_is_named_and_the_copy_is_made_once_it_is_corrected(
    nights: Nights, storage: Storage, setting: str
) -> None:
    port, client = storage
    wrong = f"http://127.0.0.1:{free_port()}" if setting == "ENDPOINT" else "wrong-value"
    broken = s3_settings(port, setting, **{setting: wrong})
    nights.settings = replace(nights.settings, s3=broken)
    with pytest.raises(BackupFailed) as failure:
        nights.run()
    nights.expect("failing", f"BACKUP_S3_{setting}")
    output = f"{failure.value} {nights.check()} {broken}"
    assert broken.access_key not in output
    assert broken.secret_key not in output
    nights.settings = replace(nights.settings, s3=s3_settings(port, setting))
    assert [nights.run().name] == names_under(client, setting) == names_in(nights.folder)
    nights.expect("ok", "Copied to")


def test_a_bucket_is_reached_at_its_own_domain(
    nights: Nights, storage: Storage, monkeypatch: pytest.MonkeyPatch
) -> None:
    (port, client), resolve = storage, socket.getaddrinfo
    monkeypatch.setattr(
        socket, "getaddrinfo", lambda _, *rest, **more: resolve("127.0.0.1", *rest, **more)
    )
    endpoint = f"http://{seaweed.BUCKET}.{seaweed.DOMAIN}:{port}"
    s3 = s3_settings(port, "own", ENDPOINT=endpoint, ADDRESSING="domain", BUCKET="never-sent")
    nights.settings = replace(nights.settings, s3=s3)
    for _ in range(4):
        nights.run(after=31 * DAY)
    assert names_under(client, "own") == names_in(nights.folder)
    nights.expect("ok", f"Copied to {endpoint}/own/")


def test_the_general_endpoint_is_refused_as_a_buckets_own_domain(storage: Storage) -> None:
    bucket = Bucket(s3_settings(storage[0], "general", ADDRESSING="domain"))
    with pytest.raises(BackupFailed, match="does not answer as a bucket"):
        bucket.require_available(was_used=False)
