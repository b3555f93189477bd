"""Put another person in charge of activities and duties."""
