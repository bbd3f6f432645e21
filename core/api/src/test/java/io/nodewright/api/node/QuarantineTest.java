package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuarantineTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a fault holds the node            | True  | quarantineHealthEvent                    | [{}] | true
          an ended quarantine does not      | True  | quarantineHealthEvent                    | []   | false
          a fault without a cordon does not | False | quarantineHealthEvent                    | [{}] | false
          a validation holds it             | False | nvsentinel.nvidia.com/validation-session | [{}] | true
          """)
  void claims(String title, String cordoned, String key, String value, boolean expected) {
    Node node =
        new NodeBuilder()
            .withNewMetadata()
            .withName("n1")
            .addToAnnotations("quarantineHealthEventIsCordoned", cordoned)
            .addToAnnotations(key, value)
            .endMetadata()
            .build();

    assertEquals(expected, new NodeViews().of(node).marks().quarantined(), title);
  }
}
