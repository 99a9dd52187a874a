package io.faultline.model.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.runtime.disk.DiskLoss.Change;
import io.faultline.model.runtime.disk.DiskLoss.LostCreation;
import io.faultline.model.runtime.disk.DiskLoss.LostDeletion;
import io.faultline.model.runtime.disk.DiskLoss.LostPages;
import io.faultline.model.runtime.disk.DiskLoss.LostRename;
import io.faultline.model.runtime.disk.DiskLoss.LostResize;
import io.faultline.model.runtime.disk.DiskLoss.LostWrite;
import io.faultline.model.runtime.disk.HostDisks;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The list of what a crash discarded is the difference between the files before and after it.
class DiskLossTest {

    private static final NodeId NODE = new NodeId("n0");
    private static final int RECORD = 700;
    private static final int RECORDS = 5;
    private static final int PAGE = 4096;

    @TempDir private Path place;

    /// Makes one change of each kind, and syncs none.
    static class Careless {

        public static void main(String[] args) throws Exception {
            try (var log = new FileOutputStream("log");
                    var mapped = new RandomAccessFile("mapped", "rw");
                    var cut = new RandomAccessFile("cut", "rw")) {
                var pages = mapped.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 4 * PAGE);
                log.getFD().sync();
                for (int i = 0; i < Integer.parseInt(args[0]); i++) {
                    log.write(
                            ("record " + i + "\n" + "x".repeat(RECORD))
                                    .substring(0, RECORD)
                                    .getBytes(StandardCharsets.UTF_8));
                    Thread.sleep(Duration.ofNanos(100_000));
                }
                pages.put(PAGE, (byte) 1).put(2 * PAGE, (byte) 1);
                cut.setLength(2);
                Files.move(Path.of("old"), Path.of("new"));
                Files.delete(Path.of("deleted"));
                Files.createSymbolicLink(Path.of("link"), Path.of("/../cut"));
                Thread.sleep(60_000);
            }
        }
    }

    private HostDisks crash(long seed, int records) throws IOException {
        var root = Files.createDirectories(place.resolve(seed + "/root"));
        for (var name : List.of("old", "deleted", "cut")) {
            Files.writeString(root.resolve(name), "content");
        }
        var command =
                new ProcessSpec(
                        NODE,
                        List.of(Path.of("target/test-classes")),
                        Careless.class.getName(),
                        List.of(String.valueOf(records)),
                        Map.of(),
                        Map.of(),
                        Optional.of(root),
                        Duration.ZERO,
                        Optional.empty());
        var run =
                new TestRun(Settings.of(1), seed, command.named("it"))
                        .during(1000, 3000, new Crash(List.of(), Selector.of(NODE)));
        var disks = HostDisks.of(run.world());
        disks.copyAround("n0", 1, root.getParent());
        run.until(2000);
        return disks;
    }

    @Test
    void everyListedChangeIsLostAndEveryOtherSurvives() throws IOException {
        var all = new ArrayList<Change>();
        for (long seed = 1; seed <= 12; seed++) {
            var losses = crash(seed, RECORDS).losses();
            assertThat(losses).hasSize(1);
            assertThat(losses.getFirst().time()).isEqualTo(SimTime.of(Duration.ofSeconds(1)));
            var changes = losses.getFirst().changes();
            checkBefore(place.resolve(seed + "/before"));
            checkData(changes, place.resolve(seed + "/after"));
            checkNames(changes, place.resolve(seed + "/after"));
            all.addAll(changes);
        }
        assertThat(all.stream().map(Object::getClass).distinct()).hasSize(6);
        assertThat(all).anyMatch(it -> it instanceof LostWrite write && write.kept() > 0);
    }

    private static void checkBefore(Path before) throws IOException {
        assertThat(before.resolve("log")).hasSize(RECORDS * RECORD);
        assertThat(before.resolve("mapped")).hasSize(4 * PAGE);
        assertThat(Files.readSymbolicLink(before.resolve("link"))).hasToString("cut");
    }

    private static void checkData(List<Change> changes, Path after) throws IOException {
        long lost = 0;
        for (var change : changes) {
            if (change instanceof LostWrite write) {
                assertThat(write.file()).isEqualTo("/log");
                assertThat(write.data()).startsWith("record " + write.offset() / RECORD + "\\nxx");
                assertThat(write.time().nanos())
                        .isBetween(write.offset() / RECORD * 100_000, 9_000_000L);
                lost += write.length() - write.kept();
            }
        }
        assertThat(after.resolve("log")).hasSize(RECORDS * RECORD - lost);
        boolean isUncut =
                changes.stream()
                        .anyMatch(it ->
                                it instanceof LostResize(var file, _, var from, var to)
                                        && file.equals("/cut")
                                        && from == 7
                                        && to == 2);
        assertThat(after.resolve("cut")).hasContent(isUncut ? "content" : "co");
        var mapped = Files.readAllBytes(after.resolve("mapped"));
        for (int at : List.of(PAGE, 2 * PAGE)) {
            boolean isListed =
                    changes.stream()
                            .anyMatch(it ->
                                    it instanceof LostPages(_, var offset, var length)
                                            && at >= offset
                                            && at < offset + length);
            boolean isCutOff =
                    changes.stream()
                            .anyMatch(
                                    it -> it instanceof LostResize && it.file().equals("/mapped"));
            assertThat(at < mapped.length && mapped[at] == 1).isEqualTo(!isListed && !isCutOff);
        }
    }

    private static void checkNames(List<Change> changes, Path after) {
        assertThat(changes.contains(new LostRename("/new", "/old")))
                .isEqualTo(Files.exists(after.resolve("old")));
        assertThat(changes.contains(new LostDeletion("/deleted")))
                .isEqualTo(Files.exists(after.resolve("deleted")));
        assertThat(changes.contains(new LostCreation("/link")))
                .isEqualTo(!Files.exists(after.resolve("link"), LinkOption.NOFOLLOW_LINKS));
        assertThat(changes).doesNotContain(new LostDeletion("/old"), new LostCreation("/new"));
    }

    @Test
    void aLongListKeepsItsEndsAndCountsTheRest() throws IOException {
        var loss = crash(1, 8_000).losses().getFirst();
        long kept = Files.size(place.resolve("1/after/log")) / RECORD;
        var writes =
                loss.changes().stream()
                        .filter(LostWrite.class::isInstance)
                        .map(LostWrite.class::cast)
                        .toList();

        assertThat(loss.omitted()).isPositive().isEqualTo(8_000 - kept - writes.size());
        assertThat(writes.getFirst().offset()).isEqualTo(kept * RECORD);
        assertThat(writes.getLast().data()).startsWith("record 7999");
    }
}
