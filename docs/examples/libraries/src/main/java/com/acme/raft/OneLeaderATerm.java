package com.acme.raft;

import io.faultline.kernel.Trace;
import io.faultline.report.invariant.OwnInvariant;
import io.faultline.report.invariant.Rules;
import io.faultline.report.invariant.Violation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Raft's election safety: at most one leader per term.
public record OneLeaderATerm() implements OwnInvariant {

    @Override
    public String description() {
        return "no term has two leaders";
    }

    @Override
    public List<Violation> check(Trace trace, Rules rules) {
        var leaders = new HashMap<Integer, String>();
        var found = new ArrayList<Violation>();
        for (var entry : trace) {
            if (entry.what() instanceof Member.Role(var role, var term) && role.equals("LEADER")) {
                var other = leaders.putIfAbsent(term, entry.actor());
                if (other != null && !other.equals(entry.actor())) {
                    var both = other + " and " + entry.actor();
                    found.add(new Violation(entry, "term " + term + " has two leaders: " + both));
                }
            }
        }
        return found;
    }
}
