#!/bin/sh
# systemctl - a fake of systemctl for sandbox nodes, which have no service manager.
#
# Logs each call to /var/log/systemctl.log. Only reboot and shutdown commands have an effect: they
# reboot the node, unless /var/lib/sandbox/ignores-reboots exists. A command on a unit that has no
# unit file fails with status 5, like the real systemctl.

echo "$*" >>/var/log/systemctl.log

# known UNIT: whether the unit has a file.
known() {
  for folder in /etc /run /usr/local/lib /usr/lib; do
    [ ! -e "$folder/systemd/system/$1" ] || return 0
  done
  return 1
}

verb='' units=''
for word; do
  case $word in
    -*) ;;
    *) if [ -z "$verb" ]; then verb=$word; else units="$units $word"; fi ;;
  esac
done

status=0
case $verb in
  reboot | poweroff | halt | kexec)
    [ -e /var/lib/sandbox/ignores-reboots ] || echo reboot >/run/sandbox/control
    ;;
  start | stop | restart | try-restart | reload | reload-or-restart | force-reload | kill)
    for unit in $units; do
      case $unit in *.*) ;; *) unit=$unit.service ;; esac
      if ! known "$unit"; then
        echo "Failed to $verb $unit: Unit $unit not found." >&2
        status=5
      fi
    done
    ;;
esac
exit $status
