"""Decide whether two volunteer profiles with similar names probably belong to one person."""

from services.volunteers.domain.merges import has_document
from services.volunteers.domain.records import Volunteer

REASONS = ("name", "pinyin", "phone", "birth_date", "no_document")
_MAX_ESTIMATE_ERROR_YEARS = 15


def duplicate_reasons(first: Volunteer, second: Volunteer) -> list[str]:
    """Return the evidence for two records whose names sound alike, or [] if it is too weak.

    Families share phones and villages share names, so no single match is enough. A walk-in's
    name is written down by ear and their age is estimated.
    """
    if second["_id"] in first.get("not_duplicates", ()):
        return []
    is_estimated = bool(first.get("by_name_only") or second.get("by_name_only"))
    years_apart = abs(int(first["birth_date"][:4]) - int(second["birth_date"][:4]))
    upper, lower = sorted((first["organisation_path"], second["organisation_path"]))
    same_name = first["name"].casefold().split() == second["name"].casefold().split()
    same_phone = bool(first["phone"]) and first["phone"] == second["phone"]
    same_birth = not is_estimated and first["birth_date"] == second["birth_date"]
    lacks_document = not (has_document(first) and has_document(second))
    if lacks_document:
        is_plausible = (
            first["sex"] == second["sex"]
            and years_apart <= (_MAX_ESTIMATE_ERROR_YEARS if is_estimated else 1)
            and lower.startswith(upper)
        )
        is_likely = same_phone or same_birth or (is_plausible and (same_name or is_estimated))
    else:
        is_likely = same_name + same_phone + same_birth >= 2
    evidence = (same_name, not same_name, same_phone, same_birth, lacks_document)
    return [name for name, holds in zip(REASONS, evidence, strict=True) if holds and is_likely]


def survivor_rank(person: Volunteer) -> tuple[bool, bool, bool, bool, bool, float]:
    """Return a sort key that is higher for the record that is better to keep."""
    return (
        person["status"] == "active",
        bool(person["grants"]),
        has_document(person),
        not person.get("by_name_only"),
        bool(person["password_hash"]),
        -person["created_at"].timestamp(),
    )
