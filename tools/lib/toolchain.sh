# shellcheck shell=bash
# Finds the JDK, Maven and the linters, and installs the missing ones into the user's cache.

# provision PACKAGE: prints the prefix of a conda package, or says how to get it.
provision() {
  local status=0
  "$ROOT/tools/conda-install" "$1" || status=$?
  ((status == 3)) || return "$status"
  report_missing "$1"
}

is_jdk25() {
  [ -x "$1/bin/javac" ] && grep -qs '^JAVA_VERSION="25' "$1/release"
}

# Exports JAVA_HOME if the machine has a JDK 25.
find_installed_jdk() {
  local candidate javac
  javac=$(command -v javac || true)
  for candidate in "${JAVA_HOME:-}" "${javac:+$(dirname "$(dirname "$(readlink -f "$javac")")")}" \
    /usr/lib/jvm/*25* /opt/*25* "$HOME"/.sdkman/candidates/java/25* "$HOME"/.jdks/*25* \
    {"$HOME",}/Library/Java/JavaVirtualMachines/*25*/Contents/Home \
    {"${HOMEBREW_PREFIX:-/opt/homebrew}",/usr/local,/home/linuxbrew/.linuxbrew}/opt/openjdk{@25,}/libexec{/openjdk.jdk/Contents/Home,}; do
    if [ -n "$candidate" ] && is_jdk25 "$candidate"; then
      export JAVA_HOME=$candidate
      return
    fi
  done
  return 1
}

# Exports JAVA_HOME.
find_jdk() {
  if find_installed_jdk; then return; fi
  JAVA_HOME=$(provision openjdk)/lib/jvm
  export JAVA_HOME
  trust_system_cas
}

# conda's JDK has a CA list of its own, which lacks the CA of a company's proxy or mirror.
trust_system_cas() {
  local bundle store=$JAVA_HOME/lib/security/jssecacerts
  for bundle in "${SSL_CERT_FILE:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt; do
    [ -s "$bundle" ] || continue
    [ "$store" -nt "$bundle" ] || "$JAVA_HOME/bin/java" "$ROOT/tools/TrustStore.java" "$bundle" "$store"
    return
  done
}

has_maven() { [[ $(cd / && mvn --batch-mode --version 2>/dev/null) =~ Maven\ (3\.([89]|[1-9][0-9])|4) ]]; }

# Without unzip, ./mvnw downloads another archive than the one whose checksum is pinned.
can_run_wrapper() { command -v unzip >/dev/null; }

# Sets MVN to the path of Maven 3.8 or later.
# shellcheck disable=SC2034 # for build.sh
find_maven() {
  export MAVEN_USER_HOME=${MAVEN_USER_HOME:-$XDG_CACHE_HOME/nodewright}
  if has_maven; then
    MVN=$(command -v mvn)
  elif can_run_wrapper && "$ROOT/mvnw" --version >/dev/null; then
    MVN=$ROOT/mvnw
  else
    MVN=$(provision maven)/bin/mvn
  fi
}

# find_tool NAME: prefers the pinned version, because findings and flags differ between versions.
find_tool() {
  local prefix status=0
  prefix=$("$ROOT/tools/conda-install" "$1") || status=$?
  case $status in
    0) echo "$prefix/bin/$1" ;;
    3) command -v "$1" || report_missing "$1" ;;
    *) command -v "$1" ;;
  esac
}

# Installs Debian's Chromium for the dashboard's tests, or says how to.
provide_browser() {
  local packages=(chromium chromium-driver)
  if command -v "${CHROMIUM:-chromium}" >/dev/null && command -v "${CHROMEDRIVER:-chromedriver}" >/dev/null; then return; fi
  if ((EUID == 0)) && grep -qsx ID=debian /etc/os-release; then
    note "installing ${packages[*]} with apt"
    apt-get -qq update || true # an unrelated repository may be unreachable
    DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends "${packages[@]}" >/dev/null
  else
    note "the browser tests will be skipped. To run them on Debian: sudo apt-get install ${packages[*]}"
    note 'without root, set CHROMIUM and CHROMEDRIVER to the paths of any Chrome or Chromium and its driver'
  fi
}
