package io.nodewright.agent;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Runs the sample packages chrooted into a Debian root file system.
@Tag("host")
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class DebianSamplesTest extends SamplesTest {

  @Override
  TestHost changingRoot(TestHost bare) throws IOException, InterruptedException {
    return DebianRoot.fill(bare);
  }
}
