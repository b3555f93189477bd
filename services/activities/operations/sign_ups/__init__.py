"""Operations on sign-ups: create, decide, move, withdraw and promote from waitlists."""
