# shellcheck shell=bash
# The functions that manager.sh describes, for dnf 4. Names have the form NAME:ARCHITECTURE.

# After refresh, the metadata must not expire, or the transaction could differ from its plan.
dnf_run() {
  dnf --color=never --setopt="cachedir=$SCRATCH/cache" --setopt='*.skip_if_unavailable=False' \
    --setopt='*.metadata_expire=never' --setopt=exit_on_lock=True --setopt=obsoletes=False --noautoremove "$@"
}

# Even a query writes logs and counters.
dnf_query() {
  dnf_run --disableplugin=generate_completion_cache --setopt="logdir=$SCRATCH/log" --setopt="persistdir=$SCRATCH/state" "$@"
}

# dnf_list ARGUMENT...: prints the result of a query.
dnf_list() {
  dnf_query --quiet "$@" 2>"$WORK/output" || fail "dnf $1 failed" 'run dnf check on this host'
}

installed() { rpm --query --all --queryformat '%{NAME}:%{ARCH} %{EVR}\n' | sed 's/ 0:/ /'; }

lock_holder() {
  local pid
  pid=$(cat /var/lib/dnf/rpmdb_lock.pid 2>/dev/null) || true
  if [[ $pid && -d /proc/$pid ]]; then say "$pid"; else file_lock_holder "$(rpm --eval '%{_rpmlock_path}')"; fi
}

# rpm has no transaction to resume. dnf reports duplicates that are in the way of an update.
interrupted() { false; }

refresh() {
  # Starting from the host's metadata saves downloading what has not changed.
  cp -aH --reflink=auto /var/cache/dnf "$SCRATCH/cache" 2>/dev/null || true
  cp -aH --reflink=auto /var/lib/dnf "$SCRATCH/state" 2>/dev/null || true
  rm -f "$SCRATCH"/{cache,state}/*.pid
  # A repository that a plugin adds can still be skipped.
  if ! quietly dnf_query --assumeyes --refresh makecache || grep -q '^Ignoring repositories' "$WORK/output"; then
    fail 'dnf cannot read a repository' "check this host's repositories and its access to them"
  elif grep -q 'no enabled repositories' "$WORK/output"; then
    die 'updates: this host has no enabled dnf repository; enable one, or set updates to none'
  fi
}

# simulate ARGUMENT...: prints the plan. It reads the resolver's log, because the table wraps long names.
simulate() {
  quietly dnf_query --verbose --assumeno "$@" || grep -q '^Operation aborted' "$WORK/output" || return 1
  installed >"$WORK/installed"
  sed -nE 's/^---> Package ([^ ]+)\.([^ .]+) (0:)?([^ ]+) will be (an? )?/\1:\2 \4 /p' "$WORK/output" | awk '
    FILENAME == ARGV[1] { old[$1] = $2; next }
    $3 == "installed" { print $1, "-", $2 }
    $3 == "upgrade" || $3 == "downgrade" { print $1, ($1 in old ? old[$1] : "-"), $2 }
    # Old kernels leave as installonly_limit says, or /boot would fill up.
    $3 == "obsoleted" || ($3 == "erased" && $1 !~ /^(kernel|kmod-)/) { print $1, $2, "-" }
  ' "$WORK/installed" -
}

plan_updates() {
  local filter=() advisories removed replacements
  if [[ $UPDATES == security ]]; then
    filter=(--security)
    advisories=$(dnf_list updateinfo list --all | wc -l)
    ((advisories)) ||
      die "updates: this host's dnf repositories have no advisories for its packages, so security updates cannot be identified; set updates to all"
  fi
  dnf_list repoquery --upgrades "${filter[@]}" --queryformat '%{name}:%{arch}' >"$WORK/available"
  dnf_list repoquery --queryformat '%{name}' | held >"$WORK/holds"
  while true; do
    mapfile -t UPGRADE < <(sed 's/^/--exclude=/' "$WORK/holds")
    UPGRADE+=(--nobest "${filter[@]}" upgrade)
    simulate "${UPGRADE[@]}" >"$WORK/plan" ||
      fail 'dnf cannot resolve the updates' 'run dnf check on this host, or add the package to exclude'
    # dnf has no option that forbids removals, so hold back whatever would replace another package.
    removed=$(sed -n 's/:.* -$//p' "$WORK/plan" | paste -s -d ,)
    [[ $removed ]] || break
    replacements=$(dnf_list repoquery --whatobsoletes "$removed" --queryformat '%{name}' | not_named_in "$WORK/holds")
    [[ $replacements ]] || die "updates: dnf would remove $removed; run dnf upgrade on this host to review that"
    say "$replacements" >>"$WORK/holds"
  done
}

install_updates() { logged dnf_run --assumeyes "${UPGRADE[@]}"; }

# with_versions FILE COMMAND...: appends the new versions of a plan to COMMAND.
with_versions() {
  local targets
  mapfile -t targets < <(sed -E 's/^([^:]+):([^ ]+) [^ ]+ (.*)/\1-\3.\2/' "$1")
  "${@:2}" "${targets[@]}"
}

plan_downgrade() { with_versions "$1" simulate downgrade; }

downgrade() { with_versions "$1" logged dnf_run --assumeyes downgrade; }

# Prints a line if the needs-restarting plugin is installed and asks for a reboot.
core_packages_updated() {
  if SCRATCH=$WORK quietly dnf_query --disablerepo='*' needs-restarting --reboothint; then return; fi
  if grep -q '^Reboot is required' "$WORK/output"; then
    sed -n 's/^  \* //p' "$WORK/output" >"$WORK/core"
    summarize 'updated since boot' "$WORK/core"
  elif ! grep -q 'No such command' "$WORK/output"; then
    fail 'dnf needs-restarting failed' 'repair it on this host, or set reboot-sentinel-command'
  fi
}
