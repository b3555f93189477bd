# `make docs` builds the manual into var/manual. deploy/documents/site_hooks.py adds the navigation.
site_name: Kindhours 爱心计时
site_dir: var/manual
use_directory_urls: false
strict: true
hooks:
  - deploy/documents/site_hooks.py

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false  # system fonts: the site loads nothing from the internet
  palette:
    primary: pink
    accent: pink
  icon:
    logo: material/hand-heart
  features:
    - content.code.copy
    - navigation.footer
    - navigation.indexes
    - navigation.sections
    - navigation.tabs
    - search.highlight

plugins:
  - search:
      # jieba puts a zero-width space between Chinese words.
      separator: '[\s\u200b\u3000\-、。，．？！；：“”（）]+'

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on a git host, also for Chinese headings.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
