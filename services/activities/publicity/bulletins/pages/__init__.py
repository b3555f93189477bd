"""The pages on which bulletins are listed, written and downloaded."""
