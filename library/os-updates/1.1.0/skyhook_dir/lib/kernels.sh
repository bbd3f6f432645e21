# shellcheck shell=bash
# Which kernels the host has, which of them it must keep, and whether a new one can work.

RUNNING=$(uname -r)

# A prefix sorts first, as in el9_3 and el9_3.0.1, only without the flavor and architecture after it.
sort_releases() { sed -E 'h; s/([-.][a-z][a-z0-9_]*)+$/ &/; s/ (\.(el|fc|amzn)[0-9_]+[a-z]*)/\1 /; s/ .*//; G; s/\n/ /' | sort -k 1,1V | cut -d ' ' -f 2 | uniq; }

# Prints the installed releases of the running kernel's flavor, oldest first.
kernels() {
  local image release
  for image in "vmlinuz-$RUNNING" /boot/vmlinu[xz]-* /lib/modules/*/vmlinuz; do
    release=${image%/vmlinuz}
    release=${release##*/}
    release=${release#vmlinu?-}
    # The letters tell flavors apart, such as cloud, debug and rescue.
    [[ ${release//[^a-z]/} != "${RUNNING//[^a-z]/}" ]] || say "$release"
  done | sort_releases
}

newer_kernels() { kernels | sed "0,/^$RUNNING\$/d"; }

next_kernel() {
  local release next=$RUNNING
  for release in $(newer_kernels); do grep -qxF -e "linux-image-$release" -e "kernel-$release" <<<"$EXCLUDE" || next=$release; done
  say "$next"
}

skip_remedy() { say "to skip this kernel, add $(if [[ -s /var/lib/dpkg/status ]]; then say linux-image; else say kernel; fi)-$1 to exclude"; }

note_running_kernel() {
  local last=''
  [[ ! -f $OWN_STATE/kernels ]] || last=$(tail -n 1 "$OWN_STATE/kernels")
  [[ $last ]] || last=$(kernels | sed "/^$RUNNING\$/,\$d" | tail -n 1)
  [[ $last == "$RUNNING" ]] || printf '%s\n' ${last:+"$last"} "$RUNNING" | write_state "$OWN_STATE/kernels"
}

# Prints the running kernel, the one that ran before it, and those that may boot next.
kernels_to_keep() {
  cat "$OWN_STATE/kernels"
  next_kernel
  selected_kernel
  ! have grubby || grubby --default-kernel | sed 's/.*vmlinuz-//' || true
  [[ ! -f /boot/grub/grub.cfg ]] || grep -shE '^\s*(set default|saved_entry)=' /boot/grub/{grub.cfg,grubenv} | grep -oFf <(kernels) || true
}

installs_kernel() { grep -qE '^(linux-image-(unsigned-)?[0-9]\S*|kernel[0-9.]*(-\S*core|-uek|-ml|-lt)?:\S+) - ' "$1"; }

# require_space DIRECTORY KIBIBYTES
require_space() {
  local free
  free=$(($(stat --file-system --format '%f * %S' "$1") / 1024))
  ((free >= $2)) || die "the updates need $((($2 + 1023) / 1024)) MiB in $1, but only $((free / 1024)) MiB are free, so none was installed; free some space, or enlarge it"
}

# No package manager counts the initramfs, which a script writes.
require_space_for_kernel() {
  local size
  size=$(du --total --apparent-size -k /dev/null /boot/*-"$RUNNING"{,.img} | tail -n 1 | cut -f 1)
  require_space /boot "$((size * 11 / 10))"
}

has_initramfs() {
  local image
  for image in "/boot/initrd.img-$1" "/boot/initramfs-$1.img"; do [[ ! -s $image ]] || return 0; done
  return 1
}

# module_files RELEASE: prints "DIRECTORY NAME" lines, where the directory is "kernel" or "other".
module_files() {
  [[ ! -d /lib/modules/$1 ]] || { find -L "/lib/modules/$1/" \( -name build -o -name source \) -prune -o -name '*.ko*' -type f -printf '%P\n' || true; } |
    sed -E 's/\.ko[^/]*$//; y/-/_/; s/nvidia_(current|tesla(_[0-9]+)?)(_open)?/nvidia/; s,^kernel/(.*/)?,kernel ,; /^kernel /!s,^(.*/)?,other ,'
}

# missing_modules RELEASE. A module that has no file on the host, such as a driver container's, is not ours to check.
missing_modules() {
  local directory name taint
  module_files "$1" >"$WORK/modules"
  while read -r directory name; do
    [[ -d /sys/module/$name ]] || continue
    taint=''
    [[ ! -r /sys/module/$name/taint ]] || taint=$(<"/sys/module/$name/taint")
    [[ $directory == other || $taint == *O* ]] || continue
    grep -qxF -e "$directory $name" -e "other $name" "$WORK/modules" || say "$name"
  done < <(module_files "$RUNNING")
}

kernel_problem() {
  [[ $1 != "$RUNNING" ]] || return 0
  if has_initramfs "$RUNNING" && ! has_initramfs "$1"; then say "kernel $1 has no initramfs"; return; fi
  missing_modules "$1" >"$WORK/missing-modules"
  summarize "kernel $1 lacks modules that are loaded now" "$WORK/missing-modules"
}

# Space may have been freed, or the headers installed, since the kernel's own scripts ran.
rebuild_kernel() {
  ! have dkms || outside_pod dkms autoinstall -k "$1"
  ! have akmods || outside_pod akmods --kernels "$1"
  if has_initramfs "$1"; then
    return
  elif have update-initramfs; then
    outside_pod update-initramfs -c -k "$1" && have update-grub && update-grub
  elif have dracut; then
    outside_pod dracut --force --kver "$1"
  fi
}
