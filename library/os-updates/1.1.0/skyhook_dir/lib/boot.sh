# shellcheck shell=bash
# Chooses the kernel of the next boot. The running one stays the default until a new one has passed a
# trial boot. The scripts of the package `host` do the work, so that both packages share one trial.

BOOT_CONFIG=$OWN_STATE/boot/configmaps
KERNEL_OWNERS=$STATE/host/claims/kernel/default/owners
HOST_STEPS=$STEP_ROOT/host

run_host() { SKYHOOK_DIR=${BOOT_CONFIG%/*} STEP_ROOT=$HOST_STEPS "$BASH" "$HOST_STEPS/host.sh" "$1"; }
selected_kernel() { cat /dev/null "$KERNEL_OWNERS"/*; }

# Whether the boot loader would simply take the newest kernel. An administrator's own choice is left alone.
controls_boot() {
  local default
  [[ -z $(selected_kernel) ]] || return 0
  [[ -f /boot/vmlinuz-$RUNNING ]] || return 1
  if [[ ! -f /boot/grub/grub.cfg ]]; then
    have grubby && [[ $(grubby --default-kernel) == *-"$(kernels | tail -n 1)" ]] && ! grep -qsE '^UPDATEDEFAULT="?no' /etc/sysconfig/kernel
    return
  fi
  default=$(sed -nE 's/^\s*set default="(.*)"$/\1/p' /boot/grub/grub.cfg | sed -n '/next_entry/!{p; q}')
  [[ $default != *saved_entry* ]] || default=$(sed -n 's/^saved_entry=//p' /boot/grub/grubenv)
  [[ $default =~ ^(0|gnulinux-simple-.*)?$ ]] && have update-grub && grep -qF "gnulinux-$RUNNING-advanced" /boot/grub/grub.cfg
}

# select_kernel RELEASE REVERT-AFTER. The digest makes any edit of the config repeat a failed trial.
select_kernel() {
  local previous owners=("$KERNEL_OWNERS"/* "$OWNER")
  previous=${owners[0]##*/}
  write_state "$BOOT_CONFIG/kernel" <<<"$1 # $DIGEST"
  write_state "$BOOT_CONFIG/replaces" <<<"${previous/_//}"
  write_state "$BOOT_CONFIG/revert-after" <<<"$2"
  run_trial_stage config
}

run_trial_stage() {
  local release
  quietly run_host "$1" && cat "$WORK/output" && return
  read -r release _ <"$BOOT_CONFIG/kernel"
  cat "$WORK/output"
  die "$(tail -n 1 "$WORK/output")$([[ $release == "$RUNNING" ]] || say "; $(skip_remedy "$release")")"
}

keep_running_kernel() { ! controls_boot || select_kernel "$RUNNING" never; }

release_boot_loader() {
  [[ $(selected_kernel) ]] || return 0
  [[ -e $KERNEL_OWNERS/$OWNER ]] || keep_running_kernel
  write_state "$BOOT_CONFIG/revert-after" <<<never
  run_host uninstall
}

# Without this package, the default lasts until update-grub finds another newest kernel. grubby does that by itself.
expire_default_kernel() {
  local file=/etc/default/grub.d/zzz-nodewright-kernel.cfg newest='ls -v /boot/vmlinuz-* | tail -n 1'
  [[ -e $file ]] || return 0
  write_state "$file" <<EOF
# Left by NodeWright, to skip the newest kernel. It removes itself once that is no longer the newest.
[ -d ${OWN_STATE%/*} ] || [ "\$($newest)" = '$(sh -c "$newest")' ] || { rm -f $file; return 0; }
$(grep -E '^\w+=' "$file")
EOF
}

boot_is_prepared() {
  local next
  next=$(next_kernel)
  [[ $next == "$RUNNING" || $next == "$(selected_kernel)" ]] || ! controls_boot
}

# Fails if the next kernel cannot work.
prepare_boot() {
  local next problem
  next=$(next_kernel) problem=$(kernel_problem "$next")
  if [[ $problem ]]; then
    keep_running_kernel
    say "$problem; building it"
    rebuild_kernel "$next" || true
    problem=$(kernel_problem "$next")
    [[ -z $problem ]] || controls_boot ||
      die "$problem, so the node is not rebooted; install what is missing or remove that kernel, because the boot loader may choose it"
    [[ -z $problem ]] || die "$problem, so the node is not rebooted; install what is missing or, $(skip_remedy "$next")"
  fi
  if [[ $next == "$RUNNING" ]]; then
    if [[ $(newer_kernels) ]]; then keep_running_kernel; else release_boot_loader; fi
  elif controls_boot; then
    [[ $(selected_kernel) == @("$RUNNING"|"$next") ]] || keep_running_kernel
    select_kernel "$next" "$(value revert-after 3m)"
  else
    say "no trial boot for kernel $next, because this host has no GRUB, or sets its own default entry"
  fi
}

# Fails if the host has returned to its old kernel.
confirm_boot() {
  [[ -e $KERNEL_OWNERS/$OWNER ]] || return 0
  run_trial_stage post-interrupt
  [[ $(newer_kernels) ]] || release_boot_loader
}
