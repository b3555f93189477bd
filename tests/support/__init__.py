"""Helpers, plugins and small programs that the tests of several areas share."""
