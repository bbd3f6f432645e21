#!/usr/bin/env bash
# needs-interrupt: the list is read at boot, so it needs a reboot unless the kernel already agrees.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

loaded() { [[ -d "/sys/module/${1//-/_}" ]]; }

answer=live
modules="$(wanted)"
for module in $modules; do
  if ! loaded "$module"; then
    echo "$module is not loaded"
    answer=interrupt
  fi
done
if [[ -f "$(list_file)" ]]; then
  while read -r module; do
    if [[ -n "$module" ]] && loaded "$module" && ! grep -qxF -- "$module" <<< "$modules"; then
      echo "$module is loaded, but no longer listed"
      answer=interrupt
    fi
  done < "$(list_file)"
fi
echo "$answer"
