"""Helpers that test_notices.py shares with other test files."""

from base64 import b64encode

FILE = {"name": "填表说明.txt", "content": b64encode(b"instructions").decode()}
