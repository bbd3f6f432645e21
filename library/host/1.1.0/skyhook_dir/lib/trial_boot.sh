# shellcheck shell=bash
# shellcheck disable=SC2153 # the variables are set in other files
# Boots new kernel arguments, and a new initramfs, through GRUB's one-time entry. The other entries
# keep the old ones until the node has proved healthy, so any further boot returns to those.
#
# All packages on a host share the trial. owners/ has a file for each, with the boot in which it joined.

TRIAL=$STATE/host/trial
TRIAL_ENTRY=nodewright-trial
TRIAL_INITRAMFS=/boot/nodewright-trial.img
TRIAL_DEFAULTS=/etc/default/grub.d/zzz-nodewright-trial.cfg
TRIAL_UNIT=nodewright-failed-trial.service
TRIAL_ORDER=/etc/systemd/system/modprobe@.service.d/nodewright-trial.conf
TRIAL_GENERATOR=/etc/grub.d/42_nodewright_trial
OLD_SUFFIX=nodewright-old
# A panic, or a root file system that cannot be mounted, reboots. The kubelet requires this timeout.
TRIAL_ARGUMENTS='nodewright.trial panic=10 rd.shell=0 rd.emergency=reboot'

# grub TOOL ARGUMENT...
grub() { if uses_grubby; then "grub2-$1" "${@:2}"; else "grub-$1" "${@:2}"; fi; }
grub_directory() { if uses_grubby; then say /boot/grub2; else say /boot/grub; fi; }
grub_variable() { grub editenv "$(grub_directory)/grubenv" list 2>/dev/null | sed -n "s/^$1=//p" || true; }

is_trial_open() { [[ -e $TRIAL/open ]]; }
is_trial_boot() { [[ " $(</proc/cmdline) " == *' nodewright.trial '* ]]; }
has_had_trial_boot() { [[ -e $TRIAL/owners/$OWNER && $(<"$TRIAL/owners/$OWNER") != "${BOOT##*/}" ]]; }
trial_has_failed() { has_had_trial_boot && ! is_trial_boot; }

trial_failure() {
  if [[ $(grub_variable next_entry) == "$TRIAL_ENTRY" ]]; then
    say "the reboot did not use GRUB's one-time entry (with kexec or another boot loader, set revert-after: never)"
  elif [[ -e $TRIAL/new-kernel ]]; then
    say "it did not come up with kernel $(<"$TRIAL/new-kernel"), and booted $(uname -r)"
  else
    say 'it did not come up with the new kernel arguments or modules, and booted with the old ones'
  fi
}

# Prints why a trial boot is impossible. An entry that GRUB cannot clear would be booted for ever.
trial_obstacle() {
  local directory system
  directory=$(grub_directory)
  is_armed || { say 'no watchdog is running that could confirm it'; return; }
  system=$(grub probe --target=fs "$directory" 2>/dev/null) || { say "there is no GRUB in $directory"; return; }
  if [[ $system != @(ext2|xfs|fat) || $(grub probe --target=abstraction "$directory") ]]; then
    say "GRUB cannot write to $directory, which needs ext4, XFS or FAT without LVM, RAID or encryption"
  elif uses_grubby; then
    grep -qs 'custom\.cfg' "$directory/grub.cfg" && grep -q next_entry "$directory/grub.cfg" && [[ ! -L $directory/grubenv ]] ||
      say "$directory/grub.cfg does not support a one-time entry"
  elif [[ ! -x /etc/grub.d/10_linux ]]; then
    say '/etc/grub.d/10_linux does not write the boot entries'
  fi
}

# Call before the first write. What the running kernel already has needs no trial.
join_or_leave_trial() {
  local obstacle
  if [[ $REVERTING || $UNINSTALLING || -z $(awaiting_reboot) ]]; then rm -f "$TRIAL/owners/$OWNER"; return; fi
  [[ -e $TRIAL/owners/$OWNER || $(boot_differences) ]] || return 0
  obstacle=$(trial_obstacle)
  if [[ $obstacle ]]; then
    say "no trial boot, because $obstacle; if this host then fails to boot, it needs its console"
    return
  fi
  say 'the next boot is a trial: the change becomes permanent once the node is healthy'
  write_state "$TRIAL/owners/$OWNER" <<<"${BOOT##*/}"
  is_trial_open || uses_grubby || freeze_default_entries
  write_state "$TRIAL/open" </dev/null
  hide_trial_files_from_other_boots
}

