"""Sessions, passwords, codes and attempt counters."""
