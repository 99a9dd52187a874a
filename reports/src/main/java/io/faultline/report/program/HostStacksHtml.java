package io.faultline.report.program;

import io.faultline.report.html.Html;
import io.faultline.report.program.HostStacks.Host;
import io.faultline.report.program.HostStacks.Stack;
import io.faultline.report.text.Quantity;

/// Renders the thread dumps of simulated hosts as HTML: one line per distinct stack, which expands
/// to its frames.
final class HostStacksHtml {

    /// Hosts with more stacks than this begin collapsed.
    private static final int MAX_EXPANDED_STACKS = 12;

    private HostStacksHtml() {}

    /// @param budget the bytes for its stacks, shared equally among the hosts
    static void write(HostStacks dump, int budget, Html html) {
        html.write(
                "<h3>Thread dumps at %s <small>identical stacks are grouped</small></h3>\n",
                Timestamps.formatInstant(dump.time()));
        dump.hosts().forEach(host -> write(host, budget / dump.hosts().size(), html));
    }

    private static void write(Host host, int budget, Html html) {
        if (host.stacks().isEmpty() && host.omitted() == 0) {
            html.write("<p class=\"dump\"><b>%s</b>: %s</p>\n", host.name(), host.summary());
            return;
        }
        boolean isOpen =
                host.stacks().size() <= MAX_EXPANDED_STACKS
                        || host.stacks().stream().anyMatch(Stack::waitsForLock);
        html.write(
                "<details class=\"dump\"%s><summary><b>%s</b>: %s</summary>\n",
                isOpen ? " open" : "", host.name(), host.summary());
        int left = budget;
        int omitted = host.omitted();
        for (var stack : host.stacks()) {
            var markup = renderStack(stack, stack.isContended(host.stacks()));
            if (Excerpts.utf8Length(markup) <= left) {
                left -= Excerpts.utf8Length(markup);
                html.appendRaw(markup);
            } else {
                omitted += stack.count();
            }
        }
        if (omitted > 0) {
            html.write(
                    "<p class=\"note\">Omitted: %s; <code>replay --dump-at</code> prints"
                            + " all.</p>\n",
                    Quantity.count(omitted, "thread"));
        }
        html.appendRaw("</details>\n");
    }

    private static String renderStack(Stack stack, boolean isOpen) {
        var html = Html.fragment();
        html.write(
                "<details%s><summary><b>%s</b> %s</summary><pre>",
                isOpen ? " open" : "", stack.title(), stack.location());
        stack.frames().forEach(frame -> html.appendText(frame + "\n"));
        html.appendRaw("</pre></details>\n");
        return html.toString();
    }
}
