"""Storage for anomalies (findings) and the data that the detectors read."""
