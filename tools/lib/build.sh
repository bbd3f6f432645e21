# shellcheck shell=bash
# Runs Maven. MODULE/target/built has the start time of the last build that packaged MODULE.

STARTED=$ROOT/target/started
# Present while there are classes that were compiled without static analysis.
UNCHECKED=$ROOT/target/unchecked

commit() { git -C "$ROOT" log -1 --format="$1" 2>/dev/null || echo unknown; }

product_version() { sed -n 's:.*<revision>\(.*\)</revision>.*:\1:p' "$ROOT/pom.xml"; }

# module NAME: prints the directory of a module, such as core/engine for engine.
module() {
  local pom=("$ROOT"/*/"$1"/pom.xml)
  [ -f "${pom[0]}" ] || { echo "$1"; return; }
  dirname "${pom[0]#"$ROOT"/}"
}

# take_lock [-n]: locks descriptor 8; -n fails instead of waiting. macOS has Perl, but no flock command.
take_lock() {
  if command -v flock >/dev/null; then
    flock "$@" 8
  else
    perl -MFcntl=:flock -e 'open LOCK, ">&=8" or die; exit !flock LOCK, LOCK_EX | (@ARGV ? LOCK_NB : 0)' -- "$@"
  fi
}

# Waits for other builds of this checkout, and holds the lock until this shell exits. A command that the
# holder starts, such as the demo of test --all, shares it.
lock_checkout() {
  [ "${NODEWRIGHT_LOCKED_CHECKOUT:-}" != "$ROOT" ] || return 0
  mkdir -p "$ROOT/target"
  exec 8>>"$ROOT/target/lock"
  if ! take_lock -n; then
    note 'waiting for another ./nodewright command, which is building or testing this checkout'
    take_lock
  fi
  export NODEWRIGHT_LOCKED_CHECKOUT=$ROOT
}

# Every build begins here. A file that is edited during the build is newer than STARTED.
start_build() {
  lock_checkout
  find_maven
  touch "$STARTED"
  # The jars of another version would be on the class path too.
  if [ "$(cat "$ROOT/target/version" 2>/dev/null)" != "$(product_version)" ]; then
    rm -rf "$ROOT"/*/*/target/{*.jar,lib,image-lib,built}
    product_version >"$ROOT/target/version"
  fi
}

maven() (
  cd "$ROOT" || exit
  export MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
  # For ReusedProcessorLoader. The path is relative, because Maven splits these options at spaces.
  MAVEN_OPTS+=' -Xbootclasspath/a:target/tools'
  local options=(--batch-mode --no-transfer-progress --threads 2)
  # Downloads go to the cache, unless the user has chosen a place. Maven 3.9 still reads from ~/.m2.
  if [[ "$MAVEN_OPTS ${MAVEN_ARGS:-} $*" != *-Dmaven.repo.local=* ]] && ! grep -qs '<localRepository>' ~/.m2/settings.xml; then
    options+=("-Dmaven.repo.local=$XDG_CACHE_HOME/nodewright/maven" "-Dmaven.repo.local.tail=$HOME/.m2/repository")
  fi
  "$MVN" "${options[@]}" \
    "-Dcli.commit=$(commit %h)" "-Dcli.date=$(commit %cs)" "$@"
)

# Directories count too, so that a deleted file causes a build.
up_to_date() {
  local stamp=$ROOT/$1/target/built
  [ -f "$stamp" ] &&
    [ -z "$(find "$ROOT"/pom.xml "$ROOT"/*/*/pom.xml "$ROOT"/*/*/src/main "$ROOT"/library -newer "$stamp" -print -quit)" ]
}

mark_built() {
  local directory
  for directory; do touch -r "$STARTED" "$ROOT/$directory/target/built"; done
}

# build MODULE...: packages the modules and their dependencies, without tests or checks.
build() (
  local name stale=() log=$ROOT/target/build.log
  for name; do
    up_to_date "$(module "$name")" && continue
    lock_checkout # its holder may be building the same module
    up_to_date "$(module "$name")" || stale+=("$(module "$name")")
  done
  ((${#stale[@]})) || return 0
  start_build
  note 'building (log: target/build.log)'
  touch "$UNCHECKED"
  if ! maven -Dquick --also-make --projects "$(IFS=, && echo "${stale[*]}")" package >"$log" 2>&1; then
    tail -n 40 "$log" >&2
    die 'the build failed; the full log is in target/build.log'
  fi
  mark_built "${stale[@]}"
)

# checked_build ARGUMENT...: formats, compiles with static analysis, and runs tests. Call start_build first.
checked_build() {
  # Maven would consider those classes up to date and skip the analysis.
  if [ -f "$UNCHECKED" ]; then
    rm -rf "$ROOT"/*/*/target/{classes,generated-sources,maven-status} "$UNCHECKED"
  fi
  local arguments=() name directories
  while (($#)); do
    arguments+=("$1")
    # -pl also takes a module's name alone.
    if [[ ($1 == -pl || $1 == --projects) && $# -gt 1 ]]; then
      directories=
      for name in ${2//,/ }; do directories+=${directories:+,}$(module "$name"); done
      arguments+=("$directories")
      shift
    fi
    shift
  done
  "$JAVA_HOME/bin/javac" -d "$ROOT/target/tools" \
    "$ROOT/testing/architecture/src/test/java/io/nodewright/architecture/ReusedProcessorLoader.java"
  maven --fail-at-end "-Dtest.tmpdir=${TMPDIR:-/tmp}" "${arguments[@]}" verify
}

# Builds the plugin archives and the chart archive in dist/.
dist() {
  local tools
  build cli sandbox images
  tools=$(install_tools)
  rm -f "$ROOT"/dist/*.tgz
  "$tools/helm" package "$ROOT/chart" --destination "$ROOT/dist" >&2
  VERSION=$(product_version) "$ROOT/tools/dist.sh"
}
