"""Decrypt the pushes of WeChat's safe mode."""

import base64

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.padding import PKCS7

from services.notifications.channels.domain.wechat_pushes import PushRejected

_RANDOM_BYTES = 16
_LENGTH_BYTES = 4
_PADDING_BITS = 256


def decrypt(encrypted: str, encoded_key: str, app_id: str) -> bytes:
    """Decrypt a body whose signature has been checked. Raises PushRejected."""
    key = base64.b64decode(f"{encoded_key}=")
    decryptor = Cipher(algorithms.AES(key), modes.CBC(key[:16])).decryptor()
    unpadder = PKCS7(_PADDING_BITS).unpadder()
    try:
        padded = decryptor.update(base64.b64decode(encrypted)) + decryptor.finalize()
        content = (unpadder.update(padded) + unpadder.finalize())[_RANDOM_BYTES:]
    except ValueError:
        raise PushRejected("wrong EncodingAESKey") from None
    end = _LENGTH_BYTES + int.from_bytes(content[:_LENGTH_BYTES])
    if content[end:] != app_id.encode():
        raise PushRejected("another AppID")
    return content[_LENGTH_BYTES:end]
