/// The HTML index of all results in an output directory.
package io.faultline.scenario.index;
