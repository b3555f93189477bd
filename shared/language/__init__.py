"""Helpers for English and Chinese text: plurals, pinyin and stored translations."""
