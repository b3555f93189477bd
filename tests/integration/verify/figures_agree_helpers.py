"""Helpers that test_figures_agree.py shares with other test files."""

from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done


def deliver(handlers, events):
    for name, handler in handlers.items():
        types = {contract.type for contract in SUBSCRIPTIONS[name]}
        if batch := [item for item in events if item["type"] in types]:
            assert set(process_events(name, handler, batch)) == {Done()}
