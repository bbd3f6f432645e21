#!/bin/sh
# Stub for systemctl: records the call, and forwards reboot and poweroff to the reboot stub.
echo "systemctl $*" >>/run/trial/calls
case " $* " in *' reboot '* | *' poweroff '*) exec /usr/local/sbin/reboot ;; esac
