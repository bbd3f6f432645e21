package io.nodewright.simulation.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.simulation.fault.RequestInfo;
import io.nodewright.simulation.fault.RequestOutcome;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Carries one process's requests to the API server and back, with the scenario's delays and
/// faults.
final class Network {
  private static final Duration LATENCY = Duration.ofMillis(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final OperatorProcessContext environment;
  private final String instance;
  private final SimulatedScheduler scheduler;
  private final WriteFaultPlan plan;
  private final Map<String, Instant> lastDecisions = new HashMap<>();
  private final SortedMap<Long, InFlight> inFlight = new TreeMap<>();
  private long requests;

  private record InFlight(EventQueue.Entry scheduled, Runnable arrive) {}

  Network(
      OperatorProcessContext environment,
      String instance,
      SimulatedScheduler scheduler,
      WriteFaultPlan plan) {
    this.environment = environment;
    this.instance = instance;
    this.scheduler = scheduler;
    this.plan = plan;
  }

  /// Sends a request and blocks the calling task until it is answered or times out.
  <T> T send(String verb, Kind<?> kind, String name, Function<ApiClient, T> call) {
    RequestInfo request =
        new RequestInfo(instance, verb, kind.name(), name, requests++, environment.queue().now());
    Exchange<T> exchange = new Exchange<>(request, call);
    WriteFaultPlan.WriteOutcome planned =
        request.writes() ? plan.next() : WriteFaultPlan.WriteOutcome.GOES_ON;
    scheduler.block(
        wake -> {
          switch (planned) {
            case GOES_ON -> exchange.travel(environment.faults().request(request), wake);
            case ANSWER_IS_LOST ->
                exchange.travel(new RequestOutcome.ResponseLost(LATENCY, TIMEOUT), wake);
            case DIES_BEFORE -> environment.queue().soon("crash", plan::die);
            case DIES_AFTER -> exchange.serveAfter(LATENCY, plan::die);
          }
        });
    return exchange.response();
  }

  void decided(String nodeWright) {
    lastDecisions.put(nodeWright, environment.queue().now());
  }

  /// Handles the death of the process: each request in flight may or may not arrive.
  void died(SeededRandom random) {
    inFlight.forEach(
        (number, request) -> {
          if (random.happens(0.5, "arrives", number)) {
            environment.counts().fired("operator died, its request arrived");
          } else {
            request.scheduled().cancel();
            environment.counts().fired("operator died, its request was lost");
          }
        });
    inFlight.clear();
  }

  /// Delays all requests in flight until the frozen process resumes.
  void frozen(Instant until) {
    for (InFlight request : inFlight.values()) {
      request.scheduled().cancel();
      environment.queue().at(until, "late request", request.arrive());
      environment.counts().fired("late request of a frozen operator");
    }
    inFlight.clear();
  }

  private final class Exchange<T> {
    private final RequestInfo request;
    private final Function<ApiClient, T> call;
    private final String what;
    private final SimulatedScheduler.ReconcileOrigin cause = scheduler.cause();
    private final Instant lastDecision =
        lastDecisions.getOrDefault(cause.nodeWright(), cause.decidedAt());
    private boolean answered;
    private @Nullable T result;
    private @Nullable ApiFailure failure;

    Exchange(RequestInfo request, Function<ApiClient, T> call) {
      this.request = request;
      this.call = call;
      this.what = request.verb() + " " + request.kind();
    }

    void travel(RequestOutcome fate, Runnable wake) {
      switch (fate) {
        case RequestOutcome.Served(Duration there, Duration back) -> {
          answered = true;
          serveAfter(there, () -> scheduler.callAfter(back, what, wake));
        }
        case RequestOutcome.Rejected(Duration after, int code) -> {
          environment.counts().fired("request refused with " + code);
          answered = true;
          failure = new ApiFailure(code, "Injected", "injected failure");
          scheduler.callAfter(after, what, wake);
        }
        case RequestOutcome.RequestLost(Duration after) -> {
          environment.counts().fired("request never arrived");
          scheduler.callAfter(after, what, wake);
        }
        case RequestOutcome.ResponseLost(Duration there, Duration after) -> {
          environment.counts().fired("answer lost");
          serveAfter(there, () -> {});
          scheduler.callAfter(after, what, wake);
        }
      }
    }

    void serveAfter(Duration latency, Runnable then) {
      Runnable arrive =
          () -> {
            inFlight.remove(request.number());
            environment.origin().serve(cause.decidedAt(), lastDecision, this::serve);
            then.run();
          };
      inFlight.put(
          request.number(), new InFlight(environment.queue().after(latency, what, arrive), arrive));
    }

    private void serve() {
      try {
        result =
            call.apply(environment.server().as(ClientNames.name(instance, cause.nodeWright())));
      } catch (ApiFailure e) {
        failure = e;
      }
    }

    T response() {
      if (!answered) {
        throw new KubernetesClientException("no response");
      }
      if (failure != null) {
        throw new KubernetesClientException(
            failure.text(), failure.code(), failure.status().orElse(null));
      }
      return Objects.requireNonNull(result);
    }
  }
}
