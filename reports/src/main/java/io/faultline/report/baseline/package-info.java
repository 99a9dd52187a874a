/// Compares the calls of clients after the faults with those before them.
package io.faultline.report.baseline;
