package io.faultline.scenario.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Retelling;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.scenario.campaign.ResultFiles;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class HostLogsTest {

    @TempDir private Path results;

    private void writeHostLogs(String... hosts) throws IOException {
        var trace = new Retelling();
        var line = new Printed("hello", false);
        for (int i = 0; i < hosts.length; i++) {
            trace.add(new Trace.Entry(i, SimTime.ZERO, hosts[i], line, Trace.NO_CAUSE), line);
        }
        HostLogs.write(trace.trace(), List.of(), false, results);
    }

    private List<String> entries(String directory) throws IOException {
        try (var entries = Files.list(results.resolve(directory))) {
            return entries.map(it -> it.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void hostNamesAreEscapedSoThatLogsStayInTheResultsDirectory() throws IOException {
        writeHostLogs("..", "../up", "merged.log");

        assertThat(entries("")).containsExactly("hosts");
        assertThat(entries("hosts"))
                .containsExactly("%2E%2E", "%2E%2E%2Fup", "merged%2Elog", "merged.log");
    }

    @Test
    void aRerunLeavesNothingOfTheEarlierRun() throws IOException {
        writeHostLogs("one", "two");
        Files.createFile(results.resolve("hosts/two/crash-1.txt"));
        ResultFiles.RUN.deleteFromOwn(results);
        writeHostLogs("two");
        assertThat(entries("hosts")).containsExactly("merged.log", "two");
        assertThat(entries("hosts/two")).containsExactly("start-1.stderr", "start-1.stdout");

        ResultFiles.RUN.deleteFromOwn(results);
        assertThat(results).isEmptyDirectory();
    }

    @Test
    void deletingLogsKeepsTheUsersOwnFiles() throws IOException {
        writeHostLogs("one");
        var own = Files.createFile(results.resolve("hosts/one/inventory.yaml"));
        ResultFiles.RUN.deleteFromOwn(results);

        assertThat(own).exists();
    }
}
