package io.faultline.model.history;

/// What can be asked of an object that several nodes keep together: a register, which has one text
/// for a value, a lock, or a set of texts.
public enum Operation {
    /// Returns the value of a register; an empty text if nothing was written yet.
    READ(0),
    /// Gives a register a value.
    WRITE(1),
    /// Gives a register the second value if it has the first one, and returns whether it had it.
    SWAP(2),
    /// Gets a lock, which its holder alone has until it releases it, or ends.
    ACQUIRE(0),
    /// Gives a lock back.
    RELEASE(0),
    /// Puts a text into a set, and returns whether it was missing.
    ADD(1),
    /// Takes a text out of a set, and returns whether it was there.
    REMOVE(1),
    /// Returns whether a text is in a set.
    CONTAINS(1),
    /// Returns all texts in a set, as the member has them whose name is given.
    LIST(1),
    /// Takes a text out of a set, whichever, and returns it; an empty text if there is none.
    TAKE(0),
    /// Returns the items of a set as a named copy has them. A copy, such as a topic, may lag and
    /// repeat items.
    SCAN(1),
    /// Adds an item to the end of a register, whose value is then a list.
    APPEND(1),
    /// Moves an amount (the third value) from one account of a bank to another.
    TRANSFER(3),
    /// Returns the balances of all accounts of a bank, as the named server has them.
    BALANCES(1),
    /// Appends to and reads several lists, as in `append x 1, read y`. Returns one list in brackets
    /// for each read.
    TRANSACTION(1);

    private final int takes;

    Operation(int takes) {
        this.takes = takes;
    }

    /// How many values it is given.
    int takes() {
        return takes;
    }

    /// Whether it says itself which text it is about; what others return says that.
    public boolean namesText() {
        return compareTo(LIST) < 0 || this == APPEND;
    }

    /// Whether it is for locks.
    public boolean isOfLocks() {
        return this == ACQUIRE || this == RELEASE;
    }

    /// Whether it is for sets.
    public boolean isOfSets() {
        return compareTo(ADD) >= 0 && compareTo(TAKE) <= 0;
    }
}
