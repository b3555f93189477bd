"""Sample rows for volunteer imports, and a summary of a job's result."""

from shared.parsing.identity_numbers import check_character
from shared.storage.mongo import Document

TOWN, VILLAGE, OTHER = "aa" * 12, "ab" * 12, "bb" * 12
HEADER = ("姓名", "性别", "出生日期", "证件号码", "居住区域代码", "手机号", "本人同意")


def card(index: int, born: str = "19800201") -> str:
    """Return a valid identity number; an even ``index`` gives a woman's."""
    seventeen = f"110101{born}{index:03}"
    return seventeen + check_character(seventeen)


def person_row(index: int = 2, **overrides: str) -> tuple[str, ...]:
    """Return a valid row for ``HEADER``, with some cells overridden."""
    usual = ("王小芳", "女", "1980-02-01", card(index), "310101", f"138{index:08}", "是")
    return tuple((dict(zip(HEADER, usual, strict=True)) | overrides).values())


def counts(job: Document) -> tuple[str, int, int, int]:
    """Return the job's state and its accepted, duplicate and refused row counts."""
    return job["state"], job["accepted"], job["repeated"], job["refused"]
