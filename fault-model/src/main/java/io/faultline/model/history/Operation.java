package io.faultline.model.history;

/// The operations that a client history can record on a replicated object: a register that holds a
/// string, a lock, a set of strings, a list or a bank.
public enum Operation {
    /// Returns the value of a register; an empty string if it was never written.
    READ(0),
    /// Sets the value of a register.
    WRITE(1),
    /// Compare-and-set: writes the second value if the register holds the first, and returns
    /// whether it did.
    SWAP(2),
    /// Acquires an exclusive lock, which is held until it is released or its holder terminates.
    ACQUIRE(0),
    /// Releases a lock.
    RELEASE(0),
    /// Adds an element to a set, and returns whether it was absent.
    ADD(1),
    /// Removes an element from a set, and returns whether it was present.
    REMOVE(1),
    /// Returns whether a set contains an element.
    CONTAINS(1),
    /// Returns all elements of a set, as seen by the named member.
    LIST(1),
    /// Removes and returns an arbitrary element of a set; an empty string if the set is empty.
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

    private final int argumentCount;

    Operation(int argumentCount) {
        this.argumentCount = argumentCount;
    }

    /// The number of arguments.
    int argumentCount() {
        return argumentCount;
    }

    /// Whether the invocation identifies the element concerned; otherwise the result does.
    public boolean namesText() {
        return compareTo(LIST) < 0 || this == APPEND;
    }

    /// Whether this is a lock operation.
    public boolean isOfLocks() {
        return this == ACQUIRE || this == RELEASE;
    }

    /// Whether this is a set operation.
    public boolean isOfSets() {
        return compareTo(ADD) >= 0 && compareTo(TAKE) <= 0;
    }
}
