package io.nodewright.packages.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.packages.skeleton.Skeleton;
import io.nodewright.packages.skeleton.SkeletonInterrupt;
import io.nodewright.packages.skeleton.SkeletonStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each row edits a valid package with a shell command and lists the expected codes.
@EnabledOnOs(OS.LINUX)
class LintCodesTest {

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
      printf 'shopt -s extglob\\ncase 1 in +([0-9])) ;; esac\\n' >>apply.sh =>
      printf 'exit 0\\npayload (data)\\r\\n' >>apply.sh =>
      printf 'if true; then\\nexit 0\\nfi\\nfi\\n' >>apply.sh => shell-syntax
      printf '#!/bin/sh\\ntest -e /x\\nexit\\n' >apply_check.sh =>
      printf '#!/bin/sh\\nLANG=C grep x /x\\n' >apply_check.sh =>
      chmod 700 apply.sh =>
      sed -i 's,"path": ",&./,' ../config.json =>
      mkdir ../profiles; touch ../profiles/a README.md =>
      touch a.conf; echo 'cat "$STEP_ROOT"/*.conf' >>apply.sh =>
      touch helper.py; echo 'python3 -c "import helper"' >>apply.sh =>
      mv apply.sh real.sh; ln -s real.sh apply.sh =>
      ln -s ../configmaps/settings link =>
      sed -i '1s/^/\\xef\\xbb\\xbf/' apply.sh => byte-order-mark
      sed -i '1s/^/\\xef\\xbb\\xbf/' lib/common.sh => byte-order-mark
      touch ../../shared; ln -s ../../shared link => broken-link
      ln -s ../README.md link => broken-link
      ln -s link link => broken-link
      cd ..; mv config.json ..; ln -s ../config.json . => broken-link
      mkdir ../root_dir; ln -s . ../root_dir/loop => broken-link
      mkdir ../root_dir; ln -s /etc/a.service ../root_dir => absolute-link
      mkfifo pipe => special-file
      """)
  void reports(String edit, @Nullable String code) throws IOException, InterruptedException {
    Path source = folder.resolve("a package");
    new Skeleton("demo", "1.0.0", EnumSet.allOf(SkeletonStage.class), new SkeletonInterrupt.None())
        .write(source);
    assertEquals(
        0,
        new ProcessBuilder("bash", "-ec", edit)
            .directory(source.resolve("skyhook_dir").toFile())
            .start()
            .waitFor());

    List<Issue> issues = Lint.of(source);

    assertEquals(
        Stream.ofNullable(code).toList(),
        issues.stream().map(Issue::code).toList(),
        issues::toString);
  }
}
