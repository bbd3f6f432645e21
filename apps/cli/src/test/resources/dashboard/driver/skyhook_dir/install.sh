#!/usr/bin/env bash
echo "Downloading with license $LICENSE_KEY and options $(cat "$SKYHOOK_DIR/configmaps/options")"
echo "</pre><h1>502 Bad Gateway</h1><script>document.title='ran'</script>"
echo "The download failed${ACCOUNT:+ for $ACCOUNT}" >&2
exit 3
