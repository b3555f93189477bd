"""Password policy (OWASP ASVS 5, 6.2), back-off after failed attempts, and device names.

There are no character-class rules, and passwords are never truncated or normalised.

Failures are counted per account and IP address pair, so an attacker cannot lock the owner out. A
slower per-account counter limits attackers who change address. Its delay is capped at one minute
and does not apply where the owner has signed in before.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Self

from shared.refusal import Invalid
from shared.time.births import is_full_date

MIN_LENGTH = 8
MAX_LENGTH = 128
_NAME = ("姓名", "name")
_BIRTH_DATE = ("出生日期", "date of birth")
_PHONE = ("手机号", "phone number")
_ID_NUMBER = ("证件号码", "ID number")
_VOLUNTEER_NUMBER = ("志愿者编号", "volunteer number")

# Passwords common in China or specific to this product, which global dictionaries may lack.
_BLOCKLIST_TEXT = """
    12345678 123456789 1234567890 87654321 987654321 0123456789 11111111 00000000 88888888
    66666666 99999999 12341234 11223344 12121212 123123123 123321123 147258369 147852369
    123654789 789456123 111222333 123456123 12344321 13145200 13141314 52013140 5201314520
    51205120 password password1 password123 passw0rd p@ssw0rd p@ssword qwertyui qwertyuiop
    qwerty123 qwer1234 1qaz2wsx 1q2w3e4r 1q2w3e4r5t q1w2e3r4 qazwsxedc zxcvbnm123 asdfghjkl
    asdf1234 abcd1234 abc12345 abcdefgh abc123456 a1234567 a12345678 a123456789 aa123456
    aa12345678 asd123456 qq123456 qwe123456 123456abc 123456qq 123456aa iloveyou woaini1314
    woaini520 woaini123 5201314a 1314520a woaiwojia woaini00 wodemima mima1234 zhongguo
    admin123 admin888 administrator root1234 welcome1 sunshine princess football baseball
    superman trustno1 letmein1 computer internet changeme kindhours aixinjishi zhiyuanzhe
"""
COMMON_PASSWORDS = tuple(_BLOCKLIST_TEXT.split())

_LOOKALIKES = str.maketrans("@4310$5", "aaeioss")
# Shorter matches can occur by chance: they are allowed but add nothing to a password's strength.
_CERTAIN_LETTERS = 6
_CERTAIN_DIGITS = 8
_MIN_PART = 4

# Free attempts and codes cause no delay. After them, it doubles each time; see ``delay_after``.
FREE_ATTEMPTS = 5
FREE_ATTEMPTS_PER_IP = 300
FREE_ATTEMPTS_PER_ACCOUNT = 50
MAX_DELAY_SECONDS = 900
MAX_ACCOUNT_DELAY_SECONDS = 60
COUNTER_TTL_SECONDS = 24 * 3600

# SMS providers limit reset codes to six digits, so attempts per code and codes per hour are tightly
# limited, regardless of IP address.
RESET_CODE_MINUTES = 10
MAX_RESET_CODE_ATTEMPTS = 5
FREE_CODES = 3
FREE_CODES_PER_IP = 200  # a village meeting shares one address
MAX_CODE_DELAY_SECONDS = 3600
CODES_PER_RECIPIENT_A_DAY = 10
CODES_PER_IP_A_DAY = 300
RESEND_SECONDS = 60

DORMANT_DAYS = 90  # carriers reissue a number no sooner than this after it was given up
# To open a dormant account by SMS, the caller also types the end of its ID number.
ID_ENDING_LENGTH = 6
ID_GUESSES_A_DAY = 5

# The first match wins: user agents of earlier entries also contain the later tokens.
_BROWSERS = {
    "MicroMessenger": "WeChat",
    "DingTalk": "DingTalk",
    "HuaweiBrowser": "Huawei",
    "Edg": "Edge",
    "Firefox": "Firefox",
    "Chrome": "Chrome",
    "Safari": "Safari",
}
_SYSTEMS = {
    "HarmonyOS": "HarmonyOS",
    "Android": "Android",
    "iPhone": "iPhone",
    "iPad": "iPad",
    "Windows": "Windows",
    "Mac OS": "Mac",
    "Linux": "Linux",
}


class PasswordTooShort(Invalid):
    zh = "密码至少{shortest}个字符。"
    en = "Your password must be at least {shortest} characters."


class PasswordTooLong(Invalid):
    zh = "密码最多{longest}个字符。"
    en = "Your password must be {longest} characters or fewer."


class PasswordTooCommon(Invalid):
    """Raised for a password that is common or built from its owner's data."""

    zh = "这个密码容易被猜到："
    en = "This password is easy to guess: "
    note = ("过于常见或简单，请更换。", "it is too common or simple. Choose a different one.")

    def naming(self, details: Sequence[tuple[str, str]]) -> Self:
        """Give these personal details as the cause, if there are any, and return this error."""
        if details:
            zh, en = zip(*details, strict=True)
            self.note = (
                f"里面有您的{'和'.join(zh)}（或其中一部分），请换一个与本人无关的。",
                f"it has all or part of your {' and '.join(en)}. Choose one that is not about you.",
            )
        return self


def check_password(password: str, *, field: str = "password") -> None:
    """Validate a password. Raises PasswordTooShort, PasswordTooLong, PasswordTooCommon."""
    if len(password) < MIN_LENGTH:
        raise PasswordTooShort(field=field, shortest=MIN_LENGTH)
    if len(password) > MAX_LENGTH:
        raise PasswordTooLong(field=field, longest=MAX_LENGTH)
    folded = password.casefold()
    if folded in COMMON_PASSWORDS or len(set(folded)) == 1:
        raise PasswordTooCommon(field=field)


