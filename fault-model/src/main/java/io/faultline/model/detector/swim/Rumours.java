package io.faultline.model.detector.swim;

import io.faultline.kernel.random.RandomStream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The queue of membership updates that a SWIM member still gossips. The least often sent update
/// goes first, and ties go to the newest. [Stamina] decides when an update is dropped.
public final class Rumours {

    private final Stamina interest;
    private final int members;
    private final RandomStream random;
    private final List<Rumour> all = new ArrayList<>();
    private long added;

    private static final class Rumour {
        private final Word word;
        private final long number;
        private int told;

        Rumour(Word word, long number) {
            this.word = word;
            this.number = number;
        }
    }

    private static final Comparator<Rumour> ORDER =
            Comparator.<Rumour>comparingInt(rumour -> rumour.told)
                    .thenComparing(Comparator.comparingLong((Rumour it) -> it.number).reversed());

    public Rumours(Stamina interest, int members, RandomStream random) {
        this.interest = interest;
        this.members = members;
        this.random = random;
    }

    /// Queues an update, replacing any earlier update about the same member.
    public void add(Word word) {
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
    public List<Word> next(int most, Optional<Word> first) {
        if (all.isEmpty()) {
            return first.map(List::of).orElse(List.of());
        }
        all.sort(ORDER);
        var words = new ArrayList<Word>();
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
