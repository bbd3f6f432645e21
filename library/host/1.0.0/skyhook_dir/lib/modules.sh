# shellcheck shell=bash
# The setting "module", whose value is "loaded" or "blacklisted", and the files of module options.

is_loaded() { [[ -e /sys/module/$1/initstate ]]; }

is_built_in() {
  ! is_loaded "$1" && { [[ -d /sys/module/$1 ]] || grep -qs "/${1//_/[-_]}\.ko$" "/lib/modules/$(uname -r)/modules.builtin"; }
}

plan_modules() {
  local loaded=() blacklisted=()
  MODULES_TO_LOAD=''
  each_line modules.conf plan_module
  each_line blacklist.conf plan_blacklisted
  each_line module_options.conf plan_module_options
  want_lines modules.conf "/etc/modules-load.d/$DROP_IN.conf" "${loaded[@]}"
  want_lines blacklist.conf "/etc/modprobe.d/$DROP_IN.conf" "${blacklisted[@]}"
}

plan_module() {
  local name=${1//-/_} actual
  if ! is_loaded "$name" && ! is_built_in "$name"; then
    have modprobe || die "$WHERE: this host ($(distribution)) has no modprobe, so it cannot load $1; install kmod"
    actual=$(modinfo --field name "$name" 2>/dev/null) ||
      die "$WHERE: kernel $(uname -r) has no module $1; correct the name, or install the module first"
    [[ ${actual:-$name} == "$name" ]] || die "$WHERE: $1 is an alias; use ${actual%%$'\n'*}"
    MODULES_TO_LOAD+=" $name"
  fi
  want module "$name" loaded
  loaded+=("$name")
}

plan_blacklisted() {
  local name=${1//-/_}
  [[ ${WANTED[module $name]:-} != loaded ]] || die "$WHERE: module $1 is already in ${ORIGIN[module $name]}; keep one of them"
  ! is_built_in "$name" || die "$WHERE: $1 is built into this kernel; disable it with initcall_blacklist in grub.conf"
  want module "$name" blacklisted
  # "blacklist" alone would stop only the loading by alias.
  blacklisted+=("blacklist $name" "install $name /bin/false")
}

# Each option has a file of its own, which packages that agree on its value share.
plan_module_options() {
  local line=${1// =/=} words name option parameter
  read -ra words <<<"${line//= /=}"
  name=${words[0]//-/_}
  ! is_built_in "$name" || die "$WHERE: $name is built into this kernel; set $name.${words[1]} in grub.conf"
  for option in "${words[@]:1}"; do
    parameter=${option%%=*} parameter=${parameter//-/_}
    want_file "/etc/modprobe.d/zz-nodewright-$name.$parameter.conf" "module:$name" <<<"options $name $parameter=${option#*=}"
  done
}

# observe_module_option FILE: prints same, different or unknown. Some modules hide their parameters,
# or print them in another form.
observe_module_option() {
  local name option expected actual number='^(0|-?[1-9][0-9]*)$'
  read -r _ name option <"$1"
  expected=${option#*=} expected=${expected//\"/}
  if ! actual=$(cat "/sys/module/$name/parameters/${option%%=*}" 2>/dev/null); then say unknown; return; fi
  if [[ $actual == [YN] && $expected == [YNyn01] ]]; then
    actual=$(tr YN 10 <<<"$actual") expected=$(tr YyNn 1100 <<<"$expected")
  fi
  if [[ $actual == "$expected" ]]; then
    say same
  elif [[ $actual =~ $number && $expected =~ $number ]]; then
    say different
  else
    say unknown
  fi
}

module_save() { ! is_loaded "$1" || write_state "$CLAIM/original" <<<loaded; }
module_diff() { [[ $2 == blacklisted ]] || is_loaded "$1" || is_built_in "$1" || say "module $1 is not loaded"; }
module_set() { run modprobe "$1"; }
module_pending() { [[ $2 == loaded ]] || ! is_loaded "$1" || say "module $1 is blacklisted, but loaded"; }

module_restore() {
  if [[ -e $CLAIM/original ]]; then
    is_loaded "$1" || modprobe "$1" || restore_at_boot module "$1"
  elif is_loaded "$1"; then
    # Unlike modprobe -r, this keeps the modules that it depends on, such as bridge.
    rmmod "$1" || restore_at_boot module "$1"
  fi
}

# Pods can depend on a module, such as br_netfilter, without keeping it in use.
modules_to_unload() { each_removed module module_to_unload; }
module_to_unload() { is_shared || [[ -e $CLAIM/original ]] || ! is_loaded "$1" || say "module $1 will be unloaded"; }

# A module may load before the root file system is mounted.
update_initramfs() {
  is_scheduled update-initramfs || return 0
  local debian=(/boot/initrd.img-*) others=(/boot/initramfs-*)
  if ((${#debian[@]})) && have update-initramfs; then
    run update-initramfs -u -k all
  elif ((${#debian[@]} + ${#others[@]})) && have dracut; then
    run dracut --force --regenerate-all
  fi
  finished update-initramfs
}
