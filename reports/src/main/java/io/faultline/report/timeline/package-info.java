/// The ground truth about the hosts and faults of a run. It depends on no other report package.
package io.faultline.report.timeline;
