"""Pass a departing cadre's activities and duties to her successor (工作交接)."""
