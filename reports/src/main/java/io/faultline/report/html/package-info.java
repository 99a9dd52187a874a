/// The building blocks of all HTML reports: the document writer, its style sheets and scripts, and
/// time labels. The content of a report belongs with its subject.
package io.faultline.report.html;
