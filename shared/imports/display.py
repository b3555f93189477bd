"""The view models of an import job on its pages.

A job's ``state`` is "waiting" (being checked), "writing", "done", "refused" or "failed". A
``dry_run`` stores no rows. ``accepted`` counts the new valid rows, ``refused`` the invalid ones,
``done`` those checked so far, and ``undo_left`` the changes that an undo could not take back.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from shared.imports.jobs import has_nothing_new
from shared.imports.rows import RowLocation
from shared.imports.undo.state import is_undoing
from shared.pages.words import Bilingual, t
from shared.storage.mongo import Document


class JobStatus(NamedTuple):
    label: Bilingual
    tone: str


_AWAITING = JobStatus(Bilingual("待确认", "Awaiting confirmation"), "warning")
_NOTHING_NEW = JobStatus(Bilingual("没有新内容", "Nothing new"), "secondary")
_CHECKED = JobStatus(Bilingual("仅作检查", "Checked only"), "secondary")
_DISCARDED = JobStatus(Bilingual("已放弃", "Discarded"), "secondary")
_UNDOING = JobStatus(Bilingual("正在撤销", "Undoing"), "info")
_UNDONE = JobStatus(Bilingual("已撤销", "Undone"), "secondary")
_PARTLY_UNDONE = JobStatus(Bilingual("部分撤销", "Partly undone"), "warning")
_STATUSES = {
    "waiting": JobStatus(Bilingual("正在检查", "Checking"), "info"),
    "writing": JobStatus(Bilingual("正在导入", "Importing"), "info"),
    "refused": JobStatus(Bilingual("有错误，未导入", "Errors found, nothing imported"), "danger"),
    "failed": JobStatus(Bilingual("未能完成", "Failed"), "danger"),
}


PEOPLE_IMPORT = ("/office/people/import", Bilingual("导入志愿者", "Import volunteers"))
_HOURS = ("/office/people/import-hours", Bilingual("导入历史时长", "Import earlier hours"))
_NEXT_STEPS = {
    "organisations": PEOPLE_IMPORT,
    "teams": PEOPLE_IMPORT,
    "volunteers": ("/office/people?sort=newest", Bilingual("查看志愿者", "View volunteers")),
    "activities": ("/organise", Bilingual("查看活动", "View activities")),
    "families": ("/desk/families", Bilingual("查看家庭", "View families")),
    "committee": ("/desk/committee", Bilingual("查看名册", "View roster")),
    "places": ("/desk/places", Bilingual("查看阵地", "View venues")),
}
_OTHER_RECORDS = ("/office/move-in", Bilingual("迁入其他数据", "Move in other records"))
FAMILY_IMPORT = ("/desk/families/import", Bilingual("导入家庭", "Import families"))
# An import's name, its link, and patterns for its usual headings. A sheet with 姓名 (name) and 时长
# (hours) matches two patterns of "hours", so it probably belongs in that import.
_TYPICAL_HEADINGS = (
    ("families", FAMILY_IMPORT, ("户主", "家庭|困难", "人口|收入|致贫")),
    ("hours", _HOURS, ("姓名|人员|(?i:name)", "时长|时数|(?i:hours)")),
    ("volunteers", PEOPLE_IMPORT, ("性别|(?i:sex)", "出生|年龄|(?i:birth)", "政治面貌|特长|民族")),
)
# An optional sheet name, then row numbers: "2018年 3–5, 9".
_RANGES = re.compile(r"(?:(.*?) )??(\d+(?:–\d+)?(?:, \d+(?:–\d+)?)*(?: …)?)")


def suggest_import(name: str, headings: Sequence[str]) -> tuple[str, Bilingual] | None:
    """Return the link to another import, if two of the headings are typical of it."""
    text = " ".join(headings)
    if name in ("families", "committee") and not re.search("志愿|时长|时数|特长|户主", text):
        return None  # any list of people has their sex and age
    for other, link, patterns in _TYPICAL_HEADINGS:
        if sum(bool(re.search(pattern, text)) for pattern in patterns) > 1:
            return None if other == name else link
    return None


def word_rows(rows: str, most: int | None = None) -> str:
    """Put rows as the API lists them, such as "2018年 3–5; 2019年 4", into words."""
    matches = filter(None, map(_RANGES.fullmatch, rows.split("; ")))
    locations = [RowLocation(match[1] or "", match[2]) for match in matches]
    words = (
        t(f"{location:zh}", f"{'row' if str(location.rows).isdecimal() else 'rows'} {location}")
        for location in locations[:most]
    )
    return t("；", "; ").join(words) + " …" * (len(locations) > (most or len(locations)))


def find_next_step(job: Document) -> tuple[str, Bilingual]:
    """Return the link that a completed import offers."""
    return _NEXT_STEPS.get(job["name"], _OTHER_RECORDS)


def describe_status(job: Document, is_undecided: bool, done_label: Bilingual) -> JobStatus:
    """Return the job's badge. ``done_label`` is the importer's word for a completed job.

    ``is_undecided`` marks a preview that can still be confirmed. It is tested before "refused",
    because a preview with invalid rows has that state too.
    """
    if job["state"] in ("waiting", "writing", "failed"):
        return _STATUSES[job["state"]]
    if job.get("discarded_at"):
        return _DISCARDED
    if is_undoing(job):
        return _UNDOING
    if job.get("undone_at"):
        return _PARTLY_UNDONE if job["undo_left"] else _UNDONE
    if is_undecided:
        return _NOTHING_NEW if has_nothing_new(job) else _AWAITING
    if job["state"] == "refused":
        return _STATUSES["refused"]
    return _CHECKED if job["dry_run"] else JobStatus(done_label, "success")


def count_imported(job: Document) -> int:
    """Return the number of rows that were stored; a check or a refused file stores none."""
    return 0 if job["dry_run"] or job["state"] in ("refused", "failed") else int(job["accepted"])


def word_not_imported(job: Document) -> str:
    """Say how many rows a completed import refused, or return "" if it refused none."""
    if not (count := job["refused"]):
        return ""
    return t(
        f"有 {count:,} 行没有导入，原因见下方。改正后可重新上传。",
        f"Rows not imported: {count:,}. Correct the errors below and upload the file again.",
    )


def count_progress(job: Document) -> tuple[int, int]:
    """Return the rows processed and the rows in all, for a running job."""
    if job["state"] == "writing":
        return job["written"], max(job["accepted"], job["written"])
    return job["done"], job["total"]
