"""Operations on attendance: check-in, check-out, roll call, offline sync and corrections."""
