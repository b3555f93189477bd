"""A certificate's content, number, signed text and labels."""
