#!/bin/sh
# rpm runs this also in an upgrade, after the new version is installed. electron-builder's own script would then take
# `jetlab-desktop` away. The argument is the number of versions that remain.
[ "$1" = 0 ] || exit 0

if command -v update-alternatives >/dev/null; then
  update-alternatives --remove jetlab-desktop /opt/Jetlab/jetlab-desktop
fi
rm -f /usr/bin/jetlab-desktop

profile=/etc/apparmor.d/jetlab-desktop
if [ -f "$profile" ]; then
  apparmor_parser --remove "$profile" 2>/dev/null
  rm -f "$profile"
fi

update-mime-database /usr/share/mime 2>/dev/null
update-desktop-database /usr/share/applications 2>/dev/null
exit 0
