"""The roster, its forms and its papers."""
