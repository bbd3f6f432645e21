package io.nodewright.sandbox.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's host: a persistent directory and the [Machine] running in it. After a reboot or reset,
/// it boots again with a new boot ID.
public final class Host implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Host.class);

  private final UserNamespace users;
  private final NodeFolder folder;
  private final String name;
  private final Path images;
  private final BootListener listener;
  private @Nullable Machine machine;
  private boolean on;
  private boolean staysDown;

  /// @param listener notified of each shutdown, and of each boot after the first
  public Host(
      UserNamespace users, NodeFolder folder, String name, Path images, BootListener listener) {
    this.users = users;
    this.folder = folder;
    this.name = name;
    this.images = images;
    this.listener = listener;
  }

  public NodeFolder folder() {
    return folder;
  }

  /// Boots the host, waits until it is up and returns its boot ID.
  ///
  /// @throws IOException if the boot fails
  public synchronized String powerOn() throws IOException {
    on = true;
    String bootId = UUID.randomUUID().toString();
    Machine booted = Machine.boot(new MachineSettings(users, folder, name, bootId, images));
    machine = booted;
    var _ = booted.down().thenRunAsync(() -> wentDown(booted), Thread::startVirtualThread);
    return bootId;
  }

  /// The running machine; empty while the host is down.
  public synchronized Optional<Machine> machine() {
    return Optional.ofNullable(machine).filter(Machine::up);
  }

  /// Completes when the current boot ends, or immediately if the host is down.
  public CompletableFuture<Void> down() {
    return machine().map(Machine::down).orElse(CompletableFuture.completedFuture(null));
  }

  /// Simulates a power cycle.
  public void reset() {
    machine().ifPresent(Machine::close);
  }

  /// Powers the host off permanently.
  @Override
  public void close() {
    Optional<Machine> running;
    synchronized (this) {
      on = false;
      running = machine();
    }
    running.ifPresent(Machine::close);
  }

  /// Keeps the host down after its next reboot, until [#comeBack] is called.
  public synchronized void stayDown() {
    staysDown = true;
  }

  /// Undoes [#stayDown], and boots the host if it is down.
  public void comeBack() {
    Optional<Machine> gone;
    synchronized (this) {
      staysDown = false;
      gone = Optional.ofNullable(machine).filter(last -> !last.up());
    }
    gone.ifPresent(this::bootAgain);
  }

  /// Sets whether reboot commands succeed without rebooting the host.
  public void ignoreReboots(boolean ignores) throws IOException {
    if (ignores) {
      Files.createDirectories(folder.ignoresReboots().getParent());
      Files.writeString(folder.ignoresReboots(), "");
    } else {
      Files.deleteIfExists(folder.ignoresReboots());
    }
  }

  private void wentDown(Machine gone) {
    synchronized (this) {
      if (!on || machine != gone) {
        return;
      }
    }
    listener.wentDown(gone.shutDown());
    bootAgain(gone);
  }

  private void bootAgain(Machine gone) {
    String bootId;
    synchronized (this) {
      if (!on || staysDown || machine != gone) {
        return;
      }
      try {
        bootId = powerOn();
      } catch (IOException e) {
        LOG.atError().addKeyValue("node", name).log("node failed to reboot", e);
        on = false;
        return;
      }
    }
    LOG.atInfo().addKeyValue("node", name).addKeyValue("bootId", bootId).log("node rebooted");
    listener.booted(bootId);
  }

  /// Notified when a host goes down for a reboot or reset, and when it has booted again.
  public interface BootListener {
    /// Called when the host is down.
    ///
    /// @param shutDown true after a clean shutdown, false after a power loss
    void wentDown(boolean shutDown);

    void booted(String bootId);
  }
}
