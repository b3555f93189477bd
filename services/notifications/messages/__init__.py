"""The wording of every notification, in Chinese and English, built from its event.

The stored messages are here too, because both the inbox and the channels use them.
"""
