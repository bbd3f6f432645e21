# shellcheck shell=bash
# shellcheck disable=SC2154 # the variables of install_command
# Builds the images for ./nodewright install, and pushes or loads them. Each tag ends with a hash of the
# image, so that a new build restarts the operator, a repeated one does not, and no tag is ever replaced.

check_builder() {
  local answer
  if [ -z "$engine" ] && hash apt-get dpkg-deb 2>/dev/null; then
    require openjdk maven
    find_jdk
    return
  fi
  [[ $engine ]] || engine=$(command -v docker || command -v podman) || die 'building the images needs Docker or Podman, or else Debian or Ubuntu'
  [[ ${engine##*/} == docker || ${engine##*/} == podman ]] || die "--engine $engine: expected docker or podman"
  command -v "$engine" >/dev/null || die "--engine $engine: it is not on the PATH"
  # Fedora's docker command can be Podman.
  if [[ $("$engine" --version 2>&1) == *podman* ]]; then engine=podman; fi
  answer=$("$engine" info 2>&1 >/dev/null) || die "$engine is not ready: $answer"
  [[ $engine == podman ]] || "$engine" buildx version >/dev/null 2>&1 || die 'the Dockerfile needs BuildKit; install the buildx plugin of Docker'
}

check_destination() {
  local answer status=0 scheme=https
  if [[ $kind ]]; then
    command -v kind >/dev/null || die '--kind needs kind on the PATH'
    answer=$(kind get clusters)
    grep -qxF "$kind" <<<"$answer" || die "kind has no cluster $kind; create it with: kind create cluster --name $kind"
  elif command -v curl >/dev/null; then
    [[ ! $http ]] || scheme=http
    answer=$(curl --silent --show-error --output /dev/null --write-out '%{http_code}' --max-time 20 "$scheme://${registry%%/*}/v2/" 2>&1) || status=$?
    # Only a missing name or connection counts, because curl does not read a container engine's CAs.
    ((status != 6 && status != 7 && status != 28)) || die "cannot reach the registry ${registry%%/*}: ${answer%$'\n'000}"
    [[ $answer != 404 ]] || die "${registry%%/*} is not a registry: it answers 404 for /v2/"
    if ((status == 35)) && [[ ! $registry =~ ^(localhost|127\.) || $engine ]]; then
      note "warning: TLS with ${registry%%/*} failed; if it speaks only HTTP, add --plain-http"
    fi
  fi
}

# Sets operator_tag and agent_tag.
deliver_images() {
  local name tag platforms=linux/${architectures// /,linux/}
  if [[ ! $engine && ! $kind ]]; then
    (run images io.nodewright.images.ImagesMain push "$registry" --check ${http:+--plain-http})
  fi
  note "building the images for $platforms"
  [[ $engine ]] || "$ROOT/nodewright" images --platform "$platforms" --prefix "$registry" --tag unbuilt --out "$INSTALL_WORK/images" >/dev/null
  for name in operator agent; do
    if [[ $engine ]]; then deliver_with_engine; else deliver_layout; fi >&2
    printf -v "${name}_tag" %s "$tag"
  done
}

# Prints a tag for the image digests on standard input.
content_tag() { echo "$(product_version)-g$(sort | if hash sha256sum 2>/dev/null; then sha256sum; else shasum -a 256; fi | cut -c1-12)"; }

deliver_layout() {
  local layout
  tag=$(find "$INSTALL_WORK/images" -path "*/$name/index.json" -exec cat {} \; -exec echo \; | content_tag)
  if [ -z "$kind" ]; then
    "$ROOT/nodewright" images push "$registry" --from "$INSTALL_WORK/images" --only "$name" --tag "$tag" ${http:+--plain-http}
    return
  fi
  layout=$(find "$INSTALL_WORK/images" -type d -name "$name" -print -quit)
  sed -i "s/unbuilt\"/$tag\"/g" "$layout/index.json"
  tar -C "$layout" -cf "$layout.tar" oci-layout index.json blobs
  kind load image-archive --name "$kind" "$layout.tar"
}

deliver_with_engine() {
  local architecture image part parts=() build insecure=''
  if [[ $engine == podman ]]; then
    insecure=${http:+--tls-verify=false}
    # Podman 4.3 does not define this for FROM, and would need emulation.
    build=(build --build-arg "BUILDPLATFORM=linux/$(podman info --format '{{.Host.Arch}}')")
  else
    # With provenance, Docker makes an index, which a manifest list cannot contain.
    build=(buildx build --load --provenance=false)
  fi
  for architecture in $architectures; do
    "$engine" "${build[@]}" --platform "linux/$architecture" --target "$name" --tag "$registry/$name:build-$architecture" "$ROOT"
    "$engine" image inspect --format '{{.Id}}' "$registry/$name:build-$architecture" >>"$INSTALL_WORK/$name.ids"
  done
  tag=$(content_tag <"$INSTALL_WORK/$name.ids")
  image=$registry/$name:$tag
  if [[ $kind ]]; then
    "$engine" tag "$registry/$name:build-$architecture" "$image"
    "$engine" save --output "$INSTALL_WORK/$name.tar" "$image"
    kind load image-archive --name "$kind" "$INSTALL_WORK/$name.tar"
    return
  fi
  for architecture in $architectures; do
    parts+=("$image-$architecture")
    "$engine" tag "$registry/$name:build-$architecture" "$image-$architecture"
    "$engine" push ${insecure:+"$insecure"} "$image-$architecture"
  done
  "$engine" manifest rm "$image" >/dev/null 2>&1 || true # left by an earlier run
  if [[ $engine == podman ]]; then
    podman manifest create "$image"
    for part in "${parts[@]}"; do podman manifest add ${insecure:+"$insecure"} "$image" "docker://$part"; done
    podman manifest push --all ${insecure:+"$insecure"} "$image" "docker://$image"
  else
    insecure=${http:+--insecure}
    "$engine" manifest create ${insecure:+"$insecure"} "$image" "${parts[@]}"
    "$engine" manifest push ${insecure:+"$insecure"} "$image"
  fi
}