# The root file system has the new module settings too, so any other boot mounts the old ones over them.
# The copies are beside them, because /var may not be mounted yet. modprobe reads only *.conf.
hide_trial_files_from_other_boots() {
  local file mounts=() header='# Managed by NodeWright. It is removed after the trial boot.'
  for file in $(changed_files | grep ^/etc/modprobe.d/ || true); do
    make_directory /etc/modprobe.d
    [[ -e $file.$OLD_SUFFIX ]] || { cat "$file" 2>/dev/null || true; } | write_state "$file.$OLD_SUFFIX"
  done
  for file in /etc/modprobe.d/*."$OLD_SUFFIX"; do
    file=${file%.*}
    # A file that the change removes has no mount point.
    mounts+=("ExecStart=-/bin/mount --bind $file.$OLD_SUFFIX $file" "ExecStart=-/usr/bin/install -D $file.$OLD_SUFFIX /run${file#/etc}")
  done
  ((${#mounts[@]})) || return 0
  printf '%s\n' "$header" '[Unit]' 'Description=Hide module settings that failed their trial boot' \
    DefaultDependencies=no 'ConditionKernelCommandLine=!nodewright.trial' 'Before=systemd-modules-load.service systemd-udev-trigger.service' \
    '[Service]' Type=oneshot "${mounts[@]}" | write_state "$UNITS/$TRIAL_UNIT"
  make_directory "${TRIAL_ORDER%/*}"
  printf '%s\n' "$header" '[Unit]' "After=$TRIAL_UNIT" | write_state "$TRIAL_ORDER"
  make_directory "$UNITS/sysinit.target.wants"
  ln -sfn "../$TRIAL_UNIT" "$UNITS/sysinit.target.wants/"
}

# Records that the modules have loaded the old settings, or restoring those would ask for another reboot.
unhide_trial_files() {
  local old file reader
  for old in /etc/modprobe.d/*."$OLD_SUFFIX"; do
    file=${old%.*}
    [[ -e /run${file#/etc} || $old -ef $file ]] || continue
    rm -f "/run${file#/etc}"
    [[ ! $old -ef $file ]] || umount "$file"
    [[ $file =~ /zz-nodewright-([^.]+)\..+\.conf$ ]] || continue
    reader=module:${BASH_REMATCH[1]}
    write_state "$BOOT/trial/loaded/${file//\//|}" <<<"$reader $(reader_instance "$reader") $(content_digest "$old")"
  done
}

boot_differences() {
  each_wanted argument argument_diff
  each_wanted kernel kernel_diff
  each_removed argument print_unrestored argument
  changed_files | grep /modprobe.d/ || true
  ! is_trial_open || new_claims | grep -E '^argument |/modprobe\.d/' || true
}

# The generator runs in each update-grub, so the trial entry follows a kernel that is installed meanwhile.
freeze_default_entries() {
  local old pinned=''
  # shellcheck disable=SC2016 # for the inner shell
  mapfile -t old < <(sh -c 'for file in /etc/default/grub /etc/default/grub.d/*.cfg; do [ ! -e "$file" ] || . "$file" >/dev/null; done
    printf "%s\n" "$GRUB_CMDLINE_LINUX" "$GRUB_CMDLINE_LINUX_DEFAULT" "$GRUB_DEFAULT"' 2>/dev/null)
  ((${#old[@]} == 3)) || die 'grub.conf: cannot read the kernel arguments in /etc/default/grub; put each variable on one line'
  [[ ${old[2]} != saved ]] || old[2]=$(grub_variable saved_entry)
  [[ ${old[2]} == @(|0|gnulinux-simple-*) || -e $KERNEL_DEFAULTS ]] || pinned=$(uname -r)
  make_directory "${TRIAL_DEFAULTS%/*}"
  write_state "$TRIAL_DEFAULTS" <<EOF
# Managed by NodeWright. It is removed after the trial boot.
export NODEWRIGHT_LINUX="\$GRUB_CMDLINE_LINUX" NODEWRIGHT_LINUX_DEFAULT="\$GRUB_CMDLINE_LINUX_DEFAULT $TRIAL_ARGUMENTS"
NODEWRIGHT_KERNEL=\$(cat $TRIAL/new-kernel 2>/dev/null || echo "\${NODEWRIGHT_KERNEL:-$pinned}")
NODEWRIGHT_INITRAMFS_KERNEL=\$(cat $TRIAL/initramfs 2>/dev/null || true)
export NODEWRIGHT_KERNEL NODEWRIGHT_INITRAMFS_KERNEL
GRUB_CMDLINE_LINUX=${old[0]@Q}
GRUB_CMDLINE_LINUX_DEFAULT=${old[1]@Q}
EOF
  install -m 755 "$STEP_ROOT/grub-trial-entry.sh" "$TRIAL_GENERATOR"
  schedule update-grub
}

# A newer kernel than the running one may be waiting for the same reboot.
trial_kernel() {
  local release
  release=$(chosen_kernel)
  # shellcheck disable=SC2016 # for the inner shell
  [[ $release ]] || release=$(sh -c '. "$0"; echo "$NODEWRIGHT_KERNEL"' "$TRIAL_DEFAULTS")
  [[ $release ]] || release=$(sed -nE '/^\s*linux/{s/.*vmlinu[xz]-(\S+).*/\1/p; q}' "$GRUB_CFG")
  say "${release:-$(uname -r)}"
}

