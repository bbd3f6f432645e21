package io.nodewright.cli.completion;

import java.util.Locale;
import java.util.Optional;

/// The shells with a completion script.
public enum Shell {
  BASH,
  ZSH,
  FISH;

  public static Optional<Shell> of(String name) {
    for (Shell shell : values()) {
      if (shell.name().toLowerCase(Locale.ROOT).equals(name)) {
        return Optional.of(shell);
      }
    }
    return Optional.empty();
  }

  /// The completion script. It gets its candidates by running the plugin with `__complete`.
  public String script() {
    return switch (this) {
      case BASH ->
          """
          # bash completion for kubectl-nodewright
          __kubectl_nodewright_complete() {
            local IFS=$'\\n' line word half=${COMP_WORDS[COMP_CWORD]} words=()
            # bash takes --flag=value apart
            for word in "${COMP_WORDS[@]:1:COMP_CWORD}"; do
              [ "$word" = = ] || words+=("$word")
            done
            if [ "$half" = = ]; then half=; words+=(''); fi
            COMPREPLY=()
            while read -r line; do
              case $line in :*) continue ;; esac
              line=${line%%$'\\t'*}
              case $line in "$half"*) COMPREPLY+=("$line") ;; esac
            done < <("${COMP_WORDS[0]}" __complete "${words[@]}" 2>/dev/null)
          }
          complete -o default -F __kubectl_nodewright_complete kubectl-nodewright nodewright
          """;
      case ZSH ->
          """
          #compdef kubectl-nodewright nodewright
          # zsh completion for kubectl-nodewright
          _kubectl_nodewright() {
            local -a candidates
            local line name
            for line in "${(@f)$("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2>/dev/null)}"; do
              case $line in :*|'') continue ;; esac
              name=${line%%$'\\t'*}
              name=${name//:/\\:}
              case $line in *$'\\t'*) name+=":${line#*$'\\t'}" ;; esac
              candidates+=("$name")
            done
            case ${words[CURRENT]} in -*=*) compset -P '*=' ;; esac
            _describe 'kubectl-nodewright' candidates
          }
          if [ "$funcstack[1]" = "_kubectl_nodewright" ]; then
            _kubectl_nodewright
          else
            compdef _kubectl_nodewright kubectl-nodewright nodewright
          fi
          """;
      case FISH ->
          """
          # fish completion for kubectl-nodewright
          function __kubectl_nodewright_complete
              set -l words (commandline -opc)
              set -l program $words[1]
              set -e words[1]
              set -l flag (string match -r '^-[^=]*=' -- (commandline -ct))
              $program __complete $words (commandline -ct) 2>/dev/null | string match -v ':*' | string replace -r '^' -- "$flag"
          end
          complete -c kubectl-nodewright -f -a '(__kubectl_nodewright_complete)'
          complete -c nodewright -f -a '(__kubectl_nodewright_complete)'
          """;
    };
  }
}
