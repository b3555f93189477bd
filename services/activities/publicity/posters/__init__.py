"""An activity's poster: a picture for chat groups and an A4 sheet, with public details only."""
