/// The generated reference manual, as shown by `faultline help` and stored in `docs/reference`.
package io.faultline.scenario.reference;
