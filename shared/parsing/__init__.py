"""Read text, numbers and identifiers as people type and paste them."""