@dataclass(frozen=True, slots=True)
class PersonalData:
    """Personal details that an acquaintance could use to guess a password.

    ``spellings`` holds the name as written and each pinyin reading, split into syllables or words.
    ``numbers`` are the phone, identity and volunteer numbers, in that order.
    """

    spellings: Sequence[Sequence[str]]
    numbers: Sequence[str]
    birth_date: str  # as far as it is known

    def occurs_in(self, password: str) -> bool:
        """Return whether the full name, the birth date or eight digits of a number occur."""
        # Measured in UTF-8 bytes, so two Chinese characters count as six letters.
        names = [name for name in self._full_names() if len(name.encode()) >= _CERTAIN_LETTERS]
        dates = [text for text in self._dates() if len(text) >= _CERTAIN_DIGITS]
        texts = (_compact(password), _compact(_normalise(password).translate(_LOOKALIKES)))
        parts = (*names, *dates, *self._digit_runs(_CERTAIN_DIGITS))
        return any(part in text for part in parts for text in texts)

    def remainder(self, password: str) -> str | None:
        """Return the letters and digits that are left once the personal parts are removed.

        None means that the password has no personal part, and "" that it has nothing else. For
        someone born in 1985, "tulip1985" leaves "tulip".
        """
        names = self._name_parts()
        # A short syllable counts only as a word of its own: "li" in "li1985", but not in "lilies".
        rest = re.sub(
            "[a-z]+", lambda word: "" if word[0] in names else word[0], _normalise(password)
        )
        parts = [name for name in names if len(name) > _MIN_PART or not name.isascii()]
        parts += self._dates()
        parts += [
            run for size in range(_MIN_PART, _CERTAIN_DIGITS) for run in self._digit_runs(size)
        ]
        rest = _remove_parts(parts, _compact(rest))
        return None if rest == _compact(password) else rest

    def details_in(self, password: str) -> list[tuple[str, str]]:
        """Return the Chinese and English names of the details that the password draws on."""
        details = {
            _NAME: PersonalData(self.spellings, (), ""),
            _BIRTH_DATE: PersonalData((), (), self.birth_date),
        }
        labels = (_PHONE, _ID_NUMBER, _VOLUNTEER_NUMBER)
        for label, number in zip(labels, self.numbers, strict=False):
            details[label] = PersonalData((), [number], "")
        found = [
            label
            for label, detail in details.items()
            if detail.occurs_in(password) or detail.remainder(password) is not None
        ]
        # A resident ID number contains the date of birth.
        return [label for label in found if label != _ID_NUMBER or _BIRTH_DATE not in found]

    def _orders(self) -> Iterator[list[str]]:
        """Yield each spelling with the surname first and last."""
        for spelling in self.spellings:
            if words := list(filter(None, map(_compact, spelling))):
                yield from (words, [*words[1:], words[0]])

    def _full_names(self) -> set[str]:
        return {"".join(words) for words in self._orders()}

    def _name_parts(self) -> set[str]:
        """Return the forms of the name, such as "li", "xiaomei", "lixm", "lxm" and "lili"."""
        parts = self._full_names()
        for first, *others in self._orders():
            initials = "".join(word[0] for word in others)
            parts |= {first, *others, "".join(others), first + initials, first[0] + initials}
        return (parts | {part * 2 for part in parts}) - {""}

    def _dates(self) -> list[str]:
        if not is_full_date(self.birth_date):
            return [*filter(None, (self.birth_date[:4], self.birth_date.replace("-", "")))]
        born = date.fromisoformat(self.birth_date)
        texts = [f"{born:%Y}", f"{born:%m%d}", f"{born:%Y%m}"]
        for year in (f"{born:%Y}", f"{born:%y}"):
            for month, day in ((f"{born:%m}", f"{born:%d}"), (str(born.month), str(born.day))):
                texts += [year + month + day, day + month + year, month + day + year]
                texts.append(f"{year}年{month}月{day}")
        return texts

    def _digit_runs(self, size: int) -> Iterator[str]:
        """Yield every run of ``size`` characters in the numbers, forwards and backwards."""
        for number in map(_compact, self.numbers):
            for text in (number, number[::-1]):
                yield from (text[start : start + size] for start in range(len(text) - size + 1))


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold()


def _compact(text: str) -> str:
    return "".join(filter(str.isalnum, _normalise(text)))


def _remove_parts(parts: Iterable[str], text: str) -> str:
    """Remove the parts, longest first.

    Each leaves a space until the end, so that its neighbours cannot join into another part.
    """
    for part in sorted(parts, key=lambda part: (-len(part), part)):
        text = text.replace(part, " ")
    return text.replace(" ", "")


def delay_after(
    tries: int, free_attempts: int = FREE_ATTEMPTS, max_delay: int = MAX_DELAY_SECONDS
) -> int:
    """Return the delay in seconds after ``tries`` failed attempts."""
    if tries < free_attempts:
        return 0
    return int(min(2 ** min(tries - free_attempts, 30), max_delay))


def is_recognised_device(name: str) -> bool:
    """Check that ``device_name`` gave a browser or system, and not the start of a user agent."""
    return {*name.split(" · ")} <= {*_BROWSERS.values(), *_SYSTEMS.values()}


def device_name(user_agent: str) -> str:
    """Return a name such as "Chrome · Android", or the start of an unrecognised user agent."""
    parts = [
        next((name for token, name in names.items() if token in user_agent), None)
        for names in (_BROWSERS, _SYSTEMS)
    ]
    return " · ".join(part for part in parts if part) or user_agent[:40]
