"""The references that keep an organisation when its import is undone."""

from services.notifications.store.inventory import INVENTORY
from shared.storage.references import references_to_organisations

REFERENCES = (*references_to_organisations(INVENTORY, "setting"),)
