/// Compares what a test's requests change in databases and other services, with and without faults.
package io.faultline.model.effect;
