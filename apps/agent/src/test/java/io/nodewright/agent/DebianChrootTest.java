package io.nodewright.agent;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/// Runs the chroot tests on a Debian root file system.
@Tag("host")
class DebianChrootTest extends ChrootTest {

  @Override
  TestHost changingRoot(TestHost bare) throws IOException, InterruptedException {
    return DebianRoot.fill(bare);
  }
}
