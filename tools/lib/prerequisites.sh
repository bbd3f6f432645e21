# shellcheck shell=bash
# Checks everything that a command needs before it downloads anything.

has_pinned_tools() { [ "$(uname -sm)" = 'Linux x86_64' ]; }

# check_prerequisites COMMAND [ARGUMENT...]
check_prerequisites() {
  local needs=(openjdk maven awk find xargs) cluster=(etcd kubernetes-{server,client,helm} setpriv)
  case $1 in
    lint) needs=(shellcheck actionlint xargs) ;;
    demo)
      has_pinned_tools || refuse "the demo needs x86-64 Linux, and this is $(uname -sm). To run rollouts in a simulated cluster instead:" \
        './nodewright simulate'
      needs+=("${cluster[@]}")
      ;;
    test) if has_pinned_tools && ! is_test_class "${2:-}"; then needs+=(shellcheck actionlint "${cluster[@]}"); fi ;;
  esac
  if [[ $1 == demo || $1 == test ]]; then check_c_library "$@"; fi
  if [[ $1 == demo || $1 == test || $1 == lint ]]; then check_directories; fi
  require "${needs[@]}"
}

# refuse MESSAGE COMMAND
refuse() { die "$1"$'\n  '"$2"; }

check_c_library() {
  [ "$(uname -s)" = Linux ] || return 0
  [[ $(PATH=$PATH:/usr/bin:/bin getconf GNU_LIBC_VERSION 2>/dev/null) =~ ^glibc\ 2\.([0-9]+) && ${BASH_REMATCH[1]} -ge 34 ]] ||
    refuse 'the agent needs glibc 2.34 or later, which this machine lacks. Run the command in a container:' \
      "docker run --rm -it --volume \"\$PWD:/src\" --workdir /src python:3 ./nodewright $*"
}

# check_directory DIRECTORY MEGABYTES REMEDY
check_directory() {
  local free
  { mkdir -p "$1" 2>/dev/null && [ -w "$1" ]; } || die "cannot write to $1; $3"
  [[ $(df -Pk "$1" 2>/dev/null) =~ ([0-9]+)\ +[0-9]+% ]] || return 0
  free=$((BASH_REMATCH[1] / 1024))
  ((free >= $2)) || die "$1 has $free MB free, and needs $2 MB; free some space, or $3"
}

check_directories() {
  local cache=$XDG_CACHE_HOME/nodewright downloads=2000 remedy='set XDG_CACHE_HOME to another directory'
  [[ $ROOT$cache != *:* ]] || die "a Java class path cannot contain a colon; move the checkout ($ROOT), or $remedy"
  [ ! -d "$cache/conda" ] || downloads=200
  check_directory "$ROOT/target" 400 'move the checkout'
  check_directory "${TMPDIR:-/tmp}" 400 'set TMPDIR to another directory'
  check_directory "$cache" "$downloads" "$remedy"
  touch "$cache/.executable" && chmod +x "$cache/.executable"
  [ -x "$cache/.executable" ] || die "$cache is mounted noexec; $remedy"
}

# require NAME...: exits unless each program or conda package is present or can be installed.
require() {
  local name missing=()
  for name; do is_obtainable "$name" || missing+=("$name"); done
  ((${#missing[@]} == 0)) || report_missing "${missing[@]}"
}

is_system_program() { [[ $1 =~ ^(awk|find|setpriv|xargs)$ ]]; }

is_obtainable() {
  local program=$1
  case $1 in
    openjdk) find_installed_jdk && return ;;
    maven) { can_run_wrapper || has_maven; } && return ;;
    etcd | kubernetes-*) program=go ;; # the sandbox can build them
  esac
  type -P "$program" >/dev/null || { ! is_system_program "$1" && "$ROOT/tools/conda-install" --check "$1" >/dev/null; }
}

# system_package MANAGER NAME: prints the package that provides NAME, or the means to install it.
system_package() {
  local name=$2
  if has_pinned_tools && ! is_system_program "$name"; then name=pip; fi
  case $1:$name in
    *:awk) echo gawk ;;
    *:find | *:xargs) echo findutils ;;
    *:setpriv) echo util-linux ;;
    pacman:pip) echo python-pip ;;
    zypper:pip) echo python311-pip ;;
    dnf:pip) if grep -qs platform:el9 /etc/os-release; then echo python3.12-pip; else echo python3-pip; fi ;;
    *:pip) echo python3-pip ;;
    brew:openjdk) echo openjdk@25 ;;
    apt-get:openjdk) echo openjdk-25-jdk-headless ;;
    pacman:openjdk) echo jdk25-openjdk ;;
    *:openjdk) echo java-25-openjdk-devel ;;
    *) echo "$name" ;;
  esac
}

# report_missing NAME...: exits with one message, and one command that provides them all.
report_missing() {
  local name package manager=brew command='brew install' names='' installer=''
  if [ "$(uname -s)" != Darwin ]; then
    for manager in dnf zypper pacman apt-get; do command -v "$manager" >/dev/null && break; done
    command="$manager install"
    [ "$manager" != pacman ] || command='pacman -S'
    ((EUID == 0)) || command="sudo $command"
  fi
  for name; do
    names+=", ${name/openjdk/JDK 25}"
    package=$(system_package "$manager" "$name")
    [[ "$command " == *" $package "* ]] || command+=" $package"
    [[ $package != *-pip ]] || installer=$'\n./nodewright installs its own tools if it finds Python 3.10 or later with pip, or a conda client.'
  done
  refuse "this machine lacks ${names#, }.$installer"$'\nRun this command, then try again:' "$command"
}
