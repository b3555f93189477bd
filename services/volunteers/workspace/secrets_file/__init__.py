"""The download of the sealed secrets (deploy/backup/sealing.py), which this service cannot open."""
