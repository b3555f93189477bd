"""The notifications service: it turns other services' events into messages and webhooks.

README.md lists its features.
"""
