/// A pool of worker JVMs. Each runs one `WorkerJob` at a time and sends the result back. This
/// package knows nothing about scenarios.
package io.faultline.scenario.worker;
