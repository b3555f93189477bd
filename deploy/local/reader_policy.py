"""The limit on an event reader's redeliveries, and the queue for events that readers did not take.

Each redelivery adds to the queue's log, which RabbitMQ cannot shorten while the message waits. So a
reader that requeues one message for ever would fill the disk.
"""

from datetime import timedelta

from shared.json_types import JsonDict

DEAD_QUEUE = "readers.dead"
"""Holds the messages of all readers that were redelivered too often, skipped, too old or too many.

Only the operator can read it. Otherwise a reader could start the same loop here.
"""
DEAD_QUEUE_ARGUMENTS = {
    "x-queue-type": "quorum",
    "x-max-length-bytes": 200_000_000,
    "x-message-ttl": timedelta(days=7) // timedelta(milliseconds=1),
}
DELIVERY_LIMIT = 1_000
"""Over an hour for a program that crashes every five seconds. Time offline does not count."""
LIMITS = {
    "delivery-limit": DELIVERY_LIMIT,
    "dead-letter-exchange": "",
    "dead-letter-routing-key": DEAD_QUEUE,
}


def definitions(vhost: str = "/") -> JsonDict:
    """Describe the policy and the dead-letter queue, for RabbitMQ to load with the users.

    A queue's arguments cannot change, so only a policy can limit a queue that was declared without
    them.
    """
    policy = {
        "vhost": vhost,
        "name": "kindhours-readers",
        "pattern": "^reader[.]",
        "apply-to": "queues",
        "priority": 0,
        "definition": LIMITS,
    }
    queue = {
        "vhost": vhost,
        "name": DEAD_QUEUE,
        "durable": True,
        "auto_delete": False,
        "arguments": DEAD_QUEUE_ARGUMENTS,
    }
    return {"policies": [policy], "queues": [queue]}
