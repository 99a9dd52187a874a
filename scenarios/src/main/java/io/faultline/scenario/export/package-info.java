/// Exports stored results to Perfetto, Prometheus, OpenMetrics and CSV. docs/reference/files.md
/// describes their content.
package io.faultline.scenario.export;
