"""Back up an installation to one encrypted file and restore it. See docs/operate/backup.md."""
