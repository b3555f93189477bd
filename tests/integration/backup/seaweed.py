"""A SeaweedFS server with one bucket, on loopback and without telemetry."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path

from minio import Minio
from minio.error import MinioException
from urllib3 import PoolManager
from urllib3.exceptions import HTTPError

from deploy.local import ports, programs
from deploy.local.processes import Process, wait_until

BUCKET, REGION = "backups-1250000000", "ap-guangzhou"
ACCESS_KEY, SECRET_KEY = "AKIDtestaccess", "test-secret-key"
DOMAIN = "cos.test"
"""The suffix of the virtual-hosted addresses that the server accepts."""


def install() -> Path:
    """Return the program, which the first call downloads."""
    return programs.folder("seaweedfs", "4.18") / "bin/weed"


@contextmanager
def run_seaweed(folder: Path) -> Iterator[tuple[int, Minio]]:
    """Yield the S3 port and a client."""
    credentials = [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}]
    identity = {"name": "office", "credentials": credentials, "actions": ["Admin"]}
    (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
    chosen = {
        f"{part}.port{kind}": ports.free_port()
        for part in ("master", "volume", "filer", "s3")
        for kind in ("", ".grpc")
    }
    command = [
        *(str(install()), "server", f"-dir={folder}"),
        *("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-s3"),
        *("-s3.config=s3.json", f"-s3.domainName={DOMAIN}", "-s3.port.iceberg=0"),
        *("-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock", "-master.peers=none"),
        *("-master.volumeSizeLimitMB=128", "-volume.max=30", "-volume.minFreeSpace=0"),
        *(f"-{name}={port}" for name, port in chosen.items()),
    ]
    server = Process("seaweedfs", command, folder / "log", folder=folder, patience=0)
    client = Minio(
        f"127.0.0.1:{chosen['s3.port']}",
        access_key=ACCESS_KEY,
        secret_key=SECRET_KEY,
        secure=False,
        region=REGION,
        http_client=PoolManager(retries=False, timeout=30),
    )
    server.start()
    try:
        wait_until(lambda: _accepts_uploads(client), server)
        yield chosen["s3.port"], client
    finally:
        server.end()
        ports.release(chosen.values())


def _accepts_uploads(client: Minio) -> bool:
    try:
        if not client.bucket_exists(BUCKET):
            client.make_bucket(BUCKET)
        client.put_object(BUCKET, "ready", BytesIO(bytes(9999)), 9999)
    except (HTTPError, MinioException):
        return False
    return True
