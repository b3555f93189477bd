"""Repeat in a download the page's note on the organisations that an earlier year leaves out."""

from shared.pages.words import t
from shared.replicas.volunteers import Replicas


def describe_kept_apart(replicas: Replicas, path: str, year: int) -> str:
    """Name the organisations that came under ``path`` after ``year``, or return "" for none."""
    names = t("、", ", ").join(row["name"] for row in replicas.joined_since(path, year))
    if not names:
        return ""
    return t(
        f"注：以下单位在{year}年之后才并入，当年的数据单独统计：{names}。",
        f"Note: these joined after {year}, so their figures for it are kept apart: {names}.",
    )
