package io.nodewright.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SensitiveTextTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      a short value          | hunter                   | login as hunter failed | login as ***** failed
      inside another word    | ount                     | cannot mount /boot     | cannot mount /boot
      after a flag           | hunter                   | mysql -phunter         | mysql -p*****
      a cut value            | 0123456789abcdefghij     | got 0123456789abc...   | got *****...
      a setting in a file    | password = swordfish     | bad: swordfish         | bad: *****
      a setting in netrc     | login me password tiger  | bad: tiger             | bad: *****
      a member of JSON       | {"pin": "swordfish"}     | bad: swordfish         | bad: *****
      a token in a script    | register --id Ab3dE9     | Ab3dE9 cannot register | ***** cannot register
      base64                 | hunter                   | Basic aHVudGVy         | Basic *****
      URL encoding           | a&b c/d                  | q=a%26b+c%2Fd          | q=*****
      a URL with a password  | none                     | at ftp://me:p@/s@h now | at ftp://*****@h now
      a URL with a token     | none                     | https://h:1/T0?k=v now | https://h:1/***** now
      """)
  void masks(String title, String value, String text, String expected) {
    SensitiveText known = new SensitiveText();
    known.add(value);
    assertEquals(expected, known.mask(text), title);
  }
}
