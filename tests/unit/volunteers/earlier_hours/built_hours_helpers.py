"""Helpers that test_built_hours.py shares with other test files."""


def csv(table):
    return table.replace("|", "\n").encode()
