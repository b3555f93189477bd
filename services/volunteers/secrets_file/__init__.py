"""The download of the sealed secrets (deploy/keys/sealing.py), which this service cannot open."""
