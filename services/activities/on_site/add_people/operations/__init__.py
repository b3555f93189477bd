"""Operations that find or register people and give them places."""
