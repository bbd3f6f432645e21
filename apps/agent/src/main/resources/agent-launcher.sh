#!/bin/bash -p
# Usage: agent-launcher.sh JAVA [ARGUMENT...]
#
# A package's env is set on the agent's container but is meant for its steps. This script hides the
# variables that would affect the agent's JVM; ContainerEnvironment restores them.
for nodewright_variable in LC_ALL LOCPATH LD_PRELOAD LD_LIBRARY_PATH \
  JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
  if [[ -v $nodewright_variable ]]; then
    export "NODEWRIGHT_AGENT_SAVED_$nodewright_variable=${!nodewright_variable}"
    unset "$nodewright_variable"
  fi
done
# The JVM encodes file names according to the locale.
export LC_ALL=C.UTF-8 NODEWRIGHT_AGENT_LAUNCHED=true
exec "$@"
