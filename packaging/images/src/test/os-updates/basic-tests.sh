# shellcheck shell=bash
# The main path, for both apt and dnf.

test_installs_security_updates_with_their_dependencies_and_nothing_else() {
  preinstall fixed library feature kubelet
  publish security fixed 2 "$(requires library 2)"
  publish security kubelet 2
  publish main library 2
  publish main feature 2
  snapshot /etc /var /run >/tmp/before
  answers recheck outdated
  printed 'pending updates: fixed.*, library'
  printed 'held back: kubelet'
  snapshot /etc /var /run | diff /tmp/before -
  snapshot /etc /var/tmp >/tmp/before
  configure
  has fixed=2 library=2 feature=1 kubelet=1
  snapshot /etc /var/tmp | diff /tmp/before -
  answers needs_interrupt live
  answers recheck clean
}
