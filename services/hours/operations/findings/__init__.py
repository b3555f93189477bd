"""Use cases for running anomaly scans."""
