"""The hours service: volunteer hours, time credits, certificates and rewards.

README.md lists its features.
"""
