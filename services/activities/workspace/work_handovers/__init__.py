"""Pass a person's activities and duties to another, such as a cadre's successor (工作交接)."""
