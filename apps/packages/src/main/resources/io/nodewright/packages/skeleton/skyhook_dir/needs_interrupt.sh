#!/usr/bin/env bash
# needs-interrupt: prints live, drain or interrupt as its last line, and changes nothing.
# Judge the running system: a file that is written but not yet in effect still needs the interrupt.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

booted=$(sed -n 's/^btime //p' /proc/stat)
answer=live
for wanted in "$STEP_ROOT/files/defaults" "$SKYHOOK_DIR/configmaps/settings"; do
  [[ -f "$wanted" ]] || continue
  target="$FOLDER/${wanted##*/}"
  if ! cmp -s -- "$wanted" "$target" || (($(stat -c %Y -- "$target") >= booted)); then
    echo "@NAME@: $target was not in place at boot"
    answer=interrupt
  fi
done
echo "$answer"
