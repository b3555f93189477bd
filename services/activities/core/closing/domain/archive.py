"""Limits and errors for the results and photos in an activity's archive."""

from shared.refusal import Conflict, NotFound

LONGEST_SIDE = 2000
"""In pixels. Larger photos are scaled down."""

MAX_GOODS = 20
MAX_QUANTITY = 100_000_000


class PhotosFull(Conflict):
    zh = "每个活动最多{maximum}张照片，请先删除几张。"
    en = "This activity has reached its photo limit ({maximum}). Delete a photo first."


class NoSuchPhoto(NotFound):
    zh = "没有这张照片。"
    en = "Photo not found."
