# shellcheck shell=bash
# shellcheck disable=SC2016 # the stubs expand their own variables
# Harm that leaves the kubelet and the runtime running.

# shellcheck source=packaging/images/src/test/host/machine.sh
. /tests/machine.sh

# Starts containerd, whose journal is the file /stubs/journal, and installs a change.
change_with_containerd() {
  containerd &>/dev/null &
  until ctr plugins ls 2>/dev/null | grep -qE 'grpc\.v1 +cri .* ok'; do sleep 0.1; done
  stub journalctl 'cat /stubs/journal'
  write /stubs/journal 'level=info msg="containerd successfully booted"'
  drop_in GOOD
  installs
  echo restarted >/stubs/containerd
}

# sandbox_fails POD ERROR
sandbox_fails() {
  echo "level=error msg=\"RunPodSandbox for &PodSandboxMetadata{Name:$1,Uid:1,Namespace:a,Attempt:0,} failed, error\" error=\"$2\"" >>/stubs/journal
}

test_a_runtime_that_starts_no_pod_is_reverted() {
  change_with_containerd
  for pod in a b a; do sandbox_fails $pod 'failed to get sandbox image'; done
  run_watchdog 30
  is_refused config
  grep -q 'containerd starts no pod (failed to get sandbox image' /output
}

test_a_kernel_that_refuses_new_namespaces_is_reverted() {
  change_with_containerd
  stub unshare '! grep -rqs GOOD /etc/systemd/system/kubelet.service.d' # the real limit would hold for the whole machine
  run_watchdog 30
  rm /usr/local/sbin/unshare
  is_refused config
  grep -q 'the kernel refuses the namespaces of a new pod' /output
}

test_a_runtime_that_answers_slowly_reverts_nothing() {
  change_with_containerd
  stub timeout '[[ $2 != ctr ]] || (($1 > 60)) || exit 124' 'exec /usr/bin/timeout "$@"' # as if ctr took a minute
  run_watchdog
  fails test -e /var/lib/nodewright/host/reverted/test_tuning
}

test_one_broken_pod_and_a_late_pod_network_revert_nothing() {
  change_with_containerd
  for pod in a b c; do
    sandbox_fails broken 'failed to set a sysctl'
    sandbox_fails $pod 'failed to setup network for sandbox'
  done
  run_watchdog
  installs
}

# The API server is a port on this host's loopback interface, which the stub of ip calls remote.
change_with_api_server() {
  ip link set lo up
  openssl s_server -quiet -www -nocert -accept '[::1]:6443' &>/dev/null &
  server=$!
  until (: <>/dev/tcp/::1/6443) 2>/dev/null; do sleep 0.1; done
  write /stubs/kubeconfig 'server: https://[::1]:6443'
  stub getent 'echo "::1 STREAM"'
  stub ip '[[ $2 != get ]] || echo "$3 dev eth0"'
  stub curl true
  stub ss 'echo "0 0 [::1]:40000 [::1]:6443 users:((kubelet,pid=$(</stubs/pid),fd=9))"'
  drop_in GOOD
  installs
  run_watchdog
  stub ss true
}

test_a_kubelet_that_no_longer_connects_is_reverted() {
  change_with_api_server
  restart-kubelet
  run_watchdog 30
  is_refused config
  grep -q 'the kubelet has no connection to the API server' /output
}

test_a_kubelet_without_an_api_server_reverts_nothing() {
  change_with_api_server
  kill "$server"
  restart-kubelet
  run_watchdog
  fails is_watched
  answers recheck clean
}
