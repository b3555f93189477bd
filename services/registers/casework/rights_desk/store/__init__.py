"""Desks, ties, alert deliveries, rate limits and the links of visit pauses."""
