/// What each fault cost the users of a modelled system, computed from the ground truth in a trace.
package io.faultline.report.impact;
