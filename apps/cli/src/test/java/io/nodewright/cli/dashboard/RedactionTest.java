package io.nodewright.cli.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactionTest {
  @ParameterizedTest
  @CsvSource({
    "MODE, failed, false",
    "UNIT, containerd.service, false",
    "sysctl.conf, vm.swappiness = 10, false",
    "DB_PASSWORD, sunshine, true",
    "app.conf, password = sunshine, true",
    "ID, x7Gq2LmP, true",
    "URL, https://me:sunshine@example.com, true"
  })
  void ordinaryWordsAreMaskedOnlyAsCredentials(String name, String value, boolean masked) {
    assertEquals(masked, Redaction.sensitiveLines(name, value).anyMatch(value::equals));
  }
}
