"""Rules for public notice, statutory deadlines, working days and the custody of records."""
