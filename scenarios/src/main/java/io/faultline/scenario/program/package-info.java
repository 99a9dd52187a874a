/// Prepares the programs of a scenario before a run: class paths, Maven libraries, compiled source
/// files, initial files, and the cache that holds them.
package io.faultline.scenario.program;
