/// The result directory of a search or sweep: writing it, reading it back, and checking that it
/// belongs to the current build before it is resumed or merged.
package io.faultline.scenario.store;
