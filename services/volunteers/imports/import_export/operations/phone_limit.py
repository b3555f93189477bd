"""Keep a list from putting more accounts on one phone than the settings allow."""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress

from services.volunteers.context import Context
from services.volunteers.core.people.domain.volunteers import PhoneOverused
from services.volunteers.core.registration.operations.cells import parse_phones
from shared.imports.importer import ParsedRow
from shared.imports.questions import unknown_value
from shared.parsing.phones import PhoneUnreadable


class PhoneLimit:
    """The accounts on each phone of one file. ``known`` returns the keys that are registered."""

    def __init__(self, context: Context, known: Callable[[Sequence[str]], set[str]]) -> None:
        self._context = context
        self._store = context.store
        self._known = known
        self._phones: Counter[str] = Counter()
        # By phone, the keys of each earlier row that would add an account to it.
        self._pending_by_phone: dict[str, list[Sequence[str]]] = {}

    def load(self, rows: Sequence[ParsedRow]) -> None:
        """Prefetch how many accounts use each of a batch's phone numbers."""
        phones: set[str] = set()
        for text in filter(None, (row.values["phone"] for row in rows)):
            with suppress(PhoneUnreadable):
                phones.update(parse_phones(text, self._context.settings.phone_region)[:1])
        # The union keeps the larger count, so a phone in several batches is not counted twice.
        self._phones |= self._store.import_lookups.phone_counts(phones)

    def check(self, phone: str, keys: Sequence[str], row: ParsedRow) -> None:
        """Raise PhoneOverused if a new volunteer would exceed the accounts allowed per phone."""
        limit = self._context.settings.phone_accounts
        registered = self._phones[phone]
        pending = self._pending_by_phone.setdefault(phone, [])
        if registered + len(pending) >= limit and not self._known(keys):
            # Earlier rows about registered people add no account to the phone.
            new = [others for others in pending if not self._known(others)]
            if registered + len(new) >= limit:
                blank = ("", "这是公用电话，都不填", "It is a shared phone: leave it out")
                question = unknown_value("phone", row.values["phone"], [blank])
                raise PhoneOverused(field="phone", most=limit).asking(question)
        pending.append(keys)
