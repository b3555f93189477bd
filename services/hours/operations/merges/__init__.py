"""Move hours, time credits and records between merged volunteer records."""
