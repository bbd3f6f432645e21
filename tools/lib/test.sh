# shellcheck shell=bash
# Runs the linters and the test suites.

lint() (
  local shellcheck actionlint file scripts=()
  shellcheck=$(find_tool shellcheck)
  actionlint=$(find_tool actionlint)
  cd "$ROOT" || exit
  while IFS= read -r file; do
    if head -n 1 "$file" | grep -qE '^#(!.*\b| shellcheck shell=)(ba)?sh$'; then scripts+=("$file"); fi
  done < <(grep -rlIE '^#(!| shellcheck)' --exclude-dir={.git,target,dist} | grep -vxFf tools/shellcheck-exempt.txt)
  "$shellcheck" --external-sources "${scripts[@]}"
  "$actionlint" -shellcheck "$shellcheck" .github/workflows/*.yaml
  note "${#scripts[@]} shell scripts and the workflows pass the linters"
)

# test_suite EXCLUDED-TAGS [MAVEN-ARGUMENT...]
test_suite() {
  local excluded=$1
  shift
  rm -rf "$ROOT"/*/*/target/surefire-reports
  checked_build -Dexcluded.test.groups="$excluded" "$@"
  if (($# == 0)); then mark_built apps/cli packaging/images testing/{bench,e2e,sandbox,simulation}; fi
  "$ROOT/tools/slowest-tests" "$ROOT"
  "$ROOT/tools/skipped-tests" "$ROOT"
}

# selected_tests MAVEN-ARGUMENT...: runs tests regardless of their tags, one class at a time.
selected_tests() {
  checked_build -Dexcluded.test.groups= -Dsurefire.failIfNoSpecifiedTests=false -Dtest.forks=1 "$@"
  "$ROOT/tools/skipped-tests" "$ROOT"
}

# matrix [VERSION...]: by default, every supported Kubernetes version.
matrix() {
  local versions=${*:-all}
  selected_tests -pl cli,system-tests -am -Dtest=VersionMatrixTest,PluginMatrixTest "-Dkubernetes.versions=${versions// /,}"
}

# kills [--short] [MAVEN-ARGUMENT...]
kills() {
  local tests='KillDrillTest#endsTheSame,RollbackKillTest,InspectionKillTest'
  if [ "${1:-}" = --short ]; then
    tests='KillDrillTest#aRerunEndsTheSameAfterOneRound'
    shift
  fi
  rm -f "$ROOT/testing/system-tests/target/kill-drill.txt"
  selected_tests -pl system-tests -am "-Dtest=$tests" "$@"
  [ -s "$ROOT/testing/system-tests/target/kill-drill.txt" ] || die 'the kill test did not run'
}
