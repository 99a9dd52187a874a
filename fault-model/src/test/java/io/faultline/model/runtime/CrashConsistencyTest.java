package io.faultline.model.runtime;

import static io.faultline.model.runtime.ProgramOnDisk.HERE;
import static io.faultline.model.runtime.disk.FileSystemModel.LINUX;
import static io.faultline.model.runtime.disk.FileSystemModel.POSIX;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.TestRun;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.DiskError;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.GracefulStop;
import io.faultline.model.fault.Kill;
import io.faultline.model.fault.Mode;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.runtime.UpdateProtocols.Append;
import io.faultline.model.runtime.UpdateProtocols.Header;
import io.faultline.model.runtime.UpdateProtocols.Marker;
import io.faultline.model.runtime.UpdateProtocols.Range;
import io.faultline.model.runtime.UpdateProtocols.Rename;
import io.faultline.model.runtime.UpdateProtocols.Replace;
import io.faultline.model.runtime.UpdateProtocols.Retry;
import io.faultline.model.runtime.UpdateProtocols.SameSector;
import io.faultline.model.runtime.UpdateProtocols.WholePage;
import io.faultline.model.runtime.disk.FileSystemModel;
import io.faultline.model.runtime.disk.HostDisks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/// The classic crash-consistency defects show, and their corrected twins never do.
@Tag("programs")
class CrashConsistencyTest {

    private static final int FAULTS = Boolean.getBoolean("validation") ? 300 : 50;
    private static final Fault CRASH = new Crash(List.of(), HERE);
    private static final Fault KILL = new Kill(HERE);

    @TempDir Path place;

    /// The host is up for 100 ms at a time.
    private TestRun plan(FileSystemModel model, Fault fault, Class<?> main, String... args)
            throws IOException {
        var run = ProgramOnDisk.run(place, 1, UpdateProtocols.FILES, main, args);
        HostDisks.of(run.world()).use("n0", model);
        for (int i = 0; i < FAULTS; i++) {
            run.during(200 * i + 100, 200 * i + 200, fault);
        }
        return run;
    }

    private static int defects(TestRun run) {
        var printed = ProgramOnDisk.printed(run.until(200 * FAULTS + 90));
        assertThat(printed).isSubsetOf("done", "defect");
        assertThat(Collections.frequency(printed, "done")).isGreaterThanOrEqualTo(FAULTS);
        return Collections.frequency(printed, "defect");
    }

    private int defects(FileSystemModel model, Fault fault, Class<?> main, String... args)
            throws IOException {
        return defects(plan(model, fault, main, args));
    }

    @Test
    void pagesPersistInAnyOrder() throws IOException {
        assertThat(defects(LINUX, CRASH, Header.class, "no sync")).isPositive();
        assertThat(defects(LINUX, CRASH, Header.class, "sync")).isZero();
    }

    @Test
    @Tag("slow")
    void onLinuxOnlyAnOverwrittenPageOfALiveFileIsTorn() throws IOException {
        assertThat(defects(LINUX, CRASH, WholePage.class, "overwritten")).isPositive();
        for (var page : List.of("appended", "hole", "deleted")) {
            assertThat(defects(LINUX, CRASH, WholePage.class, page)).as(page).isZero();
            assertThat(defects(POSIX, CRASH, WholePage.class, page)).as(page).isPositive();
        }
    }

    @Test
    void aFileCanBeLongerButZeroed() throws IOException {
        assertThat(defects(LINUX, CRASH, Append.class, "no sync")).isPositive();
        assertThat(defects(LINUX, CRASH, Append.class, "sync")).isZero();
    }

    @Test
    @Tag("slow")
    void aSyncOfARangeLeavesOtherPagesUnsynced() throws IOException {
        for (var how : List.of("msync", "O_DSYNC")) {
            assertThat(defects(LINUX, CRASH, Range.class, how, "4096")).as(how).isPositive();
            assertThat(defects(LINUX, CRASH, Range.class, how, "4097")).as(how).isZero();
        }
    }

