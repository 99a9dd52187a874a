/// Shows a run of programs: the evidence for each violation, a timeline of hosts, faults and client
/// operations, and the merged log. Everything is computed from the trace.
package io.faultline.report.program;
