#!/usr/bin/env bash
# Usage: hosts.sh WORK prepare|kernel|app VERSION POSTINST ROOT...
#
# Gives sandbox hosts a dpkg database, a small /boot and an apt source, and publishes packages there.
set -euo pipefail
mkdir -p "$1/repository"
cd "$1"

# file PATH: an executable one. The content is on stdin.
file() { install -D /dev/stdin "$1"; }

# build NAME VERSION POSTINST [FIELD]
build() {
  file "$1/opt/$1" <<<"$2"
  file "$1/DEBIAN/postinst" <<<$'#!/bin/sh -e\n'"$3"
  printf '%s\n' "Package: $1" "Version: $2" 'Architecture: all' 'Maintainer: test' 'Description: test' "${@:4}" >"$1/DEBIAN/control"
  dpkg-deb -Znone --root-owner-group --build "$1" "repository/$1.deb" >/dev/null
}

# Like Debian's, the repository has only the latest version.
index() (
  cd repository
  for deb in *.deb; do
    dpkg-deb --field "$deb"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" "$(stat -c %s "$deb")" "$(sha256sum <"$deb" | cut -c -64)"
  done >Packages
  printf 'Suite: test-security\nDate: %s\nSHA256:\n %s %s Packages\n' "$(date -Ru)" "$(sha256sum <Packages | cut -c -64)" "$(wc -c <Packages)" >Release
)

prepare() {
  mkdir -p "$1"/{boot,etc/apt/{preferences,sources.list}.d,var/lib/dpkg/{info,updates},var/lib/apt/lists/partial,var/log/apt}
  printf 'deb [trusted=yes] file:/srv/%s ./\n' repository retired >"$1/etc/apt/sources.list"
  file "$1/etc/apt/apt.conf.d/test" <<<'APT::Sandbox::User "root"; DPkg::Post-Invoke { "rm -r /srv/boot; cp -r /boot /srv/boot"; };'
  for name in app linux-image-amd64; do
    printf '%s\n' "Package: $name" 'Status: install ok installed' 'Version: 0' 'Architecture: all' 'Maintainer: test' 'Description: test' ''
    echo "/opt/$name" >"$1/var/lib/dpkg/info/$name.list"
  done >"$1/var/lib/dpkg/status"
  for name in vmlinuz initrd.img; do head -c 1M /dev/zero | file "$1/srv/boot/$name-6.1.0-0-amd64"; done
  # The first call after a boot mounts /boot, with room for four kernels, and chooses the newest.
  file "$1/usr/local/sbin/uname" <<'STUB'
#!/bin/sh -e
[ "$1" = -r ] || exec /usr/bin/uname "$@"
if [ ! -e /run/kernel ]; then
  mount -t tmpfs -o size=9m tmpfs /boot
  cp /srv/boot/* /boot
  ls /boot | sed -n 's/^vmlinuz-//p' | sort -V | tail -n 1 >/run/kernel
  # A running image that is younger than the boot would count as replaced.
  mount --bind /usr/bin/bash "/boot/vmlinuz-$(cat /run/kernel)"
fi
cat /run/kernel
STUB
}

case $2 in
  prepare)
    for root in "${@:5}"; do prepare "$root"; done
    build app 0 true ;;
  kernel)
    release=6.1.0-$3-amd64
    file "linux-image-$release/DEBIAN/postrm" <<<$'#!/bin/sh\n'"rm -f /boot/*-$release"
    build "linux-image-$release" 1 "head -c 1M /dev/zero | tee /boot/vmlinuz-$release >/boot/initrd.img-$release"
    build linux-image-amd64 "$3" "$4" "Depends: linux-image-$release" ;;
  app) build app "$3" "$4" ;;
esac
index
for root in "${@:5}"; do cp -r repository "$root/srv/"; done
