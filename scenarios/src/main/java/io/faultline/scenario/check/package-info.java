/// Validates a parsed scenario before it runs: every reference must resolve, and the settings must
/// be consistent. Advice about valid scenarios belongs in `lint`.
package io.faultline.scenario.check;
