# shellcheck shell=sh
# helm template --dry-run=server renders this Job too, and whoever applies that output does not mean to uninstall.
# Only a real install writes the annotation. A program that embeds Helm may have any name, so it counts if it installed the release.
creator=$(managers job/@JOB@ containers) && installers=$(managers serviceaccount/@MANAGER@ meta.helm.sh/release-name) || exit 1
if [ -z "$installers" ] || ! { echo "$creator" | grep -qi helm || echo "$installers" | grep -qxF "$creator"; }; then
  echo "This Job was created by $creator, and not by the uninstall of a Helm release, so nothing is deleted."
  exit 0
fi
