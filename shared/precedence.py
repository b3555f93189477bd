"""Let a web process's other requests go first while it builds a large file.

A request gives up the interpreter's lock at each socket call, and by default waits 5 ms to get it
back from a thread that computes. A full garbage collection of the file's rows stops it for longer.
"""

import gc
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from shared.garbage_collection import collect_rarely

_SWITCH_SECONDS = 0.0002  # only meanwhile, because frequent switches would slow a rush
_lock = threading.Lock()
_usual_settings = ExitStack()
_running: set[object] = set()


@contextmanager
def giving_way() -> Iterator[None]:
    """Enclose or decorate a long computation. Uses may nest, and overlap between threads."""
    use = object()
    with _lock:
        if not _running:
            _usual_settings.callback(sys.setswitchinterval, sys.getswitchinterval())
            _usual_settings.callback(gc.set_threshold, *gc.get_threshold())
            sys.setswitchinterval(_SWITCH_SECONDS)
            collect_rarely()
        _running.add(use)
    try:
        yield
    finally:
        with _lock:
            _running.remove(use)
            if not _running:
                _usual_settings.close()
