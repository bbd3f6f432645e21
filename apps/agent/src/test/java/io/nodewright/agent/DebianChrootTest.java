package io.nodewright.agent;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Runs the chroot tests on a Debian root file system.
@Tag("host")
@EnabledOnOs(OS.LINUX)
class DebianChrootTest extends ChrootTest {

  @Override
  TestHost changingRoot(TestHost bare) throws IOException, InterruptedException {
    return DebianRoot.fill(bare);
  }
}
