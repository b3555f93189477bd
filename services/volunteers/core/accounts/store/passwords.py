"""Password strength checks and Argon2id hashing with bounded concurrency.

The standard profile is OWASP's minimum (19 MiB, two passes). The quick profile is only for demos
and tests, never for production.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from threading import BoundedSemaphore

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from services.volunteers.core.accounts.domain import (
    COMMON_PASSWORDS,
    PasswordTooCommon,
    PersonalData,
    check_password,
)
from services.volunteers.core.records.store.spelling import spellings
from shared.memory import release_free_memory_soon
from shared.parsing.phones import national_digits
from shared.refusal import TooMany

_PROFILES = {
    "standard": PasswordHasher(time_cost=2, memory_cost=19 * 1024, parallelism=1),
    "quick": PasswordHasher(time_cost=1, memory_cost=256, parallelism=1),
}
_SLOT_TIMEOUT_SECONDS = 5.0
_MIN_GUESSES = 100_000  # months of guessing under the sign-in rate limits
_SCORED_LENGTH = 20  # characters: a strong prefix is enough, and scoring more is slow


def personal_data(
    name: str, phone: str | None, born: date | str, id_number: str = "", number: str = ""
) -> PersonalData:
    """Collect the data that a person's password must not be built from."""
    return PersonalData(
        spellings(name), [national_digits(phone) if phone else "", id_number, number], str(born)
    )


def _is_weak(text: str) -> bool:
    from zxcvbn import zxcvbn  # imported lazily: its word lists take 14 MB

    return (
        not text
        or zxcvbn(text[:_SCORED_LENGTH], user_inputs=COMMON_PASSWORDS)["guesses"] < _MIN_GUESSES
    )


class Passwords:
    """A password hasher that runs at most ``workers`` hashes at a time."""

    def __init__(self, profile: str, workers: int) -> None:
        self._hasher = _PROFILES[profile]
        self._slots = BoundedSemaphore(workers)
        self._dummy_hash = self._hasher.hash("nobody has this password")

    def check(self, password: str, *, owner: PersonalData, field: str = "password") -> None:
        """Reject a password that is easy to guess, with or without the owner's personal data.

        Raises PasswordTooShort, PasswordTooLong, PasswordTooCommon.
        """
        check_password(password, field=field)
        remainder = owner.remainder(password)
        if owner.occurs_in(password) or (remainder is not None and _is_weak(remainder)):
            raise PasswordTooCommon(field=field).naming(owner.details_in(password))
        if _is_weak(password):
            raise PasswordTooCommon(field=field)

    def hash(self, password: str) -> str:
        """Hash a password. Raises TooMany if no worker slot becomes free in time."""
        with self._acquire_slot():
            return self._hasher.hash(password)

    def verify(self, password: str, stored: str | None) -> bool:
        """Return whether the password matches the stored hash. Raises TooMany.

        For None, a dummy hash is checked so that timing does not reveal which accounts exist.
        """
        with self._acquire_slot():
            try:
                self._hasher.verify(stored or self._dummy_hash, password)
            except (VerificationError, InvalidHashError):
                return False
        return stored is not None

    def needs_rehash(self, stored: str) -> bool:
        """Return whether the hash was made with different parameters."""
        return self._hasher.check_needs_rehash(stored)

    @contextmanager
    def _acquire_slot(self) -> Iterator[None]:
        if not self._slots.acquire(timeout=_SLOT_TIMEOUT_SECONDS):
            raise TooMany(seconds=2)
        try:
            yield
        finally:
            self._slots.release()
            release_free_memory_soon()  # the heap would keep several buffers of 19 MiB
