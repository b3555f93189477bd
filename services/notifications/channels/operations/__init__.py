"""Configure channels and send what is due."""
