package io.nodewright.agent;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/// Runs the sample packages chrooted into a Debian root file system.
@Tag("host")
class DebianSamplesTest extends SamplesTest {

  @Override
  TestHost changingRoot(TestHost bare) throws IOException, InterruptedException {
    return DebianRoot.fill(bare);
  }
}
