# shellcheck shell=bash
# Runs the linters and the test suites.

lint() (
  local shellcheck actionlint file scripts=()
  shellcheck=$(find_tool shellcheck)
  actionlint=$(find_tool actionlint)
  cd "$ROOT" || exit
  while IFS= read -r file; do
    [[ $ROOT/$file != "$XDG_CACHE_HOME"/nodewright* ]] || continue
    if head -n 1 "$file" | grep -qE '^#(!.*\b| shellcheck shell=)(ba)?sh$'; then scripts+=("$file"); fi
  done < <(grep -rlIE '^#(!| shellcheck)' --exclude-dir={.git,target,dist} | grep -vxFf tools/shellcheck-exempt.txt)
  printf '%s\0' "${scripts[@]}" | xargs -0 -P 2 -n 20 "$shellcheck" --external-sources
  "$actionlint" -shellcheck "$shellcheck" .github/workflows/*.yaml
  note "${#scripts[@]} shell scripts and the workflows pass the linters"
)

# The tiers, as JUnit tag expressions. The first is whatever the others leave, so every test is in exactly one.
SECOND_TIER='(sandbox | host | extended) & !smoke & !slow'
THIRD_TIER=slow
BEYOND_JDK="sandbox | $SECOND_TIER | $THIRD_TIER"

# Runs the checked build with the tests that the Maven arguments select. Sets TEST_STATUS,
# or exits if they turn the tests off.
run_tests() {
  start_build
  rm -rf "$ROOT"/*/*/target/surefire-reports
  note 'building with static analysis, and running the tests (log: target/test.log)'
  TEST_STATUS=0
  checked_build -Dsurefire.failIfNoSpecifiedTests=false "$@" 2>&1 | show_progress || TEST_STATUS=$?
  ((TEST_STATUS == 0)) || show_build_errors
  if [[ " $* " =~ ' -D'(skipTests|maven.test.skip|quick)(=true)?' ' ]]; then exit "$TEST_STATUS"; fi
}

NOT_SECOND='the other cluster, image, browser and upgrade tests, and the demo (./nodewright test --all)'
NOT_THIRD='the slow tests (./nodewright slow) and the real nodes (./nodewright e2e)'

# test_command [--all | --rest | CLASS[#METHOD]] [MAVEN-ARGUMENT...]
test_command() {
  local argument tiers=first arguments=()
  if is_test_class "${1:-}"; then test_class "$@"; fi
  for argument; do
    case $argument in
      --all | --rest) tiers=${argument#--} ;;
      *) arguments+=("$argument") ;;
    esac
  done
  set -- ${arguments[@]+"${arguments[@]}"}
  if ! has_pinned_tools && [[ $tiers == first ]]; then test_with_jdk_only "$@"; fi
  # A test that is named runs whether it is in the first tier or the second.
  if [[ " $*" == *' -Dtest='* && $tiers == first ]]; then
    run_tests "-Dexcluded.test.groups=$THIRD_TIER" "$@"
    finish test 'the tests that -Dtest does not name, and those tagged slow'
  fi
  "test_$tiers" "$@"
}

test_with_jdk_only() {
  run_tier "$BEYOND_JDK" "$@"
  finish test 'the linters and the first rollouts, which need x86-64 Linux' "$NOT_SECOND" "$NOT_THIRD"
}

test_first() {
  lint
  # The operator starts too few times in this tier to repay the training of its AOT cache.
  # The nodes get an ordinary user's namespace even as root, so that CI tests that case too.
  NODEWRIGHT_TEST_AOT=false NODEWRIGHT_SANDBOX_SINGLE_ID=true run_tier "$SECOND_TIER | $THIRD_TIER" "$@"
  finish test "$NOT_SECOND" "$NOT_THIRD"
}

test_all() {
  lint
  provide_browser
  run_tier "$THIRD_TIER" "$@"
  run_demo
  finish test "$NOT_THIRD"
}

test_rest() {
  provide_browser
  run_tier "!($SECOND_TIER)" "$@"
  run_demo
  finish test 'the first tier (./nodewright test)' "$NOT_THIRD"
}

# run_tier EXCLUDED-TAGS [MAVEN-ARGUMENT...]
run_tier() {
  run_tests "-Dexcluded.test.groups=$1" "${@:2}"
  if (($# == 1 && TEST_STATUS == 0)); then mark_built apps/cli packaging/images testing/{bench,e2e,sandbox,simulation}; fi
}

run_demo() {
  ((TEST_STATUS == 0)) || return 0
  "$ROOT/nodewright" demo --once || { TEST_STATUS=$? && note 'the demo failed; to run it again: ./nodewright demo --once'; }
}

verify() {
  run_tier "$BEYOND_JDK" "$@"
  finish test 'the linters and the first rollouts (./nodewright test)' "$NOT_SECOND" "$NOT_THIRD"
}

is_test_class() { [[ $1 =~ ^[A-Za-z0-9.]+Test(#.+)?$ ]]; }

# select_class CLASS[#METHOD]: sets CLASS_FILES, and SELECTION to the Maven arguments that run only that class.
# A name that several modules use can be qualified, as in rollout.InterruptTest.
select_class() {
  local class=${1%%#*} file modules='' patterns=''
  CLASS_FILES=()
  while IFS= read -r file; do
    CLASS_FILES+=("$ROOT/$file")
    modules+=,${file%%/src/test/*}
    file=${file#*/src/test/java/}
    patterns+=,${file%.java}${1#"$class"}
  done < <(cd "$ROOT" && find ./*/*/src/test/java -path "*/${class//.//}.java" | cut -c3-)
  [ -n "$modules" ] || die "there is no test class $class"
  SELECTION=(--also-make --projects "${modules#,}" "-Dtest=${patterns#,}")
  if grep -q 'new Browser(' "${CLASS_FILES[@]}"; then provide_browser; fi
}

# test_class CLASS[#METHOD] [MAVEN-ARGUMENT...]: the slow methods of a faster class run only if they are named.
test_class() {
  select_class "$1"
  if [[ $1 == *'#'* ]] || ! grep -q '^  *@Tag("slow")' "${CLASS_FILES[@]}"; then
    run_tests -Dexcluded.test.groups= "${SELECTION[@]}" "${@:2}"
    finish test
  fi
  run_tests "-Dexcluded.test.groups=$THIRD_TIER" "${SELECTION[@]}" "${@:2}"
  finish test "the slow tests of this class (./nodewright slow $1)"
}

# selected_tests MAVEN-ARGUMENT...: runs tests regardless of their tags, one class at a time.
# They take long and print measurements, so their output is shown.
selected_tests() { WHOLE_OUTPUT=yes run_tests -Dexcluded.test.groups= -Dtest.forks=1 "$@"; }

# slow [MODULE | CLASS[#METHOD]] [MAVEN-ARGUMENT...]
slow() {
  if is_test_class "${1:-}"; then
    select_class "$1"
    set -- "${SELECTION[@]}" "${@:2}"
  else
    provide_browser
    if [[ ${1:--} != -* ]]; then set -- -am -pl "$@"; fi
  fi
  selected_tests "-Dgroups=$THIRD_TIER" "$@"
  finish slow
}

# matrix [VERSION...]: by default, every supported Kubernetes version.
matrix() {
  local versions=${*:-all}
  selected_tests -pl cli,system-tests -am -Dtest=VersionMatrixTest,PluginMatrixTest "-Dkubernetes.versions=${versions// /,}"
  finish slow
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
  ((TEST_STATUS)) || [ -s "$ROOT/testing/system-tests/target/kill-drill.txt" ] || die 'the kill test did not run'
  finish slow
}
