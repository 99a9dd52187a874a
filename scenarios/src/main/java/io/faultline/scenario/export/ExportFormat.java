package io.faultline.scenario.export;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Locale;

/// The third-party formats to which stored results can be exported.
public enum ExportFormat {
    /// The events of a run, as a timeline for the Perfetto trace viewer.
    PERFETTO {
        @Override
        public void write(Path results, OutputStream out) throws IOException {
            PerfettoExport.write(results, out);
        }
    },
    /// Metrics in the Prometheus text format.
    PROMETHEUS {
        @Override
        public void write(Path results, OutputStream out) throws IOException {
            PrometheusExport.write(results, false, out);
        }
    },
    /// Metrics in the OpenMetrics text format.
    OPENMETRICS {
        @Override
        public void write(Path results, OutputStream out) throws IOException {
            PrometheusExport.write(results, true, out);
        }
    },
    /// All metrics of all runs, one row per run.
    CSV {
        @Override
        public void write(Path results, OutputStream out) throws IOException {
            CsvExport.write(results, out);
        }
    };

    /// Exports stored results.
    ///
    /// @param results a results directory, or a file in it
    public abstract void write(Path results, OutputStream out) throws IOException;

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
