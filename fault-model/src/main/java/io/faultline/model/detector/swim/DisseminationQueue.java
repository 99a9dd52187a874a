package io.faultline.model.detector.swim;

import io.faultline.kernel.random.RandomStream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The queue of membership updates that a SWIM member still gossips. The least often sent update
/// goes first, and ties go to the newest. [RetransmitLimit] decides when an update is dropped.
public final class DisseminationQueue {

    private final RetransmitLimit interest;
    private final int members;
    private final RandomStream random;
    private final List<Rumour> all = new ArrayList<>();
    private long added;

    private static final class Rumour {
        private final MembershipUpdate word;
        private final long number;
        private int told;

        Rumour(MembershipUpdate word, long number) {
            this.word = word;
            this.number = number;
        }
    }

    private static final Comparator<Rumour> ORDER =
            Comparator.<Rumour>comparingInt(rumour -> rumour.told)
                    .thenComparing(Comparator.comparingLong((Rumour it) -> it.number).reversed());

    public DisseminationQueue(RetransmitLimit interest, int members, RandomStream random) {
        this.interest = interest;
        this.members = members;
        this.random = random;
    }

    /// Queues an update, replacing any earlier update about the same member.
    public void add(MembershipUpdate word) {
        all.removeIf(rumour -> rumour.word.member() == word.member());
        all.add(new Rumour(word, ++added));
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public void forget() {
        all.clear();
    }

    /// Selects the updates for the next message, and counts them as sent.
    ///
    /// @param most how many updates fit in the message
    /// @param first an update to put first, even if it has left the queue
    public List<MembershipUpdate> next(int most, Optional<MembershipUpdate> first) {
        if (all.isEmpty()) {
            return first.map(List::of).orElse(List.of());
        }
        all.sort(ORDER);
        var words = new ArrayList<MembershipUpdate>();
        first.ifPresent(words::add);
        var chosen = all.stream().filter(it -> !first.equals(Optional.of(it.word)));
        var told = chosen.limit(most - (long) words.size()).toList();
        for (var rumour : told) {
            words.add(rumour.word);
            rumour.told++;
            if (!interest.lasts(rumour.told, members, random)) {
                all.remove(rumour);
            }
        }
        return words;
    }
}
