"""The wording of every notification, in Chinese and English, built from its event."""
