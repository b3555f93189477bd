"""Find identity numbers that are stored as part of a volunteer's name."""

from deploy.verify.readers import Db
from shared.parsing.identity_numbers import redact


def find_identity_numbers_in_names(volunteers: Db) -> list[str]:
    """Describe each affected record and where to correct it, without repeating the number."""
    people = volunteers["people"].find({"name": {"$regex": r"\d{6}"}}, {"name": 1})
    return [
        f"姓名中含有证件号码 · identity number in a name: {redact(person['name'])}"
        f" → /office/people/{person['_id']}/change"
        for person in people
        if redact(person["name"]) != person["name"]
    ]
