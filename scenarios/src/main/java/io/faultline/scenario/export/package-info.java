/// Stored results in the formats of other programs. docs/reference/files.md describes what is in
/// them.
package io.faultline.scenario.export;
