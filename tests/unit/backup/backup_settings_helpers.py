"""Helpers that test_backup_settings.py shares with other test files."""

COS = {
    "BACKUP_FOLDER": "/backups",
    "BACKUP_S3_ENDPOINT": "https://cos.ap-guangzhou.myqcloud.com",
    "BACKUP_S3_REGION": "ap-guangzhou",
    "BACKUP_S3_BUCKET": "backups-1250000000",
    "BACKUP_S3_ACCESS_KEY": "AKIDexample",
    "BACKUP_S3_SECRET_KEY": "example",
}
