/// Formats values as text, independent of the locale: quantities, names, ranges and shell commands.
package io.faultline.report.text;
