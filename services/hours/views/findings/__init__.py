"""Read models of anomalies (findings) for coordinators."""