build_trial_initramfs() {
  local release
  release=$(trial_kernel)
  write_state "$TRIAL/initramfs" </dev/null # no entry may use the image while it is being replaced
  if [[ -e /boot/initrd.img-$release ]] && have mkinitramfs; then
    run mkinitramfs -o "$TRIAL_INITRAMFS" "$release"
  else
    run dracut --force "$TRIAL_INITRAMFS" "$release"
  fi
  sync "$TRIAL_INITRAMFS"
  write_state "$TRIAL/initramfs" <<<"$release"
  uses_grubby || schedule update-grub
}

# Once no package takes part, whatever is configured becomes permanent.
close_unused_trial() {
  local owners=("$TRIAL"/owners/*)
  is_trial_open && ((${#owners[@]} == 0)) || return 0
  [[ $(grub_variable next_entry) != "$TRIAL_ENTRY" ]] || run grub editenv "$(grub_directory)/grubenv" unset next_entry
  [[ ! -e $TRIAL/initramfs ]] || schedule update-initramfs
  if uses_grubby; then close_grubby_trial; else schedule update-grub; fi
  [[ ! -e $TRIAL/new-kernel ]] || make_default_kernel "$(<"$TRIAL/new-kernel")"
  rm -f "$TRIAL_GENERATOR" "$TRIAL_DEFAULTS" "$TRIAL_INITRAMFS" "$TRIAL_ORDER" "$UNITS"/{,sysinit.target.wants/}"$TRIAL_UNIT" /etc/modprobe.d/*."$OLD_SUFFIX"
  remove_directory /etc/modprobe.d
  remove_directory "${TRIAL_ORDER%/*}"
  remove_directory "$UNITS/sysinit.target.wants"
  remove_directory "${TRIAL_DEFAULTS%/*}"
  rm -rf "$TRIAL"
}

select_trial_entry() {
  grep -qsx "${BOOT##*/}" /dev/null "$TRIAL"/owners/* || return 0
  if uses_grubby; then
    write_grubby_trial_entry
  else
    grep -q -- "--id $TRIAL_ENTRY " "$GRUB_CFG" || die 'update-grub wrote no entry for the trial boot; set revert-after: never to go without one'
  fi
  run grub editenv "$(grub_directory)/grubenv" set "next_entry=$TRIAL_ENTRY"
  sync -f "$(grub_directory)" # GRUB does not read the file system's journal
}

update_boot_files() {
  close_unused_trial
  update_initramfs
  update_grub
  select_trial_entry
}

# For the watchdog. A stage confirms a trial boot by finding nothing left that awaits a reboot.
confirm_trial() (
  has_had_trial_boot || [[ -e $WATCHDOG/confirming ]] || exit 0
  lock_state
  is_armed || exit 0
  begin_plan
  : >"$WATCHDOG/confirming"
  ! has_had_trial_boot || rm "$TRIAL/owners/$OWNER"
  update_boot_files
  rm "$WATCHDOG/confirming"
  say 'the trial boot has succeeded, so the change is permanent'
)

# With grubby, nothing else rewrites the trial entry when a new kernel becomes the default.
refresh_trial_entry() (
  uses_grubby && is_trial_open && [[ $(grubby_field kernel) != "$(cat "$TRIAL/kernel" 2>/dev/null)" ]] || exit 0
  lock_state
  select_trial_entry
)
