"""The actions and properties of each feature. A module without ``feature`` is a helper."""
