package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node's checks cannot run while a later NodeWright holds its slot.
class SlotOrderingTest extends MaintenancePolicyFixture {

  private static Fixtures.NodeWrightBuilder version(String name, String version) {
    return aNodeWright(name).with(aPackage(name, version).interrupt(Interrupt.Type.REBOOT));
  }

  @ParameterizedTest(name = "the last is only draining: {0}")
  @ValueSource(booleans = {false, true})
  void threeNodeWrightsFinishAlthoughTheLastHasTheSlot(boolean draining) {
    List.of("n2", "n3", "n4").forEach(fleet::deleteNode);
    fleet.maintenance(aPolicy("p").build());
    fleet.nodeWright(version("a", "1.0.0")).nodeWright(version("b", "1.0.0")).runToCompletion();
    if (draining) {
      fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
    }
    fleet.nodeWright(version("c", "1.0.0")).settle();
    assertCordoned("n1");

    fleet.edit("a", version("a", "2.0.0")).edit("b", version("b", "2.0.0")).settle();
    fleet.pods().gone("db");
    fleet.runToCompletion().wait(MINUTE).runToCompletion();

    for (String name : List.of("a", "b", "c")) {
      assertEquals(Status.COMPLETE, fleet.published(name).status(), name);
    }
    assertCordoned();
  }
}
