# shellcheck shell=bash
# Prints the progress and the results of a test run. Maven's own output goes to a log, and in CI also
# to standard output.

TEST_LOG=$ROOT/target/test.log

shows_whole_output() { [ -n "${CI:-}${WHOLE_OUTPUT:-}" ]; }

# Reads Maven's output, and prints a line for each module that passes. Maven does not log the end of a
# module in a parallel build, so this looks for flatten, the last goal of each.
show_progress() {
  local line counts last_goal=':flatten .*@ nodewright-([a-z0-9-]+) '
  if shows_whole_output; then tee "$TEST_LOG"; return; fi
  tee "$TEST_LOG" | while IFS= read -r line; do
    [[ $line =~ $last_goal ]] || continue
    counts=$("$ROOT/tools/test-summary" "$ROOT/$(module "${BASH_REMATCH[1]}")" | tail -n 1) || true
    [ "$counts" != '0 passed, 0 failed, 0 skipped' ] || counts=built
    counts=${counts/, 0 failed/}
    printf '  %-13s %s\n' "${BASH_REMATCH[1]}" "${counts%, 0 skipped}"
  done
}

# Prints why Maven failed: compiler findings, and its closing errors without the stack traces and the
# generic advice. The failed tests are in the summary.
show_build_errors() {
  local errors
  if shows_whole_output; then return; fi
  errors=$(awk '
    /BUILD FAILURE/ { closing = 1 }
    /To see the full stack trace/ { exit }
    /^\[WARNING\] .*\.java:/ || closing && /^\[ERROR\] +[^ \t]/ && !/^\[ERROR\] (See |-> )/ { if (shown++ < 40) print }
  ' "$TEST_LOG")
  echo "${errors:-$(tail -n 20 "$TEST_LOG")}"
}

# finish RERUN-COMMAND [NOT-RUN...]: prints the results of run_tests, and exits.
finish() {
  local rerun=$1 status=$TEST_STATUS slowest
  shift
  echo
  slowest=$("$ROOT/tools/slowest-tests" "$ROOT")
  echo "$slowest" >>"$TEST_LOG"
  if shows_whole_output; then echo "$slowest"; fi
  "$ROOT/tools/skipped-tests" "$ROOT" || status=1
  if (($#)); then printf 'Not run: %s\n' "$@"; fi
  if ((TEST_STATUS)); then
    echo 'The run failed; target/test.log has the details. Modules that depend on a failed module were not tested.'
  elif [[ $slowest != *$'\n'* ]]; then
    echo 'No test matches the selection; check the names of the class and the method.'
  fi
  printf 'Finished in %d min %d s.\n' $((SECONDS / 60)) $((SECONDS % 60))
  "$ROOT/tools/test-summary" "$ROOT" "./nodewright $rerun" || status=1
  exit "$status"
}
