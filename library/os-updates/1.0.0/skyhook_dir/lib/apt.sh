# shellcheck shell=bash
# The functions that manager.sh describes, for apt. Lists, downloads and holds are private to the process.

# needrestart would restart the kubelet and the container runtime under their pods.
export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 NEEDRESTART_SUSPEND=1 NEEDRESTART_MODE=l \
  APT_LISTCHANGES_FRONTEND=none APT_LISTBUGS_FRONTEND=none

apt_get() { apt-get -c "$SCRATCH/apt.conf" --quiet --assume-yes "$@"; }
apt_cache() { apt-cache -c "$SCRATCH/apt.conf" "$@"; }
apt_mark() { apt-mark -c "$SCRATCH/apt.conf" "$@"; }
apt_with_holds() { apt_get -o "Dir::Etc::Preferences=$SCRATCH/preferences" --no-remove "$@"; }

# Like apt, names only foreign architectures.
installed() {
  dpkg-query --show --showformat '${db:Status-Status} ${Package}:${Architecture} ${Version}\n' |
    sed -E "/^(not-installed|config-files) /d; s/^[^ ]+ //; s/:(all|$(dpkg --print-architecture)) / /"
}

lock_holder() { file_lock_holder /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock; }

interrupted() {
  local unmerged=(/var/lib/dpkg/updates/[0-9]*)
  ((${#unmerged[@]})) || [[ $(dpkg-query --show --showformat '${db:Status-Status}\n') =~ half-|unpacked|triggers- ]]
}

finish_interrupted() {
  if logged dpkg --force-confdef --force-confold --configure --pending && ! interrupted; then return; fi
  # Only apt can fetch what was not unpacked completely.
  write_holds && logged apt_with_holds --fix-broken install && ! interrupted
}

refresh() {
  mkdir -p "$SCRATCH"/{lists,archives}/partial
  # Starting from the host's lists saves downloading those that have not changed.
  cp -a --reflink=auto /var/lib/apt/lists/*_{InRelease,Release*,Packages*} "$SCRATCH/lists" 2>/dev/null || true
  cat >"$SCRATCH/apt.conf" <<CONF
#clear APT::Update;
APT::Update::Error-Mode "any";
Dir::State::Lists "$SCRATCH/lists";
Dir::Cache "$SCRATCH";
Dir::Cache::Archives "archives";
Dir::Cache::pkgcache "pkgcache.bin";
Dir::Cache::srcpkgcache "srcpkgcache.bin";
Dir::Log::Planner "";
Acquire::Languages "none";
APT::Get::AutomaticRemove "false";
DPkg::Lock::Timeout "$LOCK_SECONDS";
DPkg::Use-Pty "false";
DPkg::Options { "--force-confdef"; "--force-confold"; };
CONF
  # Older versions of apt ignore Error-Mode, and only warn.
  if ! quietly apt_get update || grep -qE '^W: (Failed to fetch|Some index)' "$WORK/output"; then
    fail 'apt cannot read a repository' "check this host's sources and its access to them"
  fi
}

# Pins bind the dependency resolver, and unlike apt-mark leave nothing behind. The first pin of a version wins.
write_holds() {
  local preferences
  { { installed && apt_cache pkgnames; } | held && apt_mark showhold; } >"$WORK/holds"
  preferences=$(apt-config shell file Dir::Etc::Preferences/f | cut -d "'" -f 2)
  {
    installed | named_in "$WORK/holds" | awk '{ print "Package: " $1 "\nPin: version " $2 "\nPin-Priority: 1001\n" }'
    awk '{ print "Package: " $1 "\nPin: version *\nPin-Priority: -1\n" }' "$WORK/holds"
    [[ ! -f $preferences ]] || cat "$preferences"
  } >"$SCRATCH/preferences"
}

# Turns the output of a simulation into a plan.
simulated() {
  sed -nE 's/^Inst ([^ ]+) \[([^ ]+)\] \(([^ ]+) .*/\1 \2 \3/p; s/^Inst ([^ ]+) \(([^ ]+) .*/\1 - \2/p' "$WORK/output"
}

# simulate COMMAND...
simulate() {
  quietly "$@" --simulate ||
    fail 'apt cannot resolve the updates' 'run apt-get check on this host, or add the package to exclude'
  simulated
}

# Prints NAME VERSION for everything in the security sources.
security_versions() {
  local lists
  # shellcheck disable=SC2016 # apt expands these
  mapfile -t lists < <(
    apt_get indextargets --format '$(FILENAME) $(RELEASE) $(SUITE) $(CODENAME) $(LABEL)' 'Created-By: Packages' |
      sed -n 's/ .*security.*//Ip'
  )
  if ((${#lists[@]} == 0)); then
    # A source without packages has no list.
    if grep -qiE '^(Suite|Codename|Label):.*security' /dev/null "$SCRATCH"/lists/*Release; then return; fi
    die 'updates: this host has no apt source with "security" in its suite or label; add one, or set updates to all'
  fi
  /usr/lib/apt/apt-helper cat-file "${lists[@]}" | awk '/^Package:/ { name = $2 } /^Version:/ { print name, $2 }'
}

# Filters a plan. A security fix also counts when a later version from another source has superseded it.
wanted() {
  local name old new fix
  while read -r name old new; do
    if [[ $old == - ]] || dpkg --compare-versions "$new" le "$old"; then continue; fi
    if [[ $UPDATES == all ]]; then say "$name" && continue; fi
    while read -r fix; do
      if dpkg --compare-versions "$fix" gt "$old" && dpkg --compare-versions "$fix" le "$new"; then
        say "$name" && break
      fi
    done < <(awk -v name="${name%:*}" '$1 == name { print $2 }' "$SCRATCH/security")
  done
}

plan_updates() {
  [[ $UPDATES == all ]] || security_versions >"$SCRATCH/security"
  write_holds
  simulate apt_get --ignore-hold --allow-change-held-packages --allow-downgrades --allow-remove-essential dist-upgrade |
    wanted >"$WORK/available"
  # `upgrade` finds what is possible without a removal, and obeys phasing. `install` takes a part of that.
  simulate apt_with_holds --allow-downgrades --with-new-pkgs upgrade | wanted >"$WORK/targets"
  mapfile -t TARGETS <"$WORK/targets"
  simulate apt_with_holds --only-upgrade install "${TARGETS[@]}" >"$WORK/plan"
}

# keeping_marks COMMAND...: apt marks the packages that it is given as manually installed.
keeping_marks() {
  local status=0
  apt_mark showauto >"$WORK/automatic" || return
  "$@" || status=$?
  apt_mark showmanual | named_in "$WORK/automatic" | xargs --no-run-if-empty apt-mark -c "$SCRATCH/apt.conf" auto >/dev/null
  return "$status"
}

install_updates() { logged keeping_marks apt_with_holds --only-upgrade install "${TARGETS[@]}"; }

# apt_downgrade FILE OPTION...
apt_downgrade() {
  local name version cached architecture targets=()
  while read -r name _ version; do
    architecture=$(dpkg-query --show --showformat '${Architecture}\n' "$name" | sed -n 1p)
    cached=/var/cache/apt/archives/${name%:*}_${version/:/%3a}_$architecture.deb
    if [[ -f $cached ]]; then targets+=("$cached"); else targets+=("$name=$version"); fi
  done <"$1"
  apt_get --no-remove --allow-downgrades --only-upgrade "${@:2}" install "${targets[@]}"
}

plan_downgrade() { quietly apt_downgrade "$1" --simulate && simulated; }

downgrade() { logged keeping_marks apt_downgrade "$1"; }
