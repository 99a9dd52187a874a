package io.faultline.scenario.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Annotation;
import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.CallRepeated;
import io.faultline.model.history.Insertion;
import io.faultline.model.history.WriteChecksum;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.TraceBuilder;
import io.faultline.scenario.guidance.EpisodeResults.Attempt;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A kill during the first start holds only if the restart ends with the same initial data.
class FirstStartCheckTest {
    private static final NodeId APP = new NodeId("app");
    private static final NodeId DB = new NodeId("db");
    private static final int LATE_MILLIS = 5000;

    /// The steps of `app`, in which `write` succeeds, `refused` fails, and `copy` has the bytes of
    /// the first write. `other` has bytes that no other run has, and `migrate` is a write of
    /// another kind. After `serve`, the writes are part of its regular work.
    private static SeenCall count(String name, String steps) {
        var builder = new TraceBuilder().by("app", 0, new ProgramStarted(1));
        int time = 0;
        int copy = 0;
        int written = 0;
        var checksums = new TreeMap<Integer, Integer>();
        var access = Access.WRITE;
        for (var step : steps.split(" ")) {
            time++;
            switch (step) {
                case "kill" -> builder.by("app", time, new ProgramStarted(2));
                case "serve" -> {
                    time += LATE_MILLIS;
                    builder.by(
                            "app",
                            time,
                            new PortOpened(80),
                            new CallSent(new NodeId("user"), APP, "POST /", Access.WRITE));
                }
                case "migrate" ->
                        builder.by("app", time, new CallSent(APP, DB, "ALTER TABLE a", access));
                case "write", "refused", "copy", "other" -> {
                    int checksum =
                            switch (step) {
                                case "write" -> ++written;
                                case "other" -> 100 + time;
                                default -> 1;
                            };
                    checksums.put(builder.build().size(), checksum);
                    builder.by(
                            "app",
                            time,
                            new CallSent(APP, DB, name, access),
                            new CallAnswered(APP, DB, name, access, "refused".equals(step)));
                    copy = "copy".equals(step) ? builder.build().size() - 2 : copy;
                }
                default -> {
                    access = "BEGIN".equals(step) ? Access.UNCOMMITTED : Access.WRITE;
                    builder.by("app", time, new CallAnswered(APP, DB, step, Access.READ, false));
                }
            }
        }
        var trace = builder.build();
        checksums.forEach((index, it) ->
                new Annotation<>(trace.get(index), new WriteChecksum(it)).attachTo(trace));
        if (copy > 0) {
            new Annotation<>(trace.only(CallSent.class).iterator().next(), new CallRepeated(copy))
                    .attachTo(trace);
        }
        var insertion =
                Optional.ofNullable(
                        Map.of(
                                        "INSERT INTO plain",
                                        Insertion.UNCONDITIONAL,
                                        "INSERT INTO upsert",
                                        Insertion.CONDITIONAL)
                                .get(name));
        for (var entry : trace.only(CallSent.class, CallAnswered.class)) {
            if (((CallObserved) entry.what()).call().equals(name)) {
                insertion.ifPresent(it -> new Annotation<>(entry, it).attachTo(trace));
            }
        }
        var route = new Route("app", "db", name);

        boolean isRegular = steps.contains("serve");
        var call =
                new SeenCall(route, Access.WRITE, isRegular ? 1 : 0, isRegular, Optional.empty());
        return new StartWrites(trace, LATE_MILLIS * 1_000_000L)
                .addCountsTo(RecordCopier.in(call, "insertion", insertion));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    INSERT INTO a, write write,              write kill write,                          held
                    INSERT INTO a, write write,              write kill refused write,                  held
                    INSERT INTO a, write write,              write kill write write,                    uncompared
                    INSERT INTO a, write write,              write kill,                                stalled
                    INSERT INTO a, write write,              write kill refused,                        stalled
                    INSERT INTO a, BEGIN write write COMMIT, BEGIN write kill BEGIN write write COMMIT, held
                    INSERT INTO a, BEGIN write write COMMIT, BEGIN write kill BEGIN write COMMIT,       stalled
                    INSERT INTO a, BEGIN write COMMIT,       BEGIN write COMMIT kill BEGIN write ROLLBACK, held
                    INSERT INTO a, write write COMMIT,       write kill write write COMMIT,             held
                    INSERT INTO a, write write SET COMMIT,   write kill write SET COMMIT,               held
                    INSERT INTO a, write write serve write,  write kill write serve write write,        held
                    INSERT INTO a, write write serve write,  write kill serve write,                    uncompared
                    INSERT INTO a, serve write write,        serve write kill serve write,              uncompared
                    PUT /a/*,      write write,              write kill copy write,                     held
                    PUT /a/*,      write write,              write kill copy,                           stalled
                    INSERT INTO plain,  write write,         write kill write write,                    stalled
                    INSERT INTO plain,  write write,         write kill write,                          held
                    INSERT INTO plain,  write write,         write kill copy,                           stalled
                    INSERT INTO plain,  write write,         write kill other,                          uncompared
                    INSERT INTO plain,  write write,         other kill refused other,                  held
                    INSERT INTO plain,  write write,         kill other other,                          held
                    INSERT INTO plain,  write migrate write, other kill migrate other,                  held
                    INSERT INTO plain,  write copy write,    write kill copy copy,                      uncompared
                    INSERT INTO plain,  write copy,          write kill copy,                           held
                    INSERT INTO plain,  write write,         refused kill copy write,                   held
                    INSERT INTO plain,  BEGIN write write COMMIT, BEGIN write kill BEGIN copy write COMMIT, held
                    INSERT INTO a, write write,              write kill copy,                           uncompared
                    POST /a,       write write,              write kill copy,                           uncompared
                    FCALL,         write write,              write kill copy write,                     uncompared
                    INSERT INTO upsert, write write,         write kill copy write,                     held
                    INSERT INTO upsert, write write,         write kill copy,                           stalled
                    POST /a,       write write,              write kill write,                          held
                    POST /a,       write write,              write kill copy write,                     uncompared
                    CALL seed,     write write,              write kill copy write,                     uncompared
                    UPDATE a SET n = n + ?, write write,     write kill copy write,                     uncompared
                    UPDATE a SET n = ?, write write,         write kill copy write,                     held
                    """)
    void theWritesThatLastAreComparedWithTheRunWithoutFaults(
            String name, String healthy, String struck, String result) {
        var write = count(name, healthy);
        var kill =
                new Attempt(
                        new Trial(Trial.Action.KILL_AT_FIRST_START, write.route()), Outcome.HELD);
        var run =
                new EpisodeResults(
                        List.of(count(name, struck)), List.of(kill), List.of(), Optional.empty());

        assertThat(new FirstStartCheck(List.of(write), it -> it).markAttempts(run))
                .map(it -> it.stall().isPresent() ? "stalled" : Kind.name(it.outcome()))
                .containsExactly(result);
    }
}
