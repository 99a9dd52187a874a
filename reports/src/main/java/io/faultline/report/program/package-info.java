/// Shows a run of programs: the evidence for each violation, a timeline of hosts, faults and client
/// operations, and the merged log. Their sources are the trace, disk losses and thread dumps.
package io.faultline.report.program;
