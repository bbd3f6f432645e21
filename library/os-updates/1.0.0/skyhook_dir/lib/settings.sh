# shellcheck shell=bash disable=SC2034 # the variables are for the other files
# Loads the package. Each step sources this file first, with its arguments.

for part in common config holds journal manager reboot; do
  # shellcheck source=/dev/null
  . "$STEP_ROOT/lib/$part.sh"
done

OWN_STATE=$STATE/os-updates/$OWNER
LOG=/var/log/nodewright-os-updates.log
# A stage is not told whether the node is drained, so needs-interrupt leaves this note when it is not.
LIVE_NOTE=/run/nodewright-os-updates.$OWNER.live

read_settings() {
  local key timeout
  validate_config
  for key in updates drain reboot-sentinel lock-timeout; do
    [[ $(value "$key" '') != *$'\n'* ]] || die "$key: has several lines; expected one value"
  done
  UPDATES=$(value updates security)
  DRAIN=$(value drain auto)
  EXCLUDE=$(each_line exclude say)
  ALLOW=$(each_line allow say)
  SENTINEL=$(value reboot-sentinel /var/run/reboot-required)
  # An empty script exits with 0, which would reboot every node.
  SENTINEL_COMMAND=''
  [[ -z $(each_line reboot-sentinel-command say) ]] || SENTINEL_COMMAND=$(text reboot-sentinel-command)
  timeout=$(value lock-timeout 5m)
  LOCK_SECONDS=$((10#${timeout%?}))
  [[ $timeout == *s ]] || LOCK_SECONDS=$((LOCK_SECONDS * 60))
  # Only these keys choose packages, so undoing an edit of another key downgrades nothing.
  SELECTION=$(printf '%s\0' "$UPDATES" "$EXCLUDE" "$ALLOW" | sha256sum | cut -c 1-16)
}

# summarize LABEL FILE: lists the first words of FILE on one line that fits into a status message.
summarize() {
  local names list
  mapfile -t names < <(cut -d ' ' -f 1 "$2" | sort -u)
  ((${#names[@]})) || return 0
  printf -v list '%s, ' "${names[@]:0:6}"
  list=${list%, }
  ((${#names[@]} <= 6)) || list+=" and $((${#names[@]} - 6)) more"
  say "$1: $list"
}
