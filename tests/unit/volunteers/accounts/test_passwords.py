"""Password rules, hashing, and the delay after failed attempts."""

from datetime import date
from threading import Thread

import pytest

from services.volunteers.core.accounts.domain import (
    MAX_DELAY_SECONDS,
    PasswordTooCommon,
    PasswordTooLong,
    PasswordTooShort,
    check_password,
    delay_after,
)
from services.volunteers.core.accounts.store.passwords import Passwords, personal_data


def test_common_short_and_long_passwords_are_refused() -> None:
    check_password("八个字的好密码呀")
    for bad in ("password", "Password", "11111111", "Woaini1314"):
        with pytest.raises(PasswordTooCommon):
            check_password(bad)
    with pytest.raises(PasswordTooShort):
        check_password("seven77")
    with pytest.raises(PasswordTooLong):
        check_password("x1" * 65)


def test_delay_doubles_up_to_a_limit() -> None:
    assert [delay_after(tries) for tries in (1, 4, 5, 6, 7, 8)] == [0, 0, 1, 2, 4, 8]
    assert delay_after(10_000) == MAX_DELAY_SECONDS


def test_password_is_hashed_and_verified() -> None:
    quick = Passwords("quick", workers=2)
    stored = quick.hash("八个字的好密码呀")
    assert quick.verify("八个字的好密码呀", stored)
    assert not quick.verify("else", stored)
    assert not quick.verify("nobody has this password", None)
    assert not quick.verify("x", "no hash")
    assert not quick.needs_rehash(stored)
    assert Passwords("standard", 1).needs_rehash(stored)


def test_the_standard_profile_is_no_weaker_than_owasp_asks() -> None:
    stored = Passwords("standard", 1).hash("八个字的好密码呀")
    assert stored.startswith("$argon2id$v=19$m=19456,t=2,p=1$")


@pytest.mark.parametrize(
    "password",
    ["Password1!", "P@ssw0rd123", "zaq12wsx", "Charlie1", "19900101", "Ab123456", "woaini13145"],
)
def test_common_password_is_refused(password: str) -> None:
    with pytest.raises(PasswordTooCommon):
        Passwords("quick", 1).check(password, owner=personal_data("王芳", None, date(1970, 1, 2)))


@pytest.mark.parametrize(
    "password",
    ["ai-xin-00000042", "fulian-hu-zhen", "春风十里不如你啊", "horse battery 7"],
)
def test_uncommon_password_is_accepted(password: str) -> None:
    Passwords("quick", 1).check(password, owner=personal_data("王芳", None, date(1970, 1, 2)))


def test_concurrent_hashing_is_limited() -> None:
    standard = Passwords("standard", workers=1)
    running: list[int] = []
    concurrency: list[int] = []
    hasher = standard._hasher

    class CountingHasher:
        def hash(self, password: str) -> str:
            running.append(1)
            concurrency.append(len(running))
            digest = hasher.hash(password)
            running.pop()
            return digest

    standard._hasher = CountingHasher()  # type: ignore[assignment]
    threads = [Thread(target=standard.hash, args=("八个字的好密码呀",)) for _ in range(6)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert concurrency == [1] * 6


@pytest.mark.parametrize(
    ("password", "cause"),
    [
        ("guixiang1964ok", "your name and date of birth."),
        ("tea-13957504462", "your phone number."),
        ("tea-33062119", "your ID number."),
        ("P@ssw0rd123", "too common"),
    ],
)
def test_refusal_names_its_cause(password: str, cause: str) -> None:
    owner = personal_data("王桂香", "+8613957504462", date(1964, 3, 8), "330621196403081220")
    with pytest.raises(PasswordTooCommon) as refusal:
        Passwords("quick", 1).check(password, owner=owner)
    assert cause in refusal.value.text("en")
