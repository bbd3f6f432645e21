# shellcheck shell=sh
# Fails an upgrade that turns the Skyhook API off while its objects exist.
for resource in skyhooks deploymentpolicies; do
  if ! kubectl get "$resource.skyhook.nvidia.com" -o name >> /tmp/objects 2> /tmp/error; then
    grep -q "the server doesn't have a resource type" /tmp/error && continue
    cat /tmp/error
    exit 1
  fi
done
[ -s /tmp/objects ] || exit 0
echo "legacy.enabled is false, but these objects still exist:"
cat /tmp/objects
echo "Migrate and delete them first, or set legacy.blockUpgradeIfPresent=false."
exit 1
