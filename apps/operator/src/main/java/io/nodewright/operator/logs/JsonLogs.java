package io.nodewright.operator.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.nodewright.operator.settings.LogLevel;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.slf4j.LoggerFactory;

/// Configures logback to write JSON lines, and sets the log levels of libraries.
public final class JsonLogs {

  /// Minimum levels for library loggers whose frequent messages are not actionable.
  private static final Map<String, Level> LIBRARY_LEVELS =
      Map.of(
          // Warns about alpha API versions, which includes our own v1alpha1.
          "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils",
          Level.ERROR,
          // Warns about every watch that an outage interrupts, although watches reconnect.
          "io.fabric8.kubernetes.client.jdkhttp.JdkWebSocketImpl",
          Level.ERROR,
          // Repeats one error every few seconds in an outage; the Leadership class logs it once.
          "io.fabric8.kubernetes.client.extended.leaderelection",
          Level.OFF);

  private JsonLogs() {}

  /// Replaces this process's logging configuration.
  ///
  /// @param level the level for the operator's loggers; libraries log only warnings and errors
  /// @param stream usually stderr
  public static void install(LogLevel level, OutputStream stream) {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      throw new IllegalStateException("logback is not the logging backend on this class path");
    }
    context.reset();
    JsonLineEncoder lines = new JsonLineEncoder(level == LogLevel.DEBUG);
    lines.setContext(context);
    lines.start();
    OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
    appender.setContext(context);
    appender.setEncoder(lines);
    appender.setOutputStream(new NonClosingStream(stream));
    appender.start();
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.addAppender(appender);
    root.setLevel(level == LogLevel.ERROR ? Level.ERROR : Level.WARN);
    context.getLogger("io.nodewright").setLevel(Level.toLevel(level.name()));
    LIBRARY_LEVELS.forEach((name, least) -> context.getLogger(name).setLevel(least));
  }

  /// Ignores `close`, so that reconfiguring logging does not close stderr.
  private static final class NonClosingStream extends FilterOutputStream {
    NonClosingStream(OutputStream stream) {
      super(stream);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length); // the default writes byte by byte
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
