"""Closed activities as items of the office's annual archive (年度归档)."""
