"""Bad backup settings are refused by name, and the secrets file reads back.

``COS`` is a valid configuration for Tencent's S3-compatible storage. Virtual-hosted addressing puts
the bucket's name in the host name instead of the path. The secrets file is what `kindhours secrets
export` writes for a restore on another server.
"""

import json

import click
import pytest

from deploy.admin.settings_check import find_problems
from deploy.backup import settings
from deploy.keys import secret_store
from deploy.keys.secrets_file import format_secrets, parse_secrets
from deploy.local import keys
from tests.unit.backup.backup_settings_helpers import COS


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("BACKUP_NIGHTLY", "sometimes"),
        ("BACKUP_COPY_FOLDER", "relative"),
        ("BACKUP_COPY_FOLDER", "/backups/"),
        ("BACKUP_S3_ENDPOINT", ""),
        ("BACKUP_S3_ENDPOINT", "cos.ap-guangzhou.myqcloud.com"),
        ("BACKUP_S3_ENDPOINT", "https://user:password@storage.test"),
        ("BACKUP_S3_ENDPOINT", "https://backups-1250000000.cos.ap-guangzhou.myqcloud.com"),
        ("BACKUP_S3_REGION", "广州"),
        ("BACKUP_S3_BUCKET", "My Bucket"),
        ("BACKUP_S3_SECRET_KEY", ""),
        ("BACKUP_S3_PREFIX", "../other"),
        ("BACKUP_S3_ADDRESSING", "auto"),
    ],
)
def test_a_bad_setting_is_named_without_its_value(name: str, value: str) -> None:
    [problem] = find_problems(COS | {name: value})
    assert problem.startswith(f"{name}: Must ")
    assert "password" not in problem


@pytest.mark.parametrize(
    ("endpoint", "is_virtual_hosted"),
    [("https://oss-cn-hangzhou.aliyuncs.com", True), ("http://10.0.0.5:9000", False)],
)
def test_a_domain_gets_virtual_hosted_addresses(endpoint: str, is_virtual_hosted: bool) -> None:
    s3 = settings.read(COS | {"BACKUP_S3_ENDPOINT": endpoint}).s3
    assert s3
    assert s3.is_virtual_hosted is is_virtual_hosted


def test_exported_secrets_read_back_without_the_servers_passwords() -> None:
    secrets = keys.generate()
    expected = {name: secrets[name] for name in secret_store.SECRET_NAMES if name in secrets}
    text = format_secrets(secrets)
    assert secrets["MONGO_ROOT"] not in text
    for content in (text, "\ufeff" + text.replace("\n", "\r\n"), json.dumps(secrets)):
        assert parse_secrets(content.encode()) == expected


@pytest.mark.parametrize("content", [b"", b"\xff\x00", b"{broken", b"CASE_KEYS=1:x"])
def test_another_file_is_refused_as_secrets(content: bytes) -> None:
    with pytest.raises(click.ClickException, match="not a secrets file"):
        parse_secrets(content)
