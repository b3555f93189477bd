"""Logs, metrics and the watchdog of a process."""
