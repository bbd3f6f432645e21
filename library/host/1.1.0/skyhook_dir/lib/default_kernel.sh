# shellcheck shell=bash
# shellcheck disable=SC2153 # the variables are set in other files
# The setting "kernel": the release that the host boots, whatever else is installed. Only os-updates has
# this key, in the schema of its own copy of these scripts.

KERNEL_DEFAULTS=/etc/default/grub.d/zzz-nodewright-kernel.cfg

plan_default_kernel() { [[ ! -f $CONFIG/kernel ]] || WHERE=kernel want kernel default "$(value kernel '')"; }

# Prints the release that the next boot gets, which may be a trial; nothing if GRUB's own settings choose it.
chosen_kernel() {
  if [[ -e $TRIAL/new-kernel ]]; then
    cat "$TRIAL/new-kernel"
  elif uses_grubby; then
    grubby --default-kernel | sed 's/.*vmlinuz-//'
  elif [[ -e $KERNEL_DEFAULTS ]]; then
    sed -n 's/^NODEWRIGHT_KERNEL=//p' "$KERNEL_DEFAULTS"
  fi
}

kernel_save() { :; }
kernel_diff() { [[ $(chosen_kernel) == "$2" ]] || say "the next boot does not use kernel $2"; }
kernel_pending() { [[ $(uname -r) == "$2" ]] || say "kernel $2 is not running"; }

kernel_set() {
  forget_new_kernel
  if [[ -e $TRIAL/owners/$OWNER ]]; then write_state "$TRIAL/new-kernel" <<<"$2"; else make_default_kernel "$2"; fi
}

kernel_restore() {
  forget_new_kernel
  rm -f "$KERNEL_DEFAULTS"
  remove_directory "${KERNEL_DEFAULTS%/*}"
}

# The trial's initramfs, if another package has one, must be that of the trial's kernel.
forget_new_kernel() {
  uses_grubby || schedule update-grub
  [[ ! -e $TRIAL/initramfs ]] || schedule update-initramfs
  rm -f "$TRIAL/new-kernel"
}

make_default_kernel() {
  if uses_grubby; then run grubby "--set-default=/boot/vmlinuz-$1"; return; fi
  local entry submenu
  # The line that sets the default may name the entry too.
  entry=$(sed -nE "/^\s*menuentry /!d; s/.*'(gnulinux-${1//+/[+]}-advanced-[^']*)'.*/\1/p; T; q" "$GRUB_CFG")
  [[ $entry ]] || die "$GRUB_CFG has no entry for kernel $1; run update-grub on this host"
  submenu=$(sed -nE "s/^submenu .*'(gnulinux-advanced-[^']*)'.*/\1>/p" "$GRUB_CFG")
  make_directory "${KERNEL_DEFAULTS%/*}"
  printf '%s\n' '# Managed by NodeWright. It is removed once the newest kernel has booted.' "GRUB_DEFAULT='$submenu$entry'" "NODEWRIGHT_KERNEL=$1" |
    write_state "$KERNEL_DEFAULTS"
}
