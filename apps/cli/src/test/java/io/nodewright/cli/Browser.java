package io.nodewright.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.security.auth.module.UnixSystem;
import io.nodewright.sandbox.process.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/// The installed Chromium, headless. It can reach only 127.0.0.1.
final class Browser implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ChromeDriver driver;

  Browser() {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(find("chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--no-proxy-server",
                "--hide-scrollbars",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    if (new UnixSystem().getUid() == 0) {
      options.addArguments("--no-sandbox");
    }
    // Set the driver's path, or Selenium Manager would run, download a driver and report usage.
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(find("chromedriver"))
                .withTimeout(TIMEOUT)
                .build(),
            options);
    resize(900);
  }

  private static File find(String program) {
    String variable = program.toUpperCase(Locale.ROOT);
    String name = System.getenv().getOrDefault(variable, program);
    Optional<Path> found =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
            .map(folder -> Path.of(folder).resolve(name))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(found.isPresent(), name + " was not found; install it or set " + variable);
    return found.orElseThrow().toFile();
  }

  void open(String url) {
    driver.get(url);
  }

  String url() {
    return String.valueOf(driver.getCurrentUrl());
  }

  String evaluate(String expression, Object... arguments) {
    return String.valueOf(driver.executeScript("return " + expression, arguments));
  }

  /// The text of each visible element that matches, one per line.
  String text(String selector) {
    return evaluate(
        "[...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility()).map(e => e.innerText).join('\\n')",
        selector);
  }

  int count(String selector) {
    return Integer.parseInt(evaluate("document.querySelectorAll(arguments[0]).length", selector));
  }

  void awaitText(String selector, String text) {
    await(selector + " shows " + text, () -> text(selector).contains(text));
  }

  void awaitCount(String selector, int count) {
    await(count + " of " + selector, () -> count(selector) == count);
  }

  void click(String selector) {
    await(
        "a click on " + selector,
        () -> {
          try {
            driver.findElement(By.cssSelector(selector)).click();
            return true;
          } catch (NoSuchElementException | StaleElementReferenceException _) {
            return false;
          }
        });
  }

  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /// Saves the page in both themes to `target/screenshots`.
  void screenshot(String name) throws IOException {
    Path folder = Files.createDirectories(Path.of("target/screenshots"));
    resize(Integer.parseInt(evaluate("document.body.offsetHeight")));
    for (String theme : List.of("dark", "light")) {
      driver.executeCdpCommand(
          "Emulation.setEmulatedMedia",
          Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
      Files.write(
          folder.resolve(name + "-" + theme + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }
    resize(900);
  }

  private void resize(int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 1440, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  private void await(String what, BooleanSupplier condition) {
    try {
      Await.until(what, TIMEOUT, Duration.ofMillis(250), condition);
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "; the page shows:\n" + text("body"), e);
    }
  }

  @Override
  public void close() {
    driver.quit();
  }
}
