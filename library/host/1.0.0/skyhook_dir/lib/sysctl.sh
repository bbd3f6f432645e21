# shellcheck shell=bash
# The setting "sysctl". Its ID is the name with dots.

# In a name with dots, a slash stands for a dot, as in net.ipv4.conf.eth0/100.rp_filter.
swap_separators() { local name=${1//./ }; name=${name//\//.}; say "${name// //}"; }
sysctl_path() { printf /proc/sys/; swap_separators "$1"; }

# Prints the value with single spaces.
sysctl_read() {
  local words
  read -ra words <<<"$(<"$(sysctl_path "$1")")"
  say "${words[*]}"
}

sysctl_write() { printf '%s\n' "$2" 2>"$WORK/sysctl-error" >"$(sysctl_path "$1")"; }

# Writing one of such a pair resets the other to 0.
counterpart() {
  case $1 in
    vm.dirty_bytes | vm.dirty_background_bytes) say "${1%bytes}ratio" ;;
    vm.dirty_ratio | vm.dirty_background_ratio) say "${1%ratio}bytes" ;;
    vm.overcommit_kbytes) say vm.overcommit_ratio ;;
    vm.overcommit_ratio) say vm.overcommit_kbytes ;;
  esac
}

plan_sysctls() {
  local lines=()
  each_line sysctl.conf plan_sysctl
  want_lines sysctl.conf "/etc/sysctl.d/$DROP_IN.conf" "${lines[@]}"
}

plan_sysctl() {
  [[ $1 =~ ^(-?)([^\ =]+)\ ?=\ ?(.*)$ ]]
  local optional=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]} setting=${BASH_REMATCH[3]} path other
  [[ ! $name =~ ^[^.]*/ ]] || name=$(swap_separators "$name")
  lines+=("$optional$name = $setting")
  path=$(sysctl_path "$name") other=$(counterpart "$name")
  if [[ ! -f $path ]]; then
    [[ $optional || $MODULES_TO_LOAD ]] || no_such_sysctl "$name"
  elif [[ ! -r $path || ! -w $path ]]; then
    die "$WHERE: $name is read-only or write-only on this host; remove it"
  elif [[ $(sysctl_read "$name") =~ ^-?[0-9][0-9\ -]*$ && ! $setting =~ ^[-0-9][-0-9a-fA-Fx,\ ]*$ && $name != *mask && $name != *bitmap ]]; then
    die "$WHERE: $name takes a number, not \"$setting\""
  fi
  ! is_wanted sysctl "$other" || die "$WHERE: $name would reset $other; keep one of them"
  # shellcheck disable=SC2004 # an associative array
  OPTIONAL_SYSCTLS[$name]=$optional
  want sysctl "$name" "$setting"
}
declare -A OPTIONAL_SYSCTLS=()

no_such_sysctl() {
  die "$WHERE: this kernel has no setting $1; correct the name, load its module in modules.conf, or write -$1 to skip it"
}

sysctl_save() {
  [[ -f $(sysctl_path "$1") ]] || return 0
  local name=$1 other original
  other=$(counterpart "$1")
  [[ -z $other || $(sysctl_read "$1") != 0 ]] || name=$other
  original=$(<"$(sysctl_path "$name")")
  write_state "$CLAIM/original" <<<"$name $original"
}

sysctl_diff() {
  local actual
  if [[ ! -f $(sysctl_path "$1") ]]; then
    [[ ${OPTIONAL_SYSCTLS[$1]} ]] || say "$1 does not exist"
    return
  fi
  actual=$(sysctl_read "$1")
  [[ $actual == "$2" ]] || was_read_back "$2" "$actual" || say "$1 is $actual, not $2"
}

# The kernel may round a value, or print it in another form.
was_read_back() { [[ -e $CLAIM/read-back && $(<"$CLAIM/read-back") == "$1 as $2" ]]; }

sysctl_set() {
  [[ -f $(sysctl_path "$1") ]] || no_such_sysctl "$1"
  [[ -e $CLAIM/original ]] || sysctl_save "$1"
  sysctl_write "$1" "$2" ||
    die "$WHERE: the kernel rejected $1 = $2 ($(sed 's/.*: //' "$WORK/sysctl-error")); correct the value"
  write_state "$CLAIM/read-back" <<<"$2 as $(sysctl_read "$1")"
}

sysctl_restore() {
  [[ -e $CLAIM/original && -f $(sysctl_path "$1") ]] || return 0
  local name original
  read -r name original <"$CLAIM/original"
  [[ $(<"$(sysctl_path "$name")") == "$original" ]] || sysctl_write "$name" "$original" || restore_at_boot sysctl "$1"
}

# Memory may be too fragmented for huge pages until the next boot.
sysctl_pending() {
  [[ $1 == vm.nr_hugepages && $2 =~ ^[1-9][0-9]*$ && -f /proc/sys/vm/nr_hugepages ]] || return 0
  local actual
  actual=$(sysctl_read "$1")
  if was_read_back "$2" "$actual" && ((actual < $2)); then say "the kernel could reserve only $actual of $2 huge pages"; fi
}
