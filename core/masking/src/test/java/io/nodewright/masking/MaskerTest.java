package io.nodewright.masking;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class MaskerTest {

  private static Masker ofSecret(String value) {
    return new Masker(SensitiveForms.ofSecret(value.replace("\\n", "\n")), Stream.empty(), "*");
  }

  private static Masker ofSetting(String name, String value) {
    return new Masker(
        Stream.empty(), SensitiveForms.ofSetting(name, value.replace("\\n", "\n")), "*");
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/cases.psv", delimiter = '|', quoteCharacter = '`')
  void secretsAndSettingsAreMaskedAlike(String title, String value, String printed, String left) {
    assertEquals(left, ofSecret(value).mask(printed), title);
    assertEquals(left, ofSetting("VALUE", value).mask(printed), title);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      a single word         | hunter                   | login as hunter failed | login as * failed
      inside another word   | ount                     | cannot mount /boot     | cannot mount /boot
      netrc                 | login me password tiger  | bad: tiger             | bad: *
      a token in a script   | register --id Ab3dE9     | Ab3dE9 cannot register | * cannot register
      a registry login      | {"auth": "bWU6dGlnZXI5"} | bad: tiger9            | bad: *
      a wrapped value       | 0123456789abcdefghijklmn | 0123456789ab cdefghijklmn | * *
      a URL with a password | none                     | at ftp://me:p@/s@h now | at ftp://*@h now
      a URL with a token    | none                     | https://h:1/T0?k=v now | https://h:1/* now
      """)
  void aSecretIsMaskedInMoreForms(String title, String value, String printed, String left) {
    assertEquals(left, ofSecret(value).maskWithUrls(printed), title);
  }

  @ParameterizedTest
  @CsvSource({
    "MODE, failed, false",
    "UNIT, containerd.service, false",
    "sysctl.conf, vm.swappiness = 10, false",
    "version, v1.34.3, false",
    "PIN, v1.34.3, true",
    "DB_PASSWORD, sunshine, true",
    "DB_LOGIN, blue-river-stone, true",
    "app.conf, password = sunshine, true",
    "ID, x7Gq2LmP, true"
  })
  void aSettingOfOrdinaryWordsIsMaskedOnlyAsACredential(String name, String value, boolean masked) {
    assertEquals(masked ? "*" : value, ofSetting(name, value).mask(value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      echo the server refused $TOKEN >&2 | the server refused it
      options mlx5_core num_vfs=8        | Module mlx5_core not found
      """)
  void partsOfAConfigLineStayReadable(String line, String printed) {
    assertEquals(printed, ofSetting("file", line).mask(printed));
  }
}
