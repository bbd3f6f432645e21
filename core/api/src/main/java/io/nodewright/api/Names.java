package io.nodewright.api;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.lifecycle.Stage;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/// Names and label values of the objects that the operator creates. They are deterministic, so a
/// repeated reconcile cannot create a duplicate.
public final class Names {

  /// The name of the hostPath volume for `/` in stage and interrupt pods.
  public static final String ROOT_VOLUME = "root-mount";

  private static final int LABEL_MAX = 63;
  private static final int CONFIG_MAP_MAX = 253;
  private static final int HASH_DIGITS = 8;

  private Names() {}

  /// Joins the parts into a DNS-safe name of at most `max` characters. It always ends in a hash, so
  /// truncated names stay distinct.
  public static String hashed(int max, String... parts) {
    String joined = onlyHyphens(String.join("-", parts));
    String kept = joined.substring(0, Math.min(joined.length(), max - HASH_DIGITS - 1));
    return (kept + "-" + hash(joined)).toLowerCase(Locale.ROOT);
  }

  /// Makes text usable as a label value: replaces `+`, and hashes it if it exceeds 63 characters.
  public static String labelValue(String text) {
    String replaced = text.replace('+', '-');
    return replaced.length() > LABEL_MAX ? hashed(LABEL_MAX, replaced) : replaced;
  }

  public static String packageLabel(PackageRef ref) {
    return labelValue(ref.name() + "-" + ref.version());
  }

  public static String packageJob(JobKey key) {
    PackageRef ref = key.ref();
    return hashed(LABEL_MAX, key.nodeWright(), ref.name(), ref.version(), key.word(), key.node());
  }

  /// Name of an interrupt Job. It omits the package, so that only one interrupt of a type runs on
  /// the node at a time.
  ///
  /// @param stage `interrupt` or `uninstall-interrupt`
  public static String interruptJob(
      String nodeWright, Stage stage, Interrupt.Type type, String node) {
    return hashed(LABEL_MAX, nodeWright, stage.word(), type.word(), node);
  }

  public static String metadataConfigMap(String nodeWright, String node) {
    return hashed(CONFIG_MAP_MAX, nodeWright, node, "metadata");
  }

  public static String revision(String nodeWright, String revisionId) {
    return nodeWright + "-" + revisionId;
  }

  /// Name of the volume that mounts the node-metadata ConfigMap.
  public static String metadataVolume(String node) {
    return hashed(LABEL_MAX, "metadata", node);
  }

  /// Name of a package's ConfigMap. Unlike the other names, it keeps dots and is neither hashed nor
  /// truncated.
  public static String packageConfigMap(String nodeWright, PackageRef ref) {
    return (nodeWright + "-" + ref.name() + "-" + ref.version())
        .replace('+', '-')
        .toLowerCase(Locale.ROOT);
  }

  /// Name of the volume that mounts a package's ConfigMap. Avoids a clash with [#ROOT_VOLUME].
  public static String packageVolume(String packageName) {
    return packageName.equals(ROOT_VOLUME) ? ROOT_VOLUME + "-config" : packageName;
  }

  /// Identifies one generation of a NodeWright. It is the value of [Keys#RESOURCE_ID], and part of
  /// the agent's `SKYHOOK_RESOURCE_ID`.
  public static String resourceId(String nodeWright, String uid, long generation) {
    return ResourceId.of(nodeWright, uid, generation);
  }

  /// The value of the agent's `SKYHOOK_RESOURCE_ID` environment variable.
  public static String packageResourceId(
      String nodeWright, String uid, long generation, PackageRef ref) {
    return ResourceId.ofPackage(nodeWright, uid, generation, ref);
  }

  private static String onlyHyphens(String text) {
    StringBuilder out = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean kept =
          (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
      out.append(kept ? c : '-');
    }
    return out.toString();
  }

  private static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest).substring(0, HASH_DIGITS);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
