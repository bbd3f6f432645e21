# shellcheck shell=bash
# Publishes a release.

release_usage() {
  cat <<'TEXT'
Usage: ./nodewright release REGISTRY --url URL [option...]

Builds this commit, pushes the images to REGISTRY/operator and REGISTRY/agent and the chart to
REGISTRY/charts/nodewright, and signs all three with cosign. Writes the plugin archives, the Krew
manifest and their signed checksums to dist/release. A published version is never replaced.

  --url URL               where the files in dist/release will be downloadable
  --key KEY               cosign key: a file or a KMS URI (default: keyless signing)
  --no-transparency-log   do not record the signatures in Sigstore's public log; needs --key
  --plain-http            use HTTP instead of HTTPS for the registry
  --allow-dirty           publish although there are uncommitted changes
TEXT
}

release() {
  local registry='' url='' key='' private='' dirty='' http=() signing=(--yes)
  while (($#)); do
    case $1 in
      -h | --help) release_usage; return ;;
      --url) url=${2:?--url needs a value}; shift ;;
      --key) key=${2:?--key needs a value}; shift ;;
      --url=*) url=${1#*=} ;;
      --key=*) key=${1#*=} ;;
      --no-transparency-log) private=yes ;;
      --plain-http) http=(--plain-http) ;;
      --allow-dirty) dirty=yes ;;
      -*) die "unknown option $1; see ./nodewright release --help" ;;
      *) [ -z "$registry" ] || die "expected one registry, but got $registry and $1"; registry=${1%/} ;;
    esac
    shift
  done
  [[ $registry && $url ]] || die 'a registry and --url are required; see ./nodewright release --help'
  [[ $registry != *://* ]] || die "$registry: give the registry without a scheme, as in registry.example.com/team"
  [[ $key || ! $private ]] || die '--no-transparency-log needs --key'
  [[ $dirty || ! $(git -C "$ROOT" status --porcelain) ]] || die 'there are uncommitted changes; commit them, or pass --allow-dirty'
  [[ ! $key ]] || signing+=(--key "$key")
  [[ ! $private ]] || signing+=(--use-signing-config=false --tlog-upload=false)

  local cosign helm version out=$ROOT/dist/release
  cosign=$(find_tool cosign)
  helm=$(install_tools)/helm
  version=$(product_version)
  require_unpublished
  release_files
  # First, so that a wrong key or password publishes nothing.
  "$cosign" sign-blob "${signing[@]}" --bundle "$out/checksums.txt.sigstore.json" "$out/checksums.txt" >/dev/null
  release_push
  note "published $version. Upload the files in dist/release to $url"
}

# Only the registry's own 404 for this version counts; any other failure could hide a published one.
require_unpublished() {
  local answer chart=$registry/charts/nodewright
  if answer=$("$helm" show chart "oci://$chart" --version "$version" "${http[@]}" 2>&1); then
    die "$registry already has version $version; raise <revision> in pom.xml"
  fi
  if [[ $answer == *"/charts/nodewright:$version: not found" ]]; then
    # Helm reports a proxy's 404 in the same words, but cosign prints the error code. NOT_FOUND is Harbor's.
    answer=$("$cosign" download signature ${http:+--allow-http-registry} "$chart:$version" 2>&1) || true
    [[ ! $answer =~ "/charts/nodewright/manifests/$version: "(MANIFEST_UNKNOWN|NAME_UNKNOWN|NOT_FOUND) ]] || return 0
    answer=${answer%%$'\n'*error during command execution:*} # cosign repeats its error
  fi
  die "cannot tell whether $registry already has version $version; check the registry and your login, then try again: $answer"
}

# Builds everything, and collects the downloads.
release_files() {
  local work
  rm -f "$ROOT"/*/*/target/built # the plugin records the commit
  "$ROOT/nodewright" images --platform all --out "$ROOT/target/release-images" >&2
  NODEWRIGHT_RELEASE_URL=$url dist >/dev/null
  rm -rf "$out"
  mkdir -p "$out"
  cp "$ROOT"/dist/*.tar.gz "$ROOT/dist/nodewright.yaml" "$out"
  work=$(mktemp -d)
  cp -RL "$ROOT/chart" "$work"
  sed -i -e "s|repository: registry.invalid/nodewright/|repository: $registry/|" \
    -e 's| in your registry\. The default is a placeholder.*|.|' "$work"/chart/{values,files/defaults}.yaml
  "$helm" package "$work/chart" --destination "$out" >/dev/null
  rm -rf "$work"
  (cd "$out" && sha256sum -- *.tar.gz *.tgz nodewright.yaml >checksums.txt)
}

# The chart goes last: a version is published once it has one, and can be retried until then.
release_push() {
  local pushed image
  require_unpublished # again, because the build takes minutes
  pushed=$("$ROOT/nodewright" images push "$registry" --from "$ROOT/target/release-images" "${http[@]}")
  while read -r image _; do release_sign "$image"; done <<<"$pushed"
  pushed=$("$helm" push "$out/nodewright-$version.tgz" "oci://$registry/charts" "${http[@]}" 2>&1) || die "$pushed"
  release_sign "$registry/charts/nodewright:$version@$(sed -n 's/^Digest: //p' <<<"$pushed")"
}

release_sign() {
  "$cosign" sign "${signing[@]}" ${http:+--allow-http-registry} "$1" </dev/null >&2 ||
    die "$1 was pushed but not signed; fix the cause, then sign it with cosign"
  echo "$1"
}
