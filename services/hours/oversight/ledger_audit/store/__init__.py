"""Seals, signing keys, whole-ledger scans, reconciliation and repairs."""
