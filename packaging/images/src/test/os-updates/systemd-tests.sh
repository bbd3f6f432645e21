# shellcheck shell=bash
# Runs in a guest with systemd.

# A service stands in for the pod: both are a cgroup whose processes are all killed in the end.
test_a_transaction_outlives_its_cgroup() {
  preinstall app
  SCRIPT=$BLOCK publish security app 2
  answers recheck outdated
  systemd-run --unit pod --property KillSignal=SIGKILL \
    -E SKYHOOK_DIR -E STEP_ROOT -E SKYHOOK_ROOT_DIR -E SKYHOOK_RESOURCE_ID "$STEP_ROOT/config.sh"
  until [[ -e /tmp/started ]]; do
    systemctl is-active --quiet pod
    sleep 5
  done
  systemctl stop pod
  touch /tmp/continue
  eventually grep -q '^installed: app' /var/log/nodewright-os-updates.log
  has app=2
  echo PASSED
}
