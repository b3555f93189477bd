"""An encrypted backup file detects truncation, changes, reordering and appended data.

``KEYS`` maps key versions to keys, and the newest encrypts. ``FILE`` is ``BLOCKS`` encrypted, and
``BEGINNING`` is the offset after its first line, which is plain text.
"""

import io
from collections.abc import Sequence

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from deploy.backup.encryption import EncryptingWriter, Unreadable, decrypt_blocks

KEYS = {1: b"a" * 32, 2: b"b" * 32}
BLOCKS = [b"first", b"", b"third " * 50, b"last"]


def encrypt(blocks: Sequence[bytes] = BLOCKS) -> bytes:
    out = io.BytesIO()
    sealer = EncryptingWriter(out, KEYS)
    for number, block in enumerate(blocks, 1):
        sealer.write(block, last=number == len(blocks))
    return out.getvalue()


def read(data: bytes, keys: dict[int, bytes] = KEYS) -> list[bytes]:
    return list(decrypt_blocks(io.BytesIO(data), keys))


FILE = encrypt()
BEGINNING = FILE.index(b"\n") + 1


def test_encrypted_data_reads_back_and_is_not_stored_in_clear() -> None:
    assert read(FILE) == BLOCKS
    assert b"third" not in FILE
    assert FILE.startswith(b"kindhours backup 1, key 2:")


@given(st.integers(0, len(FILE) - 1))
def test_a_truncated_file_is_detected(length: int) -> None:
    with pytest.raises(Unreadable):
        read(FILE[:length])


@given(st.integers(0, len(FILE) - 1), st.integers(1, 255))
@example(place=FILE.index(b"1,"), change=1)  # the format becomes 0
def test_a_changed_byte_is_detected(place: int, change: int) -> None:
    changed = bytearray(FILE)
    changed[place] ^= change
    with pytest.raises(Unreadable):
        read(bytes(changed))


def test_reordered_blocks_are_detected() -> None:
    """Swap two blocks, then drop one.

    Blocks follow a 24-byte stream header. Each has a 4-byte length, 3 bytes of data here, and 17
    bytes of encryption overhead.
    """
    same = encrypt([b"one", b"two", b"end"])
    start, size = BEGINNING + 24, 4 + 3 + 17
    first, second = same[start : start + size], same[start + size : start + 2 * size]
    with pytest.raises(Unreadable, match="block 1 failed its integrity check"):
        read(same[:start] + second + first + same[start + 2 * size :])
    with pytest.raises(Unreadable, match="block 1"):
        read(same[:start] + same[start + size :])


@pytest.mark.parametrize(
    ("data", "keys", "message"),
    [
        (FILE + b"x", KEYS, "unexpected data after its end"),
        (b"PK\x03\x04", KEYS, "not a Kindhours backup"),
        (b"", KEYS, "not a Kindhours backup"),
        (FILE.replace(b"backup 1", b"backup 2", 1), KEYS, "newer release"),
        (FILE, {1: b"a" * 32}, "version 2 of BACKUP_KEYS, which is missing"),
        (FILE, {2: b"c" * 32}, "version 2 of BACKUP_KEYS is not the key"),
    ],
)
def test_an_unreadable_file_is_refused_with_the_reason(
    data: bytes, keys: dict[int, bytes], message: str
) -> None:
    with pytest.raises(Unreadable, match=message):
        read(data, keys)
