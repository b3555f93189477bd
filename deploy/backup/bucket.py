"""Copy backups to S3-compatible storage.

The MinIO client sends none of the checksum trailers that Tencent COS and Aliyun OSS reject, and
looks nowhere else for credentials or an endpoint.
"""

import hashlib
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import SplitResult, urlsplit
from xml.etree.ElementTree import ParseError

import urllib3
from minio import Minio
from minio.error import InvalidResponseError, MinioException, S3Error
from minio.helpers import BaseURL, quote
from urllib3.exceptions import HTTPError, MaxRetryError, ResponseError

from deploy.backup.failures import DAMAGED, BackupFailed
from deploy.backup.folders import sha256
from deploy.backup.settings import S3Settings
from shared.outgoing.faults import find_fault
from shared.outgoing.http import pool_manager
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
    "PublicEndpointForbidden": Bilingual(
        "此账号不能使用存储服务的默认外网域名。请为存储桶绑定自定义域名，填入 BACKUP_S3_ENDPOINT，"
        "并设置 BACKUP_S3_ADDRESSING=domain；同地域的阿里云服务器也可改用内网地址（-internal）。",
        "This account may not use the storage's public endpoint. Bind a domain of your own to the "
        "bucket, put it in BACKUP_S3_ENDPOINT and set BACKUP_S3_ADDRESSING=domain; or, on an "
        "Aliyun server in the same region, use the -internal endpoint.",
    ),
    "RequestTimeTooSkewed": Bilingual(
        "服务器时间与存储服务不一致，请校准时间。",
        "The storage's clock differs: check the server's.",
    ),
}
_UNREACHABLE = Bilingual(
    "无法连接存储服务，请检查网络、BACKUP_S3_ENDPOINT 和 BACKUP_S3_ADDRESSING。",
    "The storage cannot be reached: check the network, BACKUP_S3_ENDPOINT and "
    "BACKUP_S3_ADDRESSING.",
)
_NOT_A_BUCKET = Bilingual(
    "该地址的响应不是来自存储桶，请检查 BACKUP_S3_ENDPOINT 和 BACKUP_S3_ADDRESSING。",
    "The address does not answer as a bucket: check BACKUP_S3_ENDPOINT and BACKUP_S3_ADDRESSING.",
)


class _OwnDomain(BaseURL):
    """URLs with the bucket's name in neither host nor path, for which MinIO has no option."""

    def build(self, *, object_name: str | None = None, **request: Any) -> SplitResult:
        url = super().build(object_name=object_name, **request)
        return url._replace(netloc=self.host, path=f"/{quote(object_name or '')}")


class Bucket:
    """A prefix in a bucket. Every method raises BackupFailed."""

    def __init__(self, settings: S3Settings) -> None:
        self.address = settings.address
        self._bucket = settings.bucket
        self._prefix = settings.prefix
        url = urlsplit(settings.endpoint)
        self._client = Minio(
            url.netloc,
            access_key=settings.access_key,
            secret_key=settings.secret_key,
            secure=url.scheme == "https",
            region=settings.region,
            http_client=pool_manager(
                timeout=urllib3.Timeout(connect=15, read=120),
                retries=urllib3.Retry(3, backoff_factor=0.2, status_forcelist=(500, 502, 503, 504)),
            ),
        )
        if settings.has_own_domain:
            self._client._base_url = _OwnDomain(settings.endpoint, settings.region)
        elif settings.is_virtual_hosted:
            self._client.enable_virtual_style_endpoint()  # type: ignore[no-untyped-call]
        else:
            self._client.disable_virtual_style_endpoint()  # type: ignore[no-untyped-call]

    def require_available(self, *, was_used: bool) -> None:
        """List the prefix: unlike HEAD, a refused GET states its reason."""
        with _explained():
            try:
                next(self._client.list_objects(self._bucket, prefix=self._prefix), None)
            except (InvalidResponseError, ParseError, ValueError):  # a website, or all buckets
                raise BackupFailed(_NOT_A_BUCKET) from None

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
        size = file.stat().st_size
        key = self._prefix + file.name
        digest = hashlib.sha256()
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
        if fault := find_fault(error):
            raise BackupFailed(Bilingual(fault.zh, fault.en)) from None
        reason = error.reason if isinstance(error, MaxRetryError) else error
        if isinstance(reason, ResponseError):
            raise BackupFailed(_answered("HTTP 5xx")) from None
        raise BackupFailed(_UNREACHABLE) from None


def _answered(code: str) -> Bilingual:
    return Bilingual(
        f"存储服务返回错误（{code}），请检查存储桶和 BACKUP_S3 各项设置。",
        f"The storage reported an error ({code}): check the bucket and the BACKUP_S3 settings.",
    )
