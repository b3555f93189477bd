"""Pages for handing over activities and duties."""
