"""Password rules, hashing, and the delay after failed attempts."""

from datetime import date
from threading import Thread

import pytest

from services.volunteers.accounts.domain import (
    MAX_DELAY_SECONDS,
    PasswordTooCommon,
    PasswordTooLong,
    PasswordTooShort,
    check_password,
    delay_after,
)
from services.volunteers.accounts.store.passwords import Passwords, personal_data


def test_passwords() -> None:
    check_password("八个字的好密码呀")
    for bad in ("password", "Password", "11111111", "Woaini1314"):
        with pytest.raises(PasswordTooCommon):
            check_password(bad)
    with pytest.raises(PasswordTooShort):
        check_password("seven77")
    with pytest.raises(PasswordTooLong):
        check_password("x1" * 65)


def test_waiting_doubles_and_ends() -> None:
    assert [delay_after(tries) for tries in (1, 4, 5, 6, 7, 8)] == [0, 0, 1, 2, 4, 8]
    assert delay_after(10_000) == MAX_DELAY_SECONDS


def test_passwords_at_rest() -> None:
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
    "common",
    ["Password1!", "P@ssw0rd123", "zaq12wsx", "Charlie1", "19900101", "Ab123456", "woaini13145"],
)
def test_what_is_really_common_is_no_password(common: str) -> None:
    with pytest.raises(PasswordTooCommon):
        Passwords("quick", 1).check(common, owner=personal_data("王芳", None, date(1970, 1, 2)))


@pytest.mark.parametrize(
    "fair",
    ["ai-xin-00000042", "fulian-hu-zhen", "春风十里不如你啊", "horse battery 7"],
)
def test_what_few_would_think_of_is_one(fair: str) -> None:
    Passwords("quick", 1).check(fair, owner=personal_data("王芳", None, date(1970, 1, 2)))


def test_only_so_many_passwords_are_hashed_at_once() -> None:
    standard = Passwords("standard", workers=1)
    running: list[int] = []
    seen: list[int] = []
    hasher = standard._hasher

    class Watched:
        def hash(self, password: str) -> str:
            running.append(1)
            seen.append(len(running))
            found = hasher.hash(password)
            running.pop()
            return found

    standard._hasher = Watched()  # type: ignore[assignment]
    threads = [Thread(target=standard.hash, args=("八个字的好密码呀",)) for _ in range(6)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert seen == [1] * 6
