"""Rules for back-entries (hours recorded after the event, with proof) and correction requests."""
