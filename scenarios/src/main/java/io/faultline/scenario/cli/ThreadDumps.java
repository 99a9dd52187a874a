package io.faultline.scenario.cli;

import io.faultline.jdk.GuestJvm.ThreadStack;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.execution.ThreadDump;

import java.io.PrintWriter;

/// Formats a thread dump of all simulated hosts as text, similar to `jstack`, or as JSON.
final class ThreadDumps {

    private ThreadDumps() {}

    static void print(ThreadDump dump, PrintWriter out) {
        out.println();
        for (var host : dump.hosts()) {
            out.println(
                    "== %s at %s: %s, %s"
                            .formatted(
                                    host.name(),
                                    dump.at(),
                                    host.state(),
                                    Quantity.count(host.threads().size(), "thread")));
            out.println();
            for (var thread : host.threads()) {
                out.println(
                        Printable.sanitize(
                                "\"%s/%s\" %s"
                                        .formatted(host.name(), thread.name(), thread.state())));
                thread.frames().forEach(line -> out.println("\t" + Printable.sanitize(line)));
                out.println();
            }
        }
    }

    static JsonObject toJson(ThreadDump dump) {
        return new JsonObject()
                .with("t", dump.at())
                .with("at", dump.at().toString())
                .with("hosts", dump.hosts().stream().map(ThreadDumps::toJson));
    }

    private static JsonObject toJson(ThreadDump.Host host) {
        return new JsonObject()
                .with("name", host.name())
                .with("state", host.state())
                .with("threads", host.threads().stream().map(ThreadDumps::toJson));
    }

    private static JsonObject toJson(ThreadStack thread) {
        return new JsonObject()
                .with("name", thread.name())
                .with("state", thread.state().name())
                .with("stack", thread.frames().stream());
    }
}
