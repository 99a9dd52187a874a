package io.faultline.report.page;

import io.faultline.report.Result;
import io.faultline.report.ThreadFailure;
import io.faultline.report.html.Html;
import io.faultline.report.program.Excerpts;
import io.faultline.report.text.Quantity;

/// The exceptions of a run, within a size limit.
final class StackTraceSection {

    private static final int MAX_STACK_BYTES = 300_000;

    private StackTraceSection() {}

    static void write(Result result, Html html) {
        var failures = ThreadFailure.in(result.trace());
        if (failures.isEmpty()) {
            return;
        }
        html.section("threads", "Stack traces");
        int left = MAX_STACK_BYTES;
        int omitted = 0;
        for (var failure : failures) {
            var card = Html.fragment();
            failure.write(card);
            if (Excerpts.utf8Length(card) <= left) {
                left -= Excerpts.utf8Length(card);
                html.appendRaw(card.toString());
            } else {
                omitted++;
            }
        }
        if (omitted > 0) {
            html.write(
                    "<p class=\"note\">Omitted: %s; see <code>result.json</code>.</p>\n",
                    Quantity.count(omitted, "stack trace"));
        }
    }
}
