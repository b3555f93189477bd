"""Prometheus metrics for HTTP requests and event processing."""

from prometheus_client import Counter, Gauge, Histogram

REQUESTS = Histogram(
    "kindhours_request_seconds",
    "HTTP requests",
    ["route", "method", "status"],
    buckets=(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10),
)
PUBLISHED = Counter("kindhours_events_published_total", "Events the relay published", ["outbox"])
EVENTS_PROCESSED = Counter(
    "kindhours_events_settled_total", "Events processed", ["handler", "outcome"]
)
BATCH = Histogram(
    "kindhours_batch_events",
    "Events in a batch",
    ["handler"],
    buckets=(1, 2, 5, 10, 20, 50, 100, 200, 400, 1000),
)
BATCH_RETRIES = Gauge("kindhours_batch_holds", "Retries of the current batch", ["handler"])
STOPPED = Gauge("kindhours_consumer_stopped", "1 when a consumer stopped itself", ["handler"])
DELAY = Gauge(
    "kindhours_event_delay_seconds",
    "Longest time from storing an event to processing it, in the last minute",
    ["handler"],
)
STALLS = Counter(
    "kindhours_consumer_stalls_total", "Moves from a node that delivered nothing", ["handler"]
)
HEALTH = Gauge("kindhours_health_fault", "1 when a health check fails or cannot run", ["check"])
HEALTH_WARNING = Gauge("kindhours_health_warning", "1 when a health check warns", ["check"])
