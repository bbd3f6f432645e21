# shellcheck shell=bash
# The functions that host.sh describes, for dnf. Each package in /repo/security has an advisory.

publish() {
  printf '%s\n' "Name: $2" "Version: $3" 'Release: 1' 'BuildArch: noarch' 'Summary: test' 'License: none' "${@:4}" \
    %description %files ${SCRIPT+%post "$SCRIPT"} >/tmp/package.spec
  rpmbuild --quiet -bb --define "_rpmdir /repo/$1" /tmp/package.spec
  touch /tmp/published
}

withdraw() { rm /repo/*/noarch/"$1-$2-1.noarch.rpm" && touch /tmp/published; }

index() {
  local file
  createrepo_c --quiet --no-database /repo/main
  createrepo_c --quiet --no-database /repo/security
  {
    echo '<updates>'
    for file in /repo/security/noarch/*; do
      rpm --query --package "$file" --queryformat '<update type="security"><id>TEST-%{NVR}</id><pkglist><collection>
        <package name="%{NAME}" epoch="0" version="%{VERSION}" release="1" arch="noarch"><filename>%{NVRA}.rpm</filename></package>
        </collection></pkglist></update>'
    done
    echo '</updates>'
  } >/tmp/updateinfo.xml
  modifyrepo_c /tmp/updateinfo.xml /repo/security/repodata
}

preinstall() {
  local name files=()
  for name; do
    files+=("/repo/main/noarch/$name-1-1.noarch.rpm")
    [[ -f ${files[-1]} ]] || publish main "$name" 1
  done
  rpm --install "${files[@]}" 2>/dev/null || rpm --install --force-debian "${files[@]}"
}

release() { echo "$1-1.noarch"; }

publish_kernel() {
  SCRIPT="release=$(release "$2"); $WRITE_KERNEL; ${3:-}
%postun
rm -f /boot/*-$(release "$2")" publish "$1" kernel "$2"
}

preinstall_kernel() { preinstall kernel; }

version() { rpm --query --all --queryformat '%{VERSION}\n' "$1" | sort | paste -s -d ,; }
hold() { echo "excludepkgs=$1" >>/etc/dnf/dnf.conf; }
requires() { echo "Requires: $1 = $2"; }
replaces() { echo "Obsoletes: $1"; }
remove_security_source() { rm /etc/yum.repos.d/security.repo; }

[[ -e /usr/bin/dnf ]] || ln -s dnf5 /usr/bin/dnf
mkdir -p /etc/{dnf,rpm,yum.repos.d}
# Debian enables this plugin, whose repository does not exist.
find /usr/lib -path "*/dnf-plugins/local.py" -delete
# Debian keeps the database in the home directory. rpm 6 wants signatures, and hides /tmp from scripts.
printf '%s\n' '%_dbpath /var/lib/rpm' '%_buildhost test' '%_pkgverify_level digest' '%__transaction_unshare %{nil}' >/etc/rpm/macros
printf '[main]\nbest=True\ninstallonly_limit=2\n' >/etc/dnf/dnf.conf
for name in main security; do
  printf '%s\n' "[test-$name]" "name=$name" "baseurl=file:///repo/$name" gpgcheck=0 skip_if_unavailable=True \
    >"/etc/yum.repos.d/$name.repo"
done
publish main base 1 'Provides: /bin/sh, system-release, system-release(releasever) = 9'
preinstall base