    @Test
    @Tag("slow")
    void aStoreAndALaterWritePersistInOrderOnlyWithinASector() throws IOException {
        assertThat(defects(LINUX, CRASH, SameSector.class, "4096")).isPositive();
        assertThat(defects(LINUX, CRASH, SameSector.class, "8")).isZero();
    }

    @Test
    @Tag("slow")
    void onlyASyncedFileAndAnAtomicRenameSurviveAPowerFailure() throws IOException {
        assertThat(defects(LINUX, CRASH, Replace.class, "unsynced")).isPositive();
        assertThat(defects(LINUX, CRASH, Replace.class, "delete first")).isPositive();
        assertThat(defects(LINUX, CRASH, Replace.class, "atomic")).isZero();
        assertThat(defects(POSIX, CRASH, Replace.class, "atomic")).isZero();
    }

    @Test
    void aKillFallsBetweenTwoFileCalls() throws IOException {
        var run = plan(LINUX, new Kill(Selector.of(Mode.ONE)), Replace.class, "in place");
        assertThat(defects(run)).isPositive();
        assertThat(run.trace().all(FileCallStalled.class))
                .contains(new FileCallStalled(ProgramOnDisk.NODE, "write", "/state"));
        assertThat(defects(LINUX, KILL, Replace.class, "unsynced")).isZero();
    }

    @Test
    @Tag("slow")
    void noCallStallsWithoutAKillOrCrash() throws IOException {
        var run = plan(LINUX, new GracefulStop(HERE), Replace.class, "in place");
        assertThat(defects(run)).isZero();
        assertThat(run.trace().all(FileCallStalled.class)).isEmpty();
    }

    @Test
    void aSyncOfSomethingUnchangedDoesNotPersistARename() throws IOException {
        assertThat(defects(LINUX, CRASH, Rename.class, "log")).isPositive();
        assertThat(defects(LINUX, CRASH, Rename.class, "other")).isPositive();
        assertThat(defects(LINUX, CRASH, Rename.class, ".")).isZero();
        assertThat(defects(POSIX, CRASH, Rename.class, ".")).isZero();
    }

    @Test
    @Tag("slow")
    void onlyLinuxPersistsARenameWithALaterChangeToTheJournal() throws IOException {
        for (var synced : List.of("state", "appended")) {
            assertThat(defects(LINUX, CRASH, Rename.class, synced)).as(synced).isZero();
            assertThat(defects(POSIX, CRASH, Rename.class, synced)).as(synced).isPositive();
        }
    }

    @Test
    void onlyPosixReordersDirectoryOperations() throws IOException {
        assertThat(defects(LINUX, CRASH, Marker.class, "no sync")).isZero();
        assertThat(defects(POSIX, CRASH, Marker.class, "no sync")).isPositive();
        assertThat(defects(POSIX, CRASH, Marker.class, "sync")).isZero();
    }

    private TestRun failingOnce(Fault fault, String remedy) throws IOException {
        var run = plan(LINUX, fault, Retry.class, remedy);
        for (int i = 0; i < FAULTS; i++) {
            run.during(200 * i + 15, 200 * i + 30, new DiskError(HERE));
        }
        return run;
    }

    @Test
    @Tag("slow")
    void theDataOfAFailedFsyncIsLostUnlessItIsWrittenAgain() throws IOException {
        var run = failingOnce(CRASH, "sync again");
        assertThat(defects(run)).isEqualTo(FAULTS);
        assertThat(HostDisks.of(run.world()).losses().getFirst().changes())
                .singleElement()
                .asString()
                .startsWith("/state: lost write of bytes 0..19 after a failed fsync");
        assertThat(defects(failingOnce(new GracefulStop(HERE), "sync again"))).isEqualTo(FAULTS);
        assertThat(defects(failingOnce(CRASH, "rewrite"))).isZero();
    }
}
