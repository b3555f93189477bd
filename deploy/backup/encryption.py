"""Authenticated encryption of backup files.

The first line is plain text: ``kindhours backup 1, key 2:1f3a5c7e9b0d2468`` (file format, key
version and key fingerprint). A libsodium secretstream (XChaCha20-Poly1305) follows: its header,
then the blocks, each prefixed with a four-byte length. Decryption fails if a block was altered,
moved or removed. The last block is tagged as final.
"""

import hashlib
import re
from collections.abc import Iterator
from typing import BinaryIO, NamedTuple

from nacl import bindings as sodium
from nacl.exceptions import CryptoError

from shared.settings import Keys

FORMAT = 1
MAX_BLOCK_BYTES = 64 * 2**20
_FIRST_LINE = re.compile(rb"kindhours backup ([1-9]\d*), key (\d+):([0-9a-f]{16})\n")
_MAX_LINE_BYTES = 80
_LENGTH_BYTES = 4
_MORE = sodium.crypto_secretstream_xchacha20poly1305_TAG_MESSAGE
_LAST = sodium.crypto_secretstream_xchacha20poly1305_TAG_FINAL


class Unreadable(Exception):
    """Raised when a backup cannot be read; the message gives the reason in one line."""


class MissingKey(Unreadable):
    """Raised when the key that encrypted a backup is not among the secrets."""


class Header(NamedTuple):
    """The key that a backup's first line names."""

    version: int
    fingerprint: str


class EncryptingWriter:
    """A writer that encrypts blocks to ``out`` with the newest of ``keys``."""

    def __init__(self, out: BinaryIO, keys: Keys) -> None:
        version = max(keys)
        line = f"kindhours backup {FORMAT}, key {version}:{key_fingerprint(keys[version])}\n"
        self._out = out
        self._state = sodium.crypto_secretstream_xchacha20poly1305_state()
        header = sodium.crypto_secretstream_xchacha20poly1305_init_push(self._state, keys[version])
        out.write(line.encode() + header)

    def write(self, block: bytes, *, last: bool = False) -> None:
        """Encrypt and write a block. A file without a ``last`` block is rejected as truncated."""
        tag = _LAST if last else _MORE
        ciphertext = sodium.crypto_secretstream_xchacha20poly1305_push(
            self._state, block, None, tag
        )
        self._out.write(len(ciphertext).to_bytes(_LENGTH_BYTES, "big"))
        self._out.write(ciphertext)


def decrypt_blocks(
    source: BinaryIO, keys: Keys, first_line: Header | None = None
) -> Iterator[bytes]:
    """Yield each block once it is decrypted and authenticated. Raises Unreadable.

    Pass ``first_line`` if it has already been read.
    """
    key = _find_key(first_line or read_header(source), keys)
    state = sodium.crypto_secretstream_xchacha20poly1305_state()
    header = _read(source, sodium.crypto_secretstream_xchacha20poly1305_HEADERBYTES)
    sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, header, key)
    number = 0
    tag = _MORE
    while tag != _LAST:
        number += 1
        length = int.from_bytes(_read(source, _LENGTH_BYTES), "big")
        if length > MAX_BLOCK_BYTES:
            raise _damaged_block_error(number)
        ciphertext = _read(source, length)
        try:
            block, tag = sodium.crypto_secretstream_xchacha20poly1305_pull(state, ciphertext)
        except CryptoError:
            raise _damaged_block_error(number) from None
        yield block
    if source.read(1):
        raise Unreadable("this backup has unexpected data after its end")


def key_fingerprint(key: bytes) -> str:
    """Return a fingerprint that identifies the key. Never log it: see backup/sealing.py."""
    return hashlib.sha256(b"kindhours backup" + key).hexdigest()[:16]


def read_header(source: BinaryIO) -> Header:
    """Read a backup's first line. Raises Unreadable."""
    match = _FIRST_LINE.fullmatch(source.readline(_MAX_LINE_BYTES))
    if match is None:
        raise Unreadable("this is not a Kindhours backup")
    if int(match[1]) > FORMAT:
        raise Unreadable("a newer release of Kindhours wrote this backup: restore it with that one")
    return Header(int(match[2]), match[3].decode())


def _find_key(header: Header, keys: Keys) -> bytes:
    version, fingerprint = header
    if version not in keys:
        raise MissingKey(f"this backup needs version {version} of BACKUP_KEYS, which is missing")
    if key_fingerprint(keys[version]) != fingerprint:
        raise MissingKey(
            f"version {version} of BACKUP_KEYS is not the key that encrypted this backup"
        )
    return keys[version]


def _read(source: BinaryIO, length: int) -> bytes:
    data = source.read(length)
    if len(data) < length:
        raise Unreadable("this backup is truncated: its end is missing")
    return data


def _damaged_block_error(number: int) -> Unreadable:
    return Unreadable(f"this backup is damaged: block {number} failed its integrity check")
