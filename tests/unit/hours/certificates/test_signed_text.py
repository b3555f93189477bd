"""The contents of a certificate's signed text, and the detection of changes to it."""

from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.hours.benefits.certificates.domain import signed_text
from services.hours.benefits.certificates.domain.signed_text import NotSigned
from services.hours.benefits.certificates.views.signatures import Forged, verify_text
from tests.unit.hours.certificates.samples import signed

KEY = Ed25519PrivateKey.generate()


def test_signed_text_is_human_readable() -> None:
    assert signed(KEY).splitlines()[:8] == [
        "志愿服务记录证明",
        "编号：20261121-7K3M9Q2XAB",
        "志愿者：王秀英，V000123",
        "期间：2026-01-01 至 2026-11-21",
        "服务时间：148 分钟，1 次",
        "其中签到 148 分钟，补录 0 分钟",
        "出具单位：城东街道妇女联合会",
        "出具日期：2026-11-21",
    ]
    assert signed(KEY, language="en").startswith("Certificate of volunteer service\nNumber: 2026")


def test_signed_text_counts_imported_days_and_names_the_minutes_without_one() -> None:
    imported = [
        {"date": "2019-03-05", "minutes": 60, "attendances": 1},
        {"date": "2019-03-05", "minutes": 30, "attendances": 0},  # honorary hours for the same
        {"date": "2019", "minutes": 600, "attendances": 0},
    ]
    text = signed(KEY, imported=imported, imported_minutes=690, minutes=838)
    assert text.splitlines()[4:6] == [
        "服务时间：838 分钟，2 次",
        "其中签到 148 分钟，补录 0 分钟，导入 690 分钟（600 分钟无具体日期，不计次数）",
    ]


def test_any_changed_byte_fails_verification() -> None:
    text = signed(KEY)
    assert verify_text(text, KEY.public_key()) == text
    raw = text.encode()
    for place in range(len(raw)):
        for bit in (1, 128):
            changed = raw[:place] + bytes([raw[place] ^ bit]) + raw[place + 1 :]
            with pytest.raises((Forged, NotSigned, UnicodeDecodeError)):
                verify_text(changed.decode(), KEY.public_key())


@pytest.mark.parametrize(
    "change",
    [
        lambda text: text[:-1],
        lambda text: text + " ",
        lambda text: text + "\n",
        lambda text: "\n" + text,
        lambda text: text.replace("\n", "\r\n"),
        lambda text: text.replace("148", "1480"),
        lambda text: text[:-1] + chr(ord(text[-1]) + 1),
        lambda text: text.partition("\n")[2],
        lambda text: "",
    ],
)
def test_added_or_removed_text_fails_verification(change: Any) -> None:
    with pytest.raises((Forged, NotSigned)):
        verify_text(change(signed(KEY)), KEY.public_key())


def test_another_organisations_key_fails_verification() -> None:
    with pytest.raises(Forged):
        verify_text(signed(KEY), Ed25519PrivateKey.generate().public_key())


def test_newline_in_a_name_cannot_inject_a_line() -> None:
    injected = signed(KEY, person={"name": "王\n服务时间：9999 分钟", "number": "V1"})
    assert len(injected.splitlines()) == 9
    assert signed_text.parse_signed_text(injected).message.endswith(b" ")
