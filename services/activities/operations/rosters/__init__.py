"""Operations on rosters: view, print, export and save filters."""
