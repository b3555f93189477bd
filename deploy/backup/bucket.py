"""Copy backups to S3-compatible storage.

The MinIO client sends none of the checksum trailers that Tencent COS and Aliyun OSS reject, and
looks nowhere else for credentials or an endpoint.
"""

import hashlib
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import certifi
import urllib3
from minio import Minio
from minio.error import MinioException, S3Error
from urllib3.exceptions import HTTPError, MaxRetryError, ResponseError, SSLError

from deploy.backup.failures import DAMAGED, BackupFailed
from deploy.backup.folders import sha256
from deploy.backup.settings import S3Settings
from shared.pages import Bilingual

PART_BYTES = 16 * 2**20
_MAX_PARTS = 10_000
_REFUSED = Bilingual(
    "访问被拒绝，请检查 BACKUP_S3_ACCESS_KEY、BACKUP_S3_SECRET_KEY、BACKUP_S3_REGION 及权限。",
    "The storage refused access: check BACKUP_S3_ACCESS_KEY, BACKUP_S3_SECRET_KEY, "
    "BACKUP_S3_REGION and the key's permissions.",
)
_CAUSES = {
    **dict.fromkeys(("AccessDenied", "InvalidAccessKeyId", "SignatureDoesNotMatch"), _REFUSED),
    "NoSuchBucket": Bilingual(
        "存储桶不存在，请检查 BACKUP_S3_BUCKET。",
        "The bucket does not exist: check BACKUP_S3_BUCKET.",
    ),
    "RequestTimeTooSkewed": Bilingual(
        "服务器时间与存储服务不一致，请校准时间。",
        "The storage's clock differs: check the server's.",
    ),
}
_UNREACHABLE = Bilingual(
    "无法连接存储服务，请检查网络和 BACKUP_S3_ENDPOINT。",
    "The storage cannot be reached: check the network and BACKUP_S3_ENDPOINT.",
)
_UNTRUSTED = Bilingual(
    "存储服务的 HTTPS 证书无效，请检查 BACKUP_S3_ENDPOINT 和服务器时间。",
    "The storage's HTTPS certificate is not valid: check BACKUP_S3_ENDPOINT and the clock.",
)


class Bucket:
    """A prefix in a bucket. Every method raises BackupFailed."""

    def __init__(self, settings: S3Settings) -> None:
        self.address = settings.address
        self._bucket, self._prefix = settings.bucket, settings.prefix
        url = urlsplit(settings.endpoint)
        self._client = Minio(
            url.netloc,
            access_key=settings.access_key,
            secret_key=settings.secret_key,
            secure=url.scheme == "https",
            region=settings.region,
            http_client=urllib3.PoolManager(
                timeout=urllib3.Timeout(connect=15, read=120),
                retries=urllib3.Retry(3, backoff_factor=0.2, status_forcelist=(500, 502, 503, 504)),
                ca_certs=os.environ.get("SSL_CERT_FILE") or certifi.where(),
            ),
        )
        if settings.is_virtual_hosted:
            self._client.enable_virtual_style_endpoint()  # type: ignore[no-untyped-call]
        else:
            self._client.disable_virtual_style_endpoint()  # type: ignore[no-untyped-call]

    def require_available(self, *, was_used: bool) -> None:
        """List the prefix: unlike HEAD, a refused GET states its reason."""
        with _explained():
            next(self._client.list_objects(self._bucket, prefix=self._prefix), None)

    def size_of(self, name: str) -> int | None:
        with _explained():
            try:
                return self._client.stat_object(self._bucket, self._prefix + name).size
            except S3Error as error:
                if error.code == "NoSuchKey":
                    return None
                raise

    def delete(self, name: str) -> None:
        with _explained():
            self._client.remove_object(self._bucket, self._prefix + name)

    def store(self, file: Path) -> None:
        """Upload the file in parts, then download it and compare."""
        size, key, digest = file.stat().st_size, self._prefix + file.name, hashlib.sha256()
        part_size = max(PART_BYTES, size // _MAX_PARTS + 1)
        with _explained(), file.open("rb") as original:
            self._client.put_object(
                self._bucket, key, original, size, part_size=part_size, num_parallel_uploads=1
            )
            with self._client.get_object(self._bucket, key) as response:
                for chunk in response.stream(2**20):
                    digest.update(chunk)
            original.seek(0)
            if digest.hexdigest() != sha256(original):
                self.delete(file.name)
                raise BackupFailed(DAMAGED)


@contextmanager
def _explained() -> Iterator[None]:
    """Replace the library's errors, whose texts can quote the request and its key."""
    try:
        yield
    except S3Error as error:
        code = error.code if re.fullmatch(r"[A-Za-z.]{1,60}", error.code or "") else "S3Error"
        raise BackupFailed(_CAUSES.get(code or "") or _answered(code or "")) from None
    except MinioException as error:
        raise BackupFailed(_answered(type(error).__name__)) from None
    except HTTPError as error:
        reason = error.reason if isinstance(error, MaxRetryError) else error
        if isinstance(reason, ResponseError):
            raise BackupFailed(_answered("HTTP 5xx")) from None
        raise BackupFailed(_UNTRUSTED if isinstance(reason, SSLError) else _UNREACHABLE) from None


def _answered(code: str) -> Bilingual:
    return Bilingual(
        f"存储服务返回错误（{code}），请检查存储桶和 BACKUP_S3 各项设置。",
        f"The storage reported an error ({code}): check the bucket and the BACKUP_S3 settings.",
    )
