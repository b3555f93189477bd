"""Move data in and out: import honours and training, and export them with hours."""
