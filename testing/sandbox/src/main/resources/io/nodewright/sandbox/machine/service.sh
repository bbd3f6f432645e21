#!/bin/sh
# service - a fake of the service command for sandbox nodes.
#
# Logs each call to /var/log/service.log. Succeeds if the service has a systemd unit file.

echo "$*" >>/var/log/service.log

for folder in /etc /run /usr/local/lib /usr/lib; do
  [ ! -e "$folder/systemd/system/$1.service" ] || exit 0
done
echo "$1: unrecognized service" >&2
exit 1
