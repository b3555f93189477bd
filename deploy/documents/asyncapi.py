"""Generate the AsyncAPI 3.0 document of published events and their consumers."""

from typing import Any

from deploy.documents.json_schema import JsonSchema, schema_of
from shared.contracts.catalogue import (
    CONTRACTS,
    SERVICES,
    SUBSCRIPTIONS,
    dead_letter_queue_name,
    exchange_name,
)
from shared.contracts.envelope import CONTENT_ENCODING, CONTENT_TYPE, Contract

Part = dict[str, Any]


def asyncapi() -> Part:
    """Build the complete document."""
    return {
        "asyncapi": "3.0.0",
        "info": {
            "title": "Kindhours events",
            "version": "1",
            "description": "Generated from shared/contracts.",
        },
        "defaultContentType": CONTENT_TYPE,
        "channels": {name: _type_channel(name) for name in sorted(CONTRACTS)}
        | {name: _queue_channel(name) for name in SUBSCRIPTIONS},
        "operations": {f"{name}.send": _send(name) for name in sorted(CONTRACTS)}
        | {f"{name}.receive": _receive(name) for name in SUBSCRIPTIONS},
        "components": {
            "messages": {name: _message(CONTRACTS[name]) for name in sorted(CONTRACTS)},
            "schemas": {"envelope": ENVELOPE},
        },
    }


ENVELOPE: JsonSchema = {
    "type": "object",
    "description": "CloudEvents 1.0, structured JSON.",
    "required": [
        "id",
        "source",
        "type",
        "specversion",
        "time",
        "subject",
        "dataversion",
        "requestid",
        "data",
    ],
    "properties": {
        "id": {"type": "string", "description": "The event ID, used for deduplication."},
        "source": {"type": "string", "enum": [f"/{service}" for service in SERVICES]},
        "type": {"type": "string", "enum": sorted(CONTRACTS)},
        "specversion": {"const": "1.0"},
        "time": {"type": "string", "format": "date-time"},
        "subject": {"type": "string", "description": "The ID of the record concerned."},
        "dataversion": {"type": "integer", "description": "The version of the contract."},
        "requestid": {"type": "string", "description": "The request that caused the event."},
        "traceparent": {"type": "string", "description": "W3C Trace Context, while tracing."},
        "data": {"type": "object"},
    },
}


def _type_channel(name: str) -> Part:
    exchange = {"name": exchange_name(name), "type": "topic", "durable": True}
    return {
        "address": name,
        "messages": {name: {"$ref": f"#/components/messages/{name}"}},
        "bindings": {"amqp": {"is": "routingKey", "exchange": exchange}},
    }


def _queue_channel(handler: str) -> Part:
    queue = {"name": handler, "durable": True, "exclusive": False, "autoDelete": False}
    return {
        "address": handler,
        "description": f"Events that cannot be processed go to {dead_letter_queue_name(handler)}.",
        "messages": {
            kind.type: {"$ref": f"#/components/messages/{kind.type}"}
            for kind in SUBSCRIPTIONS[handler]
        },
        "bindings": {"amqp": {"is": "queue", "queue": queue}},
    }


def _send(name: str) -> Part:
    return {"action": "send", "channel": {"$ref": f"#/channels/{name}"}}


def _receive(handler: str) -> Part:
    return {"action": "receive", "channel": {"$ref": f"#/channels/{handler}"}}


def _message(contract: Contract) -> Part:
    """Describe a message as a CloudEvents batch: an array of events of one type."""
    own = {
        "type": {"const": contract.type},
        "dataversion": {"type": "integer", "maximum": contract.version},
        "data": schema_of(contract),
    }
    return {
        "name": contract.type,
        "summary": (type(contract).__doc__ or contract.type).split("\n", 1)[0],
        "contentType": CONTENT_TYPE,
        "bindings": {"amqp": {"contentEncoding": CONTENT_ENCODING}},
        "payload": {
            "type": "array",
            "items": {"allOf": [{"$ref": "#/components/schemas/envelope"}, {"properties": own}]},
        },
    }
