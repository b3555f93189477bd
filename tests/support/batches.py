"""Make concurrent requests arrive in one batch of a ``Batcher``, in a known order."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor


def wait_for(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.002)


def in_one_batch(batcher, key, *requests):
    """Call each request while ``key`` is busy, then let them through. Return their futures."""
    started, release = threading.Event(), threading.Event()

    def block(_):
        started.set()
        return [release.wait(60)]

    with ThreadPoolExecutor(len(requests) + 1) as pool:
        pool.submit(batcher.submit, key, None, block)
        started.wait(30)
        futures = []
        try:
            for request in requests:
                futures.append(pool.submit(request))
                wait_for(
                    lambda: (
                        len(batcher._queues[key].waiters)
                        == sum(not future.done() for future in futures)
                    )
                )
        finally:
            release.set()
    return futures
