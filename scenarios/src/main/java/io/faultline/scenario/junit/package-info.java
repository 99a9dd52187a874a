/// Runs scenario files as JUnit 5 tests.
package io.faultline.scenario.junit;
