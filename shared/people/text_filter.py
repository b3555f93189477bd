"""The filter for an activity's typed texts, for each kind of reader."""

import re
from collections.abc import Set
from dataclasses import dataclass

from shared.parsing.personal_numbers import HIDDEN, ID_NUMBER, digits_of, replace_mobile_numbers
from shared.parsing.text import clean_text
from shared.people.shared_text import Censor

_SEPARATORS = " /、,，;；或"  # between the numbers of a contact line
_DIALABLE = re.compile(r"\d{4}")


@dataclass(frozen=True, slots=True)
class TextFilter:
    """Each method returns a text exactly as it was typed if it has nothing to hide."""

    censor: Censor
    hidden_phones: Set[str]  # see ``to_digits``

    def for_public(self, text: str) -> str:
        """Hide the protected names and all personal numbers, as a poster does."""
        return _unless_unchanged(self.censor.clean(text), text)

    def for_participants(self, text: str) -> str:
        """Keep the phone numbers that a volunteer with a place may need, such as the driver's.

        Anybody can register and sign up, so the numbers in ``hidden_phones`` stay hidden.

        >>> text_filter = TextFilter(Censor({"陈丽华"}), {"13912345678"})
        >>> text_filter.for_participants("陈丽华139 1234 5678，司机13700001111")
        '一名志愿者***，司机13700001111'
        """
        cleaned = self.hide_people(ID_NUMBER.sub(HIDDEN, clean_text(text)))
        return _unless_unchanged(cleaned, text)

    def hide_people(self, text: str) -> str:
        """Hide only the protected names and phones, in a text that has numbers of our own."""
        cleaned = replace_mobile_numbers(clean_text(text), self._hide_protected_phone)
        return _unless_unchanged(self.censor.hide_names(cleaned), text)

    def for_contact(self, contact: str) -> str | None:
        """Clean a contact line. Return None if it has lost its only number.

        >>> TextFilter(Censor(), {"13912345678"}).for_contact("0575-85123456 / 13912345678")
        '0575-85123456'
        """
        cleaned = self.for_participants(contact)
        if cleaned == contact or HIDDEN not in cleaned:
            return cleaned
        parts = (part.strip(_SEPARATORS) for part in cleaned.split(HIDDEN))
        return " / ".join(filter(_DIALABLE.search, parts)) or None

    def _hide_protected_phone(self, match: re.Match[str]) -> str:
        # One match may be several numbers that were pasted without anything between them.
        digits = digits_of(match[0])
        is_protected = any(phone in digits for phone in self.hidden_phones)
        return HIDDEN if is_protected else match[0]


def _unless_unchanged(cleaned: str, typed: str) -> str:
    """Keep invisible characters, such as those within an emoji, where they disguise nothing."""
    return typed if cleaned == clean_text(typed) else cleaned
