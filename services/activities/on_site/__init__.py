"""The organiser's tools on the day: the live list, kiosks, paper and offline roll call."""
