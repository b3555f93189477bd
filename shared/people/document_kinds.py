"""The Chinese and English names of the kinds of identity document."""

DOCUMENT_KINDS = {
    "resident_card": ("居民身份证", "Resident identity card"),
    "passport": ("护照", "Passport"),
    "hk_macau_permit": ("港澳居民来往内地通行证", "Mainland travel permit, Hong Kong and Macau"),
    "taiwan_permit": ("台湾居民来往大陆通行证", "Mainland travel permit, Taiwan"),
    "residence_permit": ("港澳台居民居住证", "Residence permit, Hong Kong, Macau and Taiwan"),
    "foreigner_card": ("外国人永久居留身份证", "Foreign permanent resident's card"),
}
