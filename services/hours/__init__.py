"""The hours service: volunteer hours, time credits, certificates and rewards."""
