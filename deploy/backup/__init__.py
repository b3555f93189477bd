"""Back up an installation to one encrypted file and restore it. See docs/operate/backup.md.

destination  a folder or bucket that holds backups: the backup folder, or one for copies
catalogue    the list of the files that the nightly backup wrote to each destination
"""
