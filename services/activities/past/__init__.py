"""Activities and attendance that are recorded or corrected afterwards."""
