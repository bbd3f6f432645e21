package io.nodewright.cli.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CommandFlagsTest {
  @Test
  void quotesAContextThatAShellWouldInterpret() {
    assertEquals(" --context 'it'\\''s $HOME' -n ops", RolloutCommands.flags("it's $HOME", "ops"));
  }

  @Test
  void omitsAnUnnamedContext() {
    assertEquals(" -n ops", RolloutCommands.flags("", "ops"));
  }
}
