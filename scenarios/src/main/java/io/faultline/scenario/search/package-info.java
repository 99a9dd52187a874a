/// The `search` campaign: runs a range of seeds, groups the failures by signature, and reports
/// them.
package io.faultline.scenario.search;
