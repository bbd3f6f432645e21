package io.nodewright.controller.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.port.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// How the cache merges watch events, lists and API responses that arrive out of order.
class TrimmedCacheTest {

  private final List<String> notifications = new ArrayList<>();
  private final TrimmedCache<ConfigMap, String> cache =
      new TrimmedCache<>(
          new StringViewMapper(),
          new TrimmedCache.Listener<>() {
            @Override
            public void changed(ViewChange<String> change, Origin origin) {
              assertUnlocked();
              notifications.add(origin + " " + change);
            }

            @Override
            public void missing(String view) {
              assertUnlocked();
              notifications.add("missing " + view);
            }
          });

  private void assertUnlocked() {
    assertEquals(false, Thread.holdsLock(cache), "the listener ran under the cache's lock");
  }

  @Test
  void storesAViewAndNotifiesTheListener() {
    watched(anObject("10", "a"));

    assertEquals(Optional.of("a"), cache.view("name"));
    assertEquals(List.of("WATCHED Appeared[now=a]"), notifications);
  }

  @Test
  void anIrrelevantChangeKeepsTheViewAndNotifiesNobody() {
    watched(anObject("10", "a"));
    var before = cache.views();
    notifications.clear();

    watched(anObject("11", "a"));

    assertSame(before, cache.views());
    assertEquals(List.of(), notifications);
  }

  @Test
  void aStaleEventNeverOverwritesAnOwnWrite() {
    watched(anObject("10", "a"));
    cache.write(() -> anObject("12", "ours"));
    notifications.clear();

    watched(anObject("11", "theirs, before ours"));
    assertEquals(Optional.of("ours"), cache.view("name"));
    watched(anObject("12", "ours"));
    assertEquals(List.of(), notifications);

    watched(anObject("13", "theirs, after ours"));
    assertEquals(Optional.of("theirs, after ours"), cache.view("name"));
  }

  @Test
  void aResponseOlderThanTheWatchChangesNothing() {
    watched(anObject("12", "newer"));
    cache.write(() -> anObject("11", "older"));

    assertEquals(Optional.of("newer"), cache.view("name"));
  }

  @Test
  void resourceVersionsAreComparedNumerically() {
    watched(anObject("9", "older"));
    watched(anObject("10", "newer"));

    assertEquals(Optional.of("newer"), cache.view("name"));
  }

  @Test
  void aDeletionReportsTheLastView() {
    watched(anObject("10", "a"));
    cache.remove("name");

    assertEquals(Optional.empty(), cache.view("name"));
    assertEquals("WATCHED Gone[before=a]", notifications.getLast());
  }

  @Test
  void aDeletionOfAnOlderObjectLeavesTheOneCreatedUnderItsName() {
    watched(anObject("10", "old"));
    cache.write(() -> withUid(anObject("20", "new"), "second"));

    cache.remove("name"); // the watch reports the deletion of the first object

    assertEquals(Optional.of("new"), cache.view("name"));
    watched(withUid(anObject("20", "new"), "second"));
    assertEquals(Optional.of("new"), cache.view("name"));
    cache.remove("name");
    assertEquals(Optional.empty(), cache.view("name"));
  }

  @Test
  void aConfirmedDeletionIgnoresEventsInFlight() {
    watched(anObject("10", "a"));
    cache.markDeleted("name", "first");

    watched(anObject("11", "an event that was on its way"));
    assertEquals(Optional.empty(), cache.view("name"));
    cache.remove("name");
    watched(withUid(anObject("30", "another"), "second"));
    assertEquals(Optional.of("another"), cache.view("name"));
  }

  /// A lagging API server can replay events from before the deletion.
  @Test
  void anOlderEventDoesNotRestoreADeletedObject() {
    watched(anObject("12", "a"));
    cache.remove("name");

    watched(anObject("11", "a"));
    assertEquals(Optional.empty(), cache.view("name"));
    assertEquals(0, cache.size());
    watched(
        anObject(
            "12", "a")); // the same version is accepted, since a list may have omitted it wrongly
    assertEquals(Optional.of("a"), cache.view("name"));
  }

  @Test
  void noEventRestoresAnObjectWhoseDeletionWasConfirmed() {
    watched(anObject("10", "a"));
    cache.markDeleted("name", "first");
    cache.remove("name");

    watched(anObject("11", "replayed"));
    assertEquals(Optional.empty(), cache.view("name"));
    watched(withUid(anObject("30", "another"), "second"));
    assertEquals(Optional.of("another"), cache.view("name"));
  }

  @Test
  void aConfirmedDeletionAppliesOnlyToThatUid() {
    watched(withUid(anObject("10", "a"), "second"));
    cache.markDeleted("name", "first");

    assertEquals(Optional.of("a"), cache.view("name"));
  }

  @Test
  void aListRemovesOlderObjectsThatItOmits() {
    cache.write(() -> anObject("10", "created, then deleted by others"));
    cache.write(() -> named(anObject("30", "created after the list"), "later"));

    cache.listed("20");

    assertEquals(Optional.empty(), cache.view("name"));
    assertEquals(Optional.of("created after the list"), cache.view("later"));
  }

  @Test
  void anObjectKnownOnlyFromAResponseGetsALiveReadIfAListOmitsIt() {
    cache.write(() -> anObject("10", "held"));
    notifications.clear();

    cache.listed("20");
    cache.listed("21");

    assertEquals(Optional.of("held"), cache.view("name"));
    assertEquals(List.of("missing held"), notifications);
    cache.markDeleted("name", "first");
    assertEquals(Optional.empty(), cache.view("name"));
  }

