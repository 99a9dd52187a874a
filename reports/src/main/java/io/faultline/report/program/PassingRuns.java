package io.faultline.report.program;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Counts in how many passing runs of a search each kind of log record occurs.
///
/// A record that is rare in passing runs is evidence when a failing run has it, as in statistical
/// debugging (Liblit et al., PLDI 2005). Its rarity is the inverse document frequency.
public final class PassingRuns {

    private final Map<Integer, Integer> runsByTemplate =
            new HashMap<>(); // looked up, never iterated
    private int runCount;
    private int singletonTemplateCount;

    /// @param templates the distinct templates of one passing run
    public synchronized void addRun(Collection<Integer> templates) {
        runCount++;
        for (int template : templates) {
            int count = runsByTemplate.merge(template, 1, Integer::sum);
            singletonTemplateCount += count == 1 ? 1 : count == 2 ? -1 : 0;
        }
    }

    public synchronized int runCount() {
        return runCount;
    }

    /// The number of runs with a template.
    public synchronized int runsWithTemplate(int template) {
        return runsByTemplate.getOrDefault(template, 0);
    }

    /// The probability that a passing run has a template, by Laplace's rule of succession.
    public synchronized double templateProbability(int template) {
        return (runsWithTemplate(template) + 1.0) / (runCount + 2);
    }

    /// How many templates a further passing run is expected to have that none had before, by the
    /// Good-Turing estimate.
    public synchronized double expectedNewTemplates() {
        return singletonTemplateCount / (runCount + 2.0);
    }

    /// A message that is no warning is discounted by the number of templates that occurred only
    /// once. If that is high, messages contain variable words, and an unseen one means nothing.
    synchronized double rarity(SuspectLine suspect) {
        double novelty = suspect.isProblem() ? 0 : expectedNewTemplates();
        return Math.max(0, -StrictMath.log(templateProbability(suspect.template()) + novelty));
    }
}
