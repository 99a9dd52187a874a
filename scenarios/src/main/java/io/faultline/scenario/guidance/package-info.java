/// Coverage-guided fault search: plans each run from the coverage of earlier runs, like a fuzzer.
///
/// Each run yields [io.faultline.scenario.guidance.Feedback]. The
/// [io.faultline.scenario.guidance.Corpus] keeps the plans that reached new coverage, and the
/// [io.faultline.scenario.guidance.GuidedPlanner] derives further plans from them.
package io.faultline.scenario.guidance;
