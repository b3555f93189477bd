"""Operations on the home page's news items and pictures."""
