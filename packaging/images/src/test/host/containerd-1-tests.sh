# shellcheck shell=bash

test_a_drop_in_may_not_reset_a_setting_that_is_false() {
  write /etc/containerd/config.toml 'version = 2' '[plugins."io.containerd.grpc.v1.cri".containerd]' 'disable_snapshot_annotations = false'
  key containerd_a.toml '[plugins."io.containerd.grpc.v1.cri"]' 'max_concurrent_downloads = 9'
  rejects 'would also reset disable_snapshot_annotations'
}

# containerd 1.x dumps its imports in random order. With this many, two dumps almost never agree.
test_an_ignored_setting_is_found_among_many_imports() {
  for n in {1..30}; do write "/etc/containerd/conf.d/$n.toml" 'version = 2'; done
  write /etc/containerd/config.toml 'version = 2' 'imports = ["/etc/containerd/conf.d/*.toml"]'
  key containerd_a.toml '[debug]' 'levle = "warn"'
  rejects 'containerd ignores debug.levle'
}
