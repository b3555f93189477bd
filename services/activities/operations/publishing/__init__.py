"""Operations on activities: draft, publish, edit, repeat, cancel, close and import."""
