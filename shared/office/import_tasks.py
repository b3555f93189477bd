"""The task of confirming a previewed import, which several services have."""

from shared.imports import jobs
from shared.language.english import agree
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import now, t
from shared.security.auth import Identity
from shared.storage.mongo import Db

_MAX_COUNT = 100


def list_import_tasks(kind: TaskKind, importer: str, by: Identity, database: Db) -> list[Task]:
    """List the importer's previews in the caller's organisations. Each is due when it expires."""
    paths = by.paths("coordinator")
    previews = jobs.list_pending_previews(database, importer, paths, now(), _MAX_COUNT)
    tasks = (
        kind.task(
            job["_id"],
            f"{kind.label}{t('：', ': ')}{job['file_name']}",
            t(f"{job['total']} 行", agree(f"{job['total']} row[s]", job["total"])),
            t("确认后才会导入", "not imported until you confirm"),
            href=f"{kind.href}/{job['_id']}",
            actions=_list_actions(f"{kind.href}/{job['_id']}"),
            due=job["kept_until"],
        )
        for job in previews
    )
    return kind.shorten(tasks, is_capped=len(previews) == _MAX_COUNT)


def _list_actions(href: str) -> list[Action]:
    question = t(
        "放弃这次导入？上传的文件和所作的修改将删除。",
        "Discard this import? The uploaded file and your corrections will be deleted.",
    )
    discard = Action(t("放弃", "Discard"), href, {"discard": "on"}, question)
    return [Action(t("办理", "Open"), href), discard]
