"""Passwords at rest: Argon2id, with a bound on how many are hashed at once.

The standard profile is OWASP's minimum (19 MiB, two passes). The quick one is for rehearsals and
tests, where thousands register in a minute, and never for real people.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from threading import BoundedSemaphore

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from services.volunteers.domain.passwords import COMMONEST, PasswordTooCommon, check_password
from services.volunteers.domain.personal_data import PersonalData
from services.volunteers.store.phones import national
from services.volunteers.store.spelling import spellings
from shared.refusal import TooMany

_PROFILES = {
    "standard": PasswordHasher(time_cost=2, memory_cost=19 * 1024, parallelism=1),
    "quick": PasswordHasher(time_cost=1, memory_cost=256, parallelism=1),
}
_PATIENCE_SECONDS = 5.0
_FEWEST_GUESSES = 100_000  # months, at the pace that ``domain/patience.py`` leaves to a guesser
_LOOKED_AT = 20  # characters: what is hard to guess so far stays so, and more would take long


def personal_data(name: str, phone: str | None, born: date, *numbers: str) -> PersonalData:
    """Collect the data that a person's password must not be built from."""
    return PersonalData(spellings(name), [national(phone) if phone else "", *numbers], born)


def _is_weak(text: str) -> bool:
    from zxcvbn import zxcvbn  # 14 MB of words: only where passwords are set

    return not text or zxcvbn(text[:_LOOKED_AT], user_inputs=COMMONEST)["guesses"] < _FEWEST_GUESSES


class Passwords:
    """Hashes and checks passwords; ``workers`` at once, the rest wait or are told to come back."""

    def __init__(self, profile: str, workers: int) -> None:
        self._hasher = _PROFILES[profile]
        self._places = BoundedSemaphore(workers)
        self._nobody = self._hasher.hash("nobody has this password")

    def check(self, password: str, *, owner: PersonalData, field: str = "password") -> None:
        """Refuse a password that is easy to guess, also once the owner's data is taken out of it.

        Raises PasswordTooShort, PasswordTooLong, PasswordTooCommon.
        """
        check_password(password, field=field)
        remainder = owner.remainder(password)
        is_personal = owner.occurs_in(password) or (remainder is not None and _is_weak(remainder))
        if is_personal or _is_weak(password):
            raise PasswordTooCommon(field=field)

    def hash(self, password: str) -> str:
        """Raises TooMany when no place came free in time."""
        with self._place():
            return self._hasher.hash(password)

    def fits(self, password: str, stored: str | None) -> bool:
        """Whether this is the password. None takes as long and never fits, so that the time of
        an answer does not tell which accounts exist. Raises TooMany."""
        with self._place():
            try:
                self._hasher.verify(stored or self._nobody, password)
            except (VerificationError, InvalidHashError):
                return False
        return stored is not None

    def outdated(self, stored: str) -> bool:
        """Whether the profile changed since this was hashed."""
        return self._hasher.check_needs_rehash(stored)

    @contextmanager
    def _place(self) -> Iterator[None]:
        if not self._places.acquire(timeout=_PATIENCE_SECONDS):
            raise TooMany(seconds=2)
        try:
            yield
        finally:
            self._places.release()
