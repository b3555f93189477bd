"""The tests. docs/develop/testing.md describes their tiers and helpers."""
