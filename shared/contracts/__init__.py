"""The events that services exchange: their fields, envelope and subscriptions."""
