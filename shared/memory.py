"""Hand freed memory back to the operating system after a large, short-lived allocation."""

import ctypes


def release_free_memory() -> None:
    """Trim glibc's heap, which otherwise stays at its peak size. Does nothing without glibc."""
    if trim := getattr(ctypes.CDLL(None), "malloc_trim", None):
        trim(0)
