/// The `clients` of a scenario: their settings, and the processes that they become.
package io.faultline.scenario.client;
