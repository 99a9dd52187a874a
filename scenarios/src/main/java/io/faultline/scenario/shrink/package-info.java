/// The `shrink` campaign: reduces a failing scenario to a minimal one that fails with the same
/// signature.
package io.faultline.scenario.shrink;
