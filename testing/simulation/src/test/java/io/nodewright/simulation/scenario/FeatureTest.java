package io.nodewright.simulation.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeatureTest {

  @Test
  void everyTwoFeaturesMeetWithinAThousandSeeds() {
    List<Set<Feature>> seeds =
        LongStream.range(0, 1_000)
            .mapToObj(seed -> Feature.of(seed, ScenarioKind.ALL.size(seed), List.of()))
            .toList();
    List<List<Feature>> apart =
        Stream.of(Feature.values())
            .flatMap(one -> Stream.of(Feature.values()).map(other -> List.of(one, other)))
            .filter(pair -> seeds.stream().noneMatch(each -> each.containsAll(pair)))
            .toList();

    assertEquals(List.of(), apart);
  }
}
