# shellcheck shell=bash
# The checks of the package `os-updates`, against a repository in the guest.

# publish NAME VERSION [POSTINST-COMMAND]
publish() {
  local folder=/tmp/$1-$2 file=/repository/$1_$2.deb
  mkdir -p "$folder/DEBIAN" "$folder/opt"
  echo "$2" >"$folder/opt/$1"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: test\n' "$1" "$2" >"$folder/DEBIAN/control"
  printf '#!/bin/sh\n%s\n' "${3:-}" >"$folder/DEBIAN/postinst"
  chmod +x "$folder/DEBIAN/postinst"
  dpkg-deb -Znone --build "$folder" "$file" >/dev/null
  printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %s\n\n' "$(<"$folder/DEBIAN/control")" "${file##*/}" \
    "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -c -64)" >>/repository/Packages
  printf 'Label: Debian-Security\nSuite: stable-security\nDate: %s\nSHA256:\n %s %s Packages\n' "$(date -Ru)" \
    "$(sha256sum </repository/Packages | cut -c -64)" "$(stat -c %s /repository/Packages)" >/repository/Release
}

prepare_repository() {
  local name
  mkdir /repository
  touch /var/lib/dpkg/status
  echo 'deb [trusted=yes] file:/repository ./' >/etc/apt/sources.list
  for name in tool firmware kubelet; do publish "$name" 1; done
  dpkg --install /repository/*.deb >/dev/null
}

an_update_that_needs_no_reboot_causes_none() {
  publish tool 2
  publish kubelet 2
  configure os-updates
  roll_out os-updates
  stays_up
  test "$(cat /opt/tool /opt/kubelet | xargs)" = '2 1'
}

an_update_that_needs_a_reboot_asks_for_one() {
  publish firmware 2 'touch /run/reboot-required'
  agent recheck os-updates
  grep -q firmware /agent.out
  roll_out os-updates
  will_reboot
}

it_causes_exactly_one_reboot() {
  rebooted_once
  test "$(</opt/firmware)" = 2
  stage post-interrupt os-updates
  answers recheck os-updates clean
}
