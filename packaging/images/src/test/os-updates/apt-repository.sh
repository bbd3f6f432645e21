# shellcheck shell=bash
# The functions that host.sh describes, for apt. $CONFFILE is the content of /etc/NAME.conf.

publish() {
  local tree=/tmp/build/$2-$3 file=$2_$3_all.deb
  # dpkg drops a package that has no path of its own.
  mkdir -p "$tree"/{DEBIAN,etc,"opt/$2"}
  printf '%s\n' "Package: $2" "Version: $3" 'Architecture: all' 'Maintainer: test' 'Description: test' "${@:4}" \
    >"$tree/DEBIAN/control"
  [[ ! -v SCRIPT ]] || install <(printf '#!/bin/sh -e\n%s\n' "$SCRIPT") "$tree/DEBIAN/postinst"
  if [[ -v CONFFILE ]]; then
    echo "$CONFFILE" >"$tree/etc/$2.conf"
    echo "/etc/$2.conf" >"$tree/DEBIAN/conffiles"
  fi
  dpkg-deb -Znone --build "$tree" "/repo/$1/$file" >/dev/null
  touch /tmp/published
}

withdraw() { rm /repo/*/"$1_$2_all.deb" && touch /tmp/published; }

index() (
  for suite in /repo/*; do
    cd "$suite" || exit
    apt-ftparchive packages . >Packages
    apt-ftparchive -o "APT::FTPArchive::Release::Suite=test-${suite##*/}" release . >/tmp/Release
    mv /tmp/Release .
  done
)

preinstall() {
  local name files=()
  for name; do
    files+=("/repo/main/${name}_1_all.deb")
    [[ -f ${files[-1]} ]] || publish main "$name" 1
  done
  dpkg --install "${files[@]}" >/dev/null
}

release() { echo "6.1.0-$1-amd64"; }

publish_kernel() {
  local release
  release=$(release "$2")
  install -D <(printf '#!/bin/sh\nrm -f /boot/*-%s\n' "$release") "/tmp/build/linux-image-$release-$2/DEBIAN/postrm"
  SCRIPT="release=$release; $WRITE_KERNEL; ${3:-}" publish "$1" "linux-image-$release" "$2"
  publish "$1" linux-image-amd64 "$2" "Depends: linux-image-$release"
}

preinstall_kernel() { preinstall linux-image-{6.1.0-1-,}amd64 && apt-mark auto linux-image-6.1.0-1-amd64; }

version() { dpkg-query --show --showformat '${db:Status-Status} ${Version}' "$1" 2>/dev/null | sed -n 's/^installed //p' || true; }
hold() { apt-mark hold "$1"; }
requires() { echo "Depends: $1 (= $2)"; }
replaces() { echo "Conflicts: $1"; }
remove_security_source() { sed -i /security/d /etc/apt/sources.list; }

printf 'deb [trusted=yes] file:/repo/%s ./\n' main security >/etc/apt/sources.list
# A user namespace has only one user.
grep -q 4294967295 /proc/self/uid_map || echo 'APT::Sandbox::User "root";' >/etc/apt/apt.conf.d/user
echo 'APT::Update::Post-Invoke { "touch /var/lib/apt/hook-ran"; };' >/etc/apt/apt.conf.d/hook
touch /var/lib/dpkg/status
preinstall base