  @Test
  void anObjectThatMayNotVanishStaysUntilALiveRead() {
    watched(anObject("10", "held"));
    notifications.clear();

    assertNull(cache.remove("name")); // null, so that the informer reports no deletion
    cache.remove("name");

    assertEquals(Optional.of("held"), cache.view("name"));
    assertEquals(List.of("name"), cache.keySet().toList());
    assertEquals(List.of("missing held"), notifications);
  }

  @Test
  void anObjectFoundByALiveReadIsReadAgainWhenNextMissing() {
    watched(anObject("10", "held"));
    cache.remove("name");
    cache.write(() -> anObject("10", "held"));
    assertEquals(Optional.of("held"), cache.view("name"));
    notifications.clear();

    cache.remove("name");

    assertEquals(List.of("missing held"), notifications);
  }

  @Test
  void anObjectRestoredByTheWatchIsReadAgainWhenNextMissing() {
    watched(anObject("10", "held"));
    cache.remove("name");
    watched(anObject("10", "held"));
    notifications.clear();

    cache.remove("name");

    assertEquals(List.of("missing held"), notifications);
  }

  @Test
  void aConfirmedDeletionRemovesTheEntry() {
    watched(anObject("10", "held"));
    cache.remove("name");
    notifications.clear();

    cache.markDeleted("name", "first");

    assertEquals(List.of("ANSWERED Gone[before=held]"), notifications);
    assertEquals(0, cache.size());
    watched(withUid(anObject("30", "another"), "second"));
    assertEquals(Optional.of("another"), cache.view("name"));
  }

  @Test
  void aResponseDoesNotRestoreAnObjectThatWasDeletedSinceItsRequest() {
    watched(anObject("10", "a"));

    cache.write(
        () -> {
          watched(anObject("11", "terminating"));
          cache.remove("name");
          return anObject("11", "terminating");
        });

    assertEquals(Optional.empty(), cache.view("name"));
  }

  @Test
  void aResponseDoesNotAddAnObjectThatALaterListOmits() {
    cache.write(
        () -> {
          cache.listed("20");
          return anObject("10", "created, then deleted by others");
        });

    assertEquals(Optional.empty(), cache.view("name"));
  }

  @Test
  void aLaterRequestRestoresAnObjectThatAListOmittedWrongly() {
    watched(anObject("10", "a"));
    cache.remove("name");
    cache.listed("20");

    cache.write(() -> anObject("10", "a"));

    assertEquals(Optional.of("a"), cache.view("name"));
  }

  @Test
  void aLateResponseIsRecognizedAfterManyOtherDeletions() {
    watched(anObject("10", "a"));

    cache.write(
        () -> {
          cache.remove("name");
          for (int i = 0; i < 5_000; i++) {
            watched(withUid(named(anObject("20", "other"), "other-" + i), "uid-" + i));
            cache.remove("other-" + i);
          }
          return anObject("10", "a");
        });

    assertEquals(Optional.empty(), cache.view("name"));
  }

  /// The watch event that follows changes nothing, so it would enqueue no reconcile.
  @Test
  void aChangeThatAReadFindsFirstCountsAsWatched() {
    Ref<ConfigMap> ref = Ref.configMap("nodewright", "name");
    FakeKubeApi server = new FakeKubeApi();
    server.answers("GET " + ref.path(), anObject("10", "a"));

    cache.read(server, ref);

    assertEquals(List.of("WATCHED Appeared[now=a]"), notifications);
  }

  @Test
  void theInformerFindsOnlyWhatItPut() {
    cache.write(() -> anObject("10", "ours alone"));
    assertEquals(List.of(), cache.keySet().toList());
    assertEquals(0, cache.size());

    watched(anObject("10", "ours alone"));

    assertEquals(List.of("name"), cache.keySet().toList());
    assertEquals("10", cache.values().toList().getFirst().getMetadata().getResourceVersion());
    assertEquals("first", cache.values().toList().getFirst().getMetadata().getUid());
  }

  @Test
  void anObjectWithoutAViewIsCountedButNotReported() {
    watched(anObject("10", ""));

    assertEquals(1, cache.size());
    assertEquals(Optional.empty(), cache.view("name"));
    assertEquals(List.of(), notifications);
  }

  private void watched(ConfigMap object) {
    cache.put(cache.getKey(object), object);
  }

  private static ConfigMap anObject(String version, String word) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName("name")
        .withUid("first")
        .withResourceVersion(version)
        .endMetadata()
        .addToData("word", word)
        .build();
  }

  private static ConfigMap withUid(ConfigMap object, String uid) {
    object.getMetadata().setUid(uid);
    return object;
  }

  private static ConfigMap named(ConfigMap object, String name) {
    object.getMetadata().setName(name);
    return object;
  }

  /// Maps a ConfigMap to its `word` value, and skips it if that is empty. The special value `held`
  /// marks an entry that the cache may drop only after a live read.
  private static final class StringViewMapper implements ViewMapper<ConfigMap, String> {
    @Override
    public ConfigMap empty() {
      return new ConfigMap();
    }

    @Override
    public Optional<String> view(ConfigMap object) {
      return Optional.ofNullable(object.getData().get("word")).filter(word -> !word.isEmpty());
    }

    @Override
    public boolean mayVanish(String view) {
      return !view.equals("held");
    }

    @Override
    public Difference difference(String before, String now) {
      return before.equals(now) ? Difference.NONE : Difference.CONTENT;
    }
  }
}
