/// Writes JSON: the conventions that all result files share.
package io.faultline.report.json;
