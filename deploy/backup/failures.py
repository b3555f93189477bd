"""The reasons why a nightly backup or its copy fails, in words for the administrator."""

import errno
import os
import pwd
from pathlib import Path

from pymongo.errors import PyMongoError

from deploy.backup.encryption import Unreadable
from deploy.backup.settings import BadSettings
from deploy.backup.snapshot import SnapshotExpired
from shared.outgoing.faults import OutgoingFault
from shared.pages import Bilingual
from shared.storage.format import Unfit

INTERRUPTED = Bilingual("备份中途被终止。", "It was stopped before it finished.")
DAMAGED = Bilingual(
    "备份文件写入后校验不一致，请检查存储设备。",
    "The file differed when it was read back: check the storage.",
)


class BackupFailed(Exception):
    """Raised with a cause that is safe to show and to log."""

    def __init__(self, cause: Bilingual) -> None:
        super().__init__(cause.en)
        self.cause = cause


def no_space(folder: Path | str) -> Bilingual:
    return Bilingual(
        f"{folder} 所在磁盘空间不足，请清理或扩容。",
        f"The disk of {folder} is too full: free some space or enlarge it.",
    )


def not_mounted(folder: Path | str) -> Bilingual:
    return Bilingual(
        f"文件夹 {folder} 不存在或其磁盘未挂载，请创建或挂载。",
        f"The folder {folder} is missing or its disk is not mounted: create or mount it.",
    )


def _unwritable(error: OSError, folder: Path | str) -> Bilingual:
    if error.errno == errno.EROFS:
        return Bilingual(
            f"{folder} 为只读，请以可写方式挂载，或改用其他文件夹。",
            f"{folder} is read-only for Kindhours: mount it for writing, or choose another folder.",
        )
    try:
        user = pwd.getpwuid(os.geteuid()).pw_name
    except KeyError:  # in a container
        user = str(os.geteuid())
    return Bilingual(
        f"系统以用户 {user} 运行，无权写入 {folder}。请改用属于该用户的文件夹，或授予其写入权限。",
        f"Kindhours runs as the user {user}, who may not write to {folder}: choose a folder "
        "that this user owns, or give it access.",
    )


def explain_output(error: OSError, target: Path, command: str) -> str:
    """Say why ``kindhours COMMAND TARGET`` could not write its file, and what to do."""
    if error.errno is None:
        return str(error)
    if str(target) == "-":
        return explain(error, "the output").en
    # Unlike Path.is_dir, this does not raise inside a closed folder.
    folder = (target if os.path.isdir(target) else target.parent).absolute()  # noqa: PTH112
    if error.errno in (errno.ENOENT, errno.ENOTDIR):
        return not_mounted(folder).en
    advice = f" Or let your shell write the file: kindhours {command} - > FILE"
    return explain(error, folder).en + (advice if isinstance(error, PermissionError) else "")


def explain(error: Exception, folder: Path | str) -> Bilingual:
    """Describe an error without quoting it, as its text may contain a password."""
    match error:
        case BackupFailed():
            cause = error.cause
        case BadSettings():
            cause = Bilingual(f"设置有误：{error.names}。", f"{error}.")
        case OutgoingFault():
            cause = Bilingual(error.zh, error.en)
        case Unreadable():
            cause = DAMAGED
        case OSError(errno=errno.ENOSPC | errno.EDQUOT):
            cause = no_space(folder)
        case OSError(errno=errno.EACCES | errno.EPERM | errno.EROFS):
            cause = _unwritable(error, folder)
        case OSError(errno=int(number)):
            code = errno.errorcode.get(number, number)
            cause = Bilingual(
                f"读写 {folder} 出错（{code}），请检查磁盘。",
                f"Reading or writing {folder} failed ({code}): check the disk.",
            )
        case SnapshotExpired() | Unfit():
            cause = Bilingual(
                f"数据库无法提供完整数据（{error}）。", f"The database reports: {error}."
            )
        case PyMongoError():
            cause = Bilingual("数据库没有响应。", "The database did not respond.")
        case _:
            kind = type(error).__name__
            cause = Bilingual(
                f"发生意外错误（{kind}）。", f"An unexpected error occurred ({kind})."
            )
    return cause
