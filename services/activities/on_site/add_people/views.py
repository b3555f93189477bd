"""Say why somebody on file is no longer a volunteer."""

from shared.pages import t
from shared.storage.mongo import Document


def describe_departure(person: Document) -> str:
    if person.get("closed") == "deceased":
        return t("已去世", "has died")
    return t("已退出", "has left")
