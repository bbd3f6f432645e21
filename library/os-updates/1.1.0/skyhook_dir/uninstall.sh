#!/usr/bin/env bash
# Removes the journal. Installed updates stay.

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

if [[ -e $KERNEL_OWNERS/$OWNER && $(selected_kernel) == "$RUNNING" && $(newer_kernels) ]]; then
  warn "kernel $RUNNING stays the default until another is installed, because the newer one has failed or was excluded"
  expire_default_kernel
elif [[ -e $KERNEL_OWNERS/$OWNER ]]; then
  release_boot_loader
fi
rm -rf "$OWN_STATE" "$NOTE"
rmdir "${OWN_STATE%/*}" 2>/dev/null || true
