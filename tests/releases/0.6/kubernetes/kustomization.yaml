# `kindhours deploy kubernetes FOLDER` writes a copy of this with your settings; docs/operate/install.md.
resources: [operator, volunteers, activities, hours, notifications, registers, nginx]
