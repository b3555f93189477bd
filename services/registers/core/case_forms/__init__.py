"""The common parts of the office's records: their storage, options and per-organisation forms."""
