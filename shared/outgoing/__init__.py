"""The one way out: every connection to another host gets its proxy and its authorities here."""
