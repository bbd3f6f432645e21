#!/usr/bin/env bash
# Removes the journal. Installed updates stay.

# shellcheck source=/dev/null
. "$STEP_ROOT/lib/settings.sh"

rm -rf "$OWN_STATE" "$LIVE_NOTE"
rmdir "${OWN_STATE%/*}" 2>/dev/null || true
