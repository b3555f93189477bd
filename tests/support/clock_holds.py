"""Put a service's database on hold, as its worker does after a clock jump."""

from shared.storage.clock_guard import ClockGuard


def jump(clock, *databases, **delta):
    """Move a test's clock in no time, with a guard watching each database."""
    guards = [ClockGuard(database, clock) for database in databases]
    for guard in guards:
        guard.check()
    clock.advance(**delta)
    return [guard.check() for guard in guards]
