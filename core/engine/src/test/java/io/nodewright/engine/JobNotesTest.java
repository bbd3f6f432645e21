package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.PodEviction;
import io.nodewright.engine.internal.shared.JobSuspension;
import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.lifecycle.PodRejection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// The stored format, which the running Jobs of an earlier release have too.
class JobNotesTest {
  private static final Instant TIME = Instant.ofEpochSecond(60);

  @Test
  void notesKeepTheirTextAndUnknownOnesSurvive() {
    JobSuspension suspension = new JobSuspension(2, TIME, TIME.plusSeconds(1), "");
    SortedSet<String> notes =
        suspension.addTo(
            new PodRejection(TIME, "no\nquota")
                .addTo(new TreeSet<>(List.of("FailedCreate 1", "Other x"))));

    assertEquals(
        List.of("FailedCreate 60 no quota", "Other x", "Resumed 2 60 61"), List.copyOf(notes));
    assertEquals(Optional.of(suspension), JobSuspension.of(notes));
    assertEquals(Optional.of(new PodRejection(TIME, "no quota")), PodRejection.of(notes));
    assertEquals(
        List.of("Other x", "PodEvicted 60 uid", "Resumed 2 60 61"),
        List.copyOf(new PodEviction(TIME, "uid").addTo(notes)));
  }

  @Test
  void aMalformedNoteIsIgnored() {
    assertEquals(
        Optional.empty(),
        PodRejection.of(
            new TreeSet<>(List.of("FailedCreate soon", "FailedCreate 99999999999999999999"))));
  }

  @Test
  void thePublicConstantNamesTheSameNote() {
    assertTrue(
        new JobNotes(new TreeSet<>(List.of(Action.NoteOnJob.TTL_POSTPONED)))
            .has(JobNotes.Kind.TTL_POSTPONED));
  }
}
