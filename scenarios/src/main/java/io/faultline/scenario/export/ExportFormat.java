package io.faultline.scenario.export;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/// The third-party formats to which stored results can be exported.
public enum ExportFormat {
    /// The events of a run, as a timeline for the Perfetto trace viewer.
    PERFETTO {
        @Override
        public void write(Path results, OutputStream out, Consumer<String> notes)
                throws IOException {
            PerfettoExport.write(results, out);
        }
    },
    /// Metrics in the Prometheus text format.
    PROMETHEUS {
        @Override
        public void write(Path results, OutputStream out, Consumer<String> notes)
                throws IOException {
            PrometheusExport.write(results, false, out, notes);
        }
    },
    /// Metrics in the OpenMetrics text format.
    OPENMETRICS {
        @Override
        public void write(Path results, OutputStream out, Consumer<String> notes)
                throws IOException {
            PrometheusExport.write(results, true, out, notes);
        }
    },
    /// The stored metrics of each run, one row per run.
    CSV {
        @Override
        public void write(Path results, OutputStream out, Consumer<String> notes)
                throws IOException {
            CsvExport.write(results, out, notes);
        }
    };

    /// Exports stored results.
    ///
    /// @param results a results directory, or a file in it
    /// @param notes is told if metrics cover only some of the runs
    public abstract void write(Path results, OutputStream out, Consumer<String> notes)
            throws IOException;

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
