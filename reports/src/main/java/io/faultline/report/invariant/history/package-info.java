/// Checks of client histories: the calls that clients report, and the responses that they get.
///
/// [ClientHistory] reads the calls from a trace and splits them into one [ObjectHistory] per
/// object. [Linearizability] and [Durability] check these histories.
package io.faultline.report.invariant.history;
