"""Rules for the organisation tree: cities, counties, towns, villages, grids and units.

A grid (网格) is a neighbourhood within a village, and a unit (单位) is a workplace. A path lists
the organisation IDs from the root of the tree downwards, as "/id/id/".
"""

import re
import unicodedata
from collections.abc import Callable, Sequence
from typing import Any

from services.volunteers.core.records.domain.types import FormerParent, Organisation
from shared.refusal import Conflict, Invalid

# Highest first. A child may skip levels, so a village can lie directly under a county.
LEVELS = ("city", "county", "town", "village", "grid", "unit")
MAX_DEPTH = 12
# The largest subtree that one transaction moves or closes; see TooManyBelow.
MAX_DESCENDANTS = 5_000
_CODE_PATTERNS = {
    "city": re.compile(r"\d{4}(00)?"),
    "county": re.compile(r"\d{6}"),
    "town": re.compile(r"\d{9}"),
    "village": re.compile(r"\d{12}"),
    "grid": re.compile(r"\d{15,18}"),
}
_AREA = re.compile(r"\d{6}|\d{9}|\d{12}")


class LevelMisplaced(Invalid):
    zh = (
        "所选层级不能设在这个上级下面。层级从高到低是：市、区县、镇街、村（社区）、网格；"
        "“单位”的下级只能是“单位”。"
    )
    en = (
        "This level is not allowed under the selected parent. The order is city, "
        "county, town, village, grid. A unit can only contain other units."
    )


class CodeUnknown(Invalid):
    zh = "区划代码不正确：市6位、区县6位、镇街9位、村（社区）12位，且前6位须是现行行政区划代码。"
    en = (
        "Enter a valid area code: 6 digits for a city or county, 9 for a town or 12 for "
        "a village. The first 6 must be a current GB/T 2260 code."
    )


class AreaMissing(Invalid):
    zh = "请填写居住地的区划代码：区县6位、镇街9位或村（社区）12位。"
    en = "Enter the area code of the place of residence: 6, 9 or 12 digits."


class OrganisationClosed(Conflict):
    zh = "该组织已停用，请选择其他组织。"
    en = "This organisation is closed. Choose another."


class OrganisationMerged(Conflict):
    zh = "该组织已合并到其他组织。如需移动或启用，请先在“机构合并承接”中撤销合并。"
    en = "This organisation was merged into another. To move or reopen it, revoke the merger first."


class ParentClosed(Conflict):
    zh = "上级组织已停用，请先启用上级组织。"
    en = "The parent organisation is closed. Reopen it first."


class MovedUnderItself(Invalid):
    zh = "不能把组织移到它自己或它的下级之下。"
    en = "You cannot move an organisation under itself or one of its sub-organisations."


class TreeTooDeep(Invalid):
    zh = "组织层级过深，最多{deepest}级。"
    en = "Organisations can be nested up to {deepest} levels deep."


class TooManyBelow(Conflict):
    """Raised when a subtree is too large to move or close atomically."""

    zh = "该组织之下超过{most}个组织，不能一次全部移动或停用。请先逐个处理它的直属下级。"
    en = (
        "This organisation has more than {most} sub-organisations, too many to move or "
        "close at once. Move or close its direct sub-organisations first."
    )


class OrganisationExists(Conflict):
    zh = "同一上级下已有同名组织，或该区划代码已被使用。"
    en = (
        "An organisation with this name already exists under this parent, or the area code "
        "is already in use."
    )


def build_path(organisation_id: str, parent: Organisation | None) -> str:
    """Return the materialised path "/id/id/…/" from the root to the organisation."""
    return (parent["path"] if parent else "/") + organisation_id + "/"


def record_move(history: Sequence[FormerParent], parent_id: str, year: int) -> list[FormerParent]:
    """Return ``former_parents`` after the organisation leaves ``parent_id`` in ``year``.

    A whole year counts under the parent at its end. So a move in 2026 records the old parent up to
    2025, and a second move in 2026 adds nothing.
    """
    if history and history[-1]["last_year"] >= year - 1:
        return [*history]
    return [*history, {"last_year": year - 1, "parent_id": parent_id}]


def split_path(path: str) -> list[str]:
    """Return the organisation IDs in a path, root first."""
    return path.strip("/").split("/")


def check_placement(level: str, parent: Organisation | None) -> None:
    """Check that ``level`` is allowed under ``parent``.

    Raises LevelMisplaced, ParentClosed, TreeTooDeep.
    """
    if parent is None:
        return
    if parent["status"] != "active":
        raise ParentClosed(field="parent_id")
    if len(split_path(parent["path"])) >= MAX_DEPTH:
        raise TreeTooDeep(field="parent_id", deepest=MAX_DEPTH)
    parent_level = parent["level"]
    if level == "unit":
        allowed = parent_level != "grid"
    else:
        allowed = parent_level != "unit" and LEVELS.index(parent_level) < LEVELS.index(level)
    if not allowed:
        raise LevelMisplaced(field="level")


def check_move(node: Organisation, parent: Organisation, deepest_below: int) -> None:
    """Check that ``node`` can move under ``parent``.

    ``deepest_below`` is the number of levels below the node. Raises MovedUnderItself,
    LevelMisplaced, ParentClosed, TreeTooDeep.
    """
    if parent["path"].startswith(node["path"]):
        raise MovedUnderItself(field="parent_id")
    check_placement(node["level"], parent)
    if len(split_path(parent["path"])) + 1 + deepest_below > MAX_DEPTH:
        raise TreeTooDeep(field="parent_id", deepest=MAX_DEPTH)


def parse_area_code(
    level: str, text: str | None, is_known_district: Callable[[str], bool]
) -> str | None:
    """Validate an optional area code, padding a city's to six digits. Raises CodeUnknown."""
    if text is None:
        return None
    digits = _normalise_digits(text)
    pattern = _CODE_PATTERNS.get(level)
    if pattern is None or not pattern.fullmatch(digits):
        raise CodeUnknown(field="code")
    padded = digits.ljust(6, "0")
    if not is_known_district(padded[:6]):
        raise CodeUnknown(field="code")
    return padded


def parse_residence_code(text: str, is_known_district: Callable[[str], bool]) -> str:
    """Validate the code of a district, town or village of residence.

    Raises AreaMissing, CodeUnknown.
    """
    digits = _normalise_digits(text)
    if not digits:
        raise AreaMissing(field="residence_code")
    if not _AREA.fullmatch(digits) or not is_known_district(digits[:6]):
        raise CodeUnknown(field="residence_code")
    return digits


def event_payload(node: Organisation) -> dict[str, Any]:
    """Build the payload of the organisation_changed event."""
    return {
        "organisation_id": node["_id"],
        **{key: node[key] for key in ("name", "level", "code", "parent_id", "path")},
        **{key: node[key] for key in ("status", "revision")},
        "successor_id": merger["successor_id"] if (merger := node.get("merger")) else None,
        "former_parents": node.get("former_parents", []),
        **({"hold": node["hold"]} if "hold" in node else {}),
        # A missing key means the day of creation, whereas "" means unknown, so no default is added.
        **({"founded_on": node["founded_on"]} if "founded_on" in node else {}),
    }


def _normalise_digits(text: str) -> str:
    return re.sub(r"\s", "", unicodedata.normalize("NFKC", text))


def final_successor(key: str, get: Callable[[str], Organisation]) -> Organisation:
    """Return the organisation with this id or, if it was merged, the one that has its members."""
    node = get(key)
    while merger := node.get("merger"):
        node = get(merger["successor_id"])
    return node
