"""Give the sealed file to an administrator of the top organisation, who authenticates again.

The file is an encrypted copy of the installation's secrets, which deploy/backup/sealing.py makes
and this service cannot decrypt. It is *on offer* until somebody confirms having stored it.
"""

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import confirm_password
from services.volunteers.core.accounts.operations.second_factors import check_one_time_code
from services.volunteers.core.accounts.operations.tokens import build_identity
from services.volunteers.workspace.secrets_file.store import load_offer
from shared.observability.logs import logger
from shared.refusal import Conflict
from shared.security.auth import Identity


class SecretsOfExample(Conflict):
    zh = "示例不提供密钥文件。正式使用时，系统管理员在这里下载。"
    en = "The example has no secrets file. In a real office, the administrator downloads it here."


class SecretsNotReady(Conflict):
    zh = "密钥文件尚未生成。请一分钟后再试；仍然没有的，请运维人员开启自动备份。"
    en = (
        "The file is not ready yet. Try again in a minute, then ask whoever runs the server to "
        "turn on automatic backups."
    )


class SecretsAlreadyStored(Conflict):
    zh = "已有人确认保存了密钥文件，不能再下载。如果文件丢失，请运维人员重新导出。"
    en = (
        "Someone has confirmed that the secrets file is stored, so it cannot be downloaded "
        "again. If it is lost, ask whoever runs the server for a new copy."
    )


def require_file(actor: Identity, context: Context, *, is_example: bool) -> str:
    """Return the file if it is on offer to the caller. Raises OutOfScope and the errors above."""
    store = context.store
    # Check the token's roles and the stored ones, since a token may be out of date.
    for identity in (actor, build_identity(store.people.get(actor.volunteer_id))):
        identity.must_reach("administrator", store.organisations.root()["path"])
    if is_example:
        raise SecretsOfExample
    offer = load_offer(store.database)
    if offer and offer["content"]:
        return offer["content"]
    raise SecretsAlreadyStored if offer and offer["confirmed_at"] else SecretsNotReady


def download_secrets(
    password: str,
    one_time_code: str | None = None,
    *,
    address: str,
    is_example: bool,
    actor: Identity,
    context: Context,
) -> str:
    """Log the download and return the file.

    Raises the errors of require_file, confirm_password and check_one_time_code.
    """
    store = context.store
    by = actor.volunteer_id
    at = context.clock()
    content = require_file(actor, context, is_example=is_example)
    confirm_password(password, actor=actor, context=context, always=True)
    if (person := store.people.get(by)).get("second_factor"):
        check_one_time_code(person, one_time_code, address, store=store, at=at)
    store.accesses.append(by, at, {"about": [by], "what": "secrets_file"})
    logger().warning("secrets file downloaded", volunteer_id=by)
    return content
