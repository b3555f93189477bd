"""Helpers that test_inventory.py shares with other test files."""

from importlib import import_module


def inventory_of(service):
    return import_module(f"services.{service}.store.inventory").INVENTORY
