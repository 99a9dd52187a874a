package java.util;

import java.text.DecimalFormat;
import java.text.SimpleDateFormat;

/// Recognises the JDK objects that are not thread-safe, such as `HashMap`, inside whose methods the
/// scheduler may preempt a thread to expose races. `CollectionHooks` inserts the preemption points.
public final class UnsynchronizedObjects {

    private UnsynchronizedObjects() {}

    /// Returns the object that holds the state of a call's receiver, or null if it has no points.
    public static Object backingObjectOf(Object receiver) {
        if (receiver instanceof HashSet<?> set) {
            return set.map;
        }
        if (receiver instanceof TreeSet<?> set) {
            return backingObjectOf(set.m);
        }
        return isCollection(receiver) || isStringBuilderOrFormat(receiver) ? receiver : null;
    }

    private static boolean isCollection(Object object) {
        return object instanceof ArrayList
                || object instanceof LinkedList
                || object instanceof ArrayDeque
                || object instanceof PriorityQueue
                || object instanceof HashMap
                || object instanceof TreeMap
                || object instanceof BitSet;
    }

    private static boolean isStringBuilderOrFormat(Object object) {
        return object instanceof StringBuilder
                || object instanceof SimpleDateFormat
                || object instanceof DecimalFormat;
    }
}
