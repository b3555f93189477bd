"""The case types of terms, members and duties, and what is read from them or imported."""
