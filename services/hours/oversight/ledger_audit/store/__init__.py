"""Seals, whole-ledger scans, reconciliation and repairs."""
