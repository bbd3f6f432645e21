package io.nodewright.sandbox.controlplane;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/// The etcd, API server, controller manager and optional scheduler of one sandbox.
public final class ControlPlane implements AutoCloseable {
  private static final String AUDIT_POLICY =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      omitStages: [RequestReceived]
      rules: [{level: Metadata}]
      """;

  private static final String ETCD = "etcd";
  private static final String API_SERVER = "kube-apiserver";
  private static final String CONTROLLERS = "kube-controller-manager";
  private static final String SCHEDULER = "kube-scheduler";
  private static final String ADMINISTRATORS = "system:masters";

  private final Path folder;
  private final CertificateAuthority authority = new CertificateAuthority();
  private final Map<String, Component> components = new LinkedHashMap<>();
  private int apiPort;
  private int etcdPort;

  private ControlPlane(Path folder) {
    this.folder = folder;
  }

  /// Starts all components and waits until they are ready.
  ///
  /// @throws IOException if a file cannot be written or a program cannot be started
  /// @throws IllegalStateException if a component does not become ready
  public static ControlPlane start(ControlPlaneSettings settings) throws IOException {
    ControlPlane plane = new ControlPlane(settings.folder());
    try {
      plane.define(settings);
      plane.component(ETCD).start();
      // Wait for etcd first: an API server that cannot reach it backs off for a second.
      plane.component(ETCD).awaitReady();
      plane.startAndAwait(API_SERVER);
      plane.component(CONTROLLERS).start();
      if (settings.scheduler()) {
        plane.startAndAwait(SCHEDULER);
      }
      plane.component(CONTROLLERS).awaitReady();
      return plane;
    } catch (IOException | IllegalStateException e) {
      plane.close();
      throw e;
    }
  }

  /// The administrator's kubeconfig.
  public Path kubeconfig() {
    return folder.resolve("kubeconfig");
  }

  public int apiPort() {
    return apiPort;
  }

  /// The loopback port on which etcd serves clients.
  public int etcdPort() {
    return etcdPort;
  }

  /// A TLS context for a `localhost` server. It trusts the cluster CA, which signs its certificate.
  public SSLContext serverTls() {
    return authority.localhostTls();
  }

  /// Issues credentials for a cluster component, such as a kubelet. Writes `ca.crt`, `NAME.crt`,
  /// `NAME.key` and `NAME.kubeconfig` to the directory `keys`.
  ///
  /// @param user the Kubernetes user name in the certificate
  /// @param addresses subject alternative names, as `DNS:…` or `IP:…`; empty for a client
  /// @param server the API server URL for the kubeconfig
  public void writeMember(
      Path keys,
      String name,
      String user,
      List<String> groups,
      List<String> addresses,
      String server)
      throws IOException {
    CertificateAuthority.Identity identity = authority.issue(user, groups, addresses);
    Files.writeString(keys.resolve("ca.crt"), authority.certificatePem());
    write(keys, name, identity);
    Files.writeString(
        keys.resolve(name + ".kubeconfig"),
        Kubeconfig.of(server, authority.certificatePem(), identity));
  }

  /// Stops only the API server, and waits for it to exit.
  public void stopApiServer() throws IOException {
    component(API_SERVER).stop();
  }

  /// Restarts a stopped API server and waits until it is ready.
  public void startApiServer() throws IOException {
    startAndAwait(API_SERVER);
  }

  /// Stops all components, passes etcd's data directory to `maintenance`, and starts them again.
  public void whileStopped(Consumer<Path> maintenance) throws IOException {
    close();
    maintenance.accept(folder.resolve(ETCD));
    for (String name : components.keySet()) {
      startAndAwait(name);
    }
  }

  /// The PID of each component, in start order; 0 for one that is not running.
  public Map<String, Long> processes() {
    Map<String, Long> pids = new LinkedHashMap<>();
    components.forEach((name, component) -> pids.put(name, component.pid()));
    return pids;
  }

  /// Stops the components in reverse start order.
  @Override
  public void close() throws IOException {
    for (Component component : List.copyOf(components.values()).reversed()) {
      // Only etcd has state to flush, so the others need no graceful stop.
      if (component != components.get(ETCD)) {
        component.kill();
      }
      component.stop();
    }
  }

  private void define(ControlPlaneSettings settings) throws IOException {
    Path keys = Files.createDirectories(folder.resolve("pki"));
    Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rwx------"));
    apiPort = FreePorts.reserve();
    etcdPort = FreePorts.reserve();
    CommandLines lines =
        new CommandLines(
            settings,
            apiPort,
            FreePorts.reserve(),
            FreePorts.reserve(),
            etcdPort,
            FreePorts.reserve());
    writeKeys(settings.reach(), keys, lines.server());
    if (settings.audit()) {
      Files.writeString(settings.auditPolicy(), AUDIT_POLICY);
    }
    HttpClient client = HttpClient.newBuilder().sslContext(authority.localhostTls()).build();
    add(ETCD, lines.etcd(), HealthCheck.at(client, lines.etcdHealth()));
    add(API_SERVER, lines.apiServer(), HealthCheck.at(client, lines.server() + "/readyz"));
    add(CONTROLLERS, lines.controllers(), HealthCheck.at(client, lines.controllersHealth()));
    if (settings.scheduler()) {
      add(SCHEDULER, lines.scheduler(), HealthCheck.at(client, lines.schedulerHealth()));
    }
  }

  private void writeKeys(ClusterNetwork reach, Path keys, String server) throws IOException {
    Files.writeString(keys.resolve("ca.crt"), authority.certificatePem());
    Files.writeString(keys.resolve("service-account.key"), authority.bareKeyPem());
    for (String name : List.of(API_SERVER, CONTROLLERS, SCHEDULER)) {
      write(keys, name, authority.issue(name, List.of(), reach.names()));
    }
    write(
        keys, "kubelet-client", authority.issue("api-server", List.of(ADMINISTRATORS), List.of()));
    String authorityPem = authority.certificatePem();
    Files.writeString(
        kubeconfig(),
        Kubeconfig.of(
            server,
            authorityPem,
            authority.issue("sandbox-admin", List.of(ADMINISTRATORS), List.of())));
    Files.setPosixFilePermissions(kubeconfig(), PosixFilePermissions.fromString("rw-------"));
    for (String name : List.of(CONTROLLERS, SCHEDULER)) {
      Files.writeString(
          keys.resolve(name + ".kubeconfig"),
          Kubeconfig.of(
              server, authorityPem, authority.issue("system:" + name, List.of(), List.of())));
    }
  }

  private static void write(Path keys, String name, CertificateAuthority.Identity identity)
      throws IOException {
    Files.writeString(keys.resolve(name + ".crt"), identity.certificate());
    Files.writeString(keys.resolve(name + ".key"), identity.key());
  }

  private void add(String name, List<String> command, HealthCheck health) {
    components.put(name, new Component(name, command, folder, health));
  }

  private void startAndAwait(String name) throws IOException {
    component(name).start();
    component(name).awaitReady();
  }

  private Component component(String name) {
    Component component = components.get(name);
    if (component == null) {
      throw new IllegalStateException(name + ": not part of this control plane");
    }
    return component;
  }
}
