package sun.nio.ch;

import io.faultline.linux.Errno;
import io.faultline.linux.SocketCalls;

import jdk.internal.misc.Unsafe;

import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// A simulated `epoll` instance, which backs selectors and asynchronous channels.
///
/// Like Linux, it keeps a ready list, and checks only the descriptors that have changed since they
/// were last found idle. A reported descriptor moves to the end of that list.
final class PollSet extends Descriptor {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private final Map<Integer, Member> membersByDescriptor =
            new HashMap<>(); // looked up, never iterated
    private final Collection<Member> possiblyReadyMembers = new LinkedHashSet<>();

    /// A descriptor in the set.
    final class Member {
        private final int descriptorNumber;
        private final Descriptor descriptor;
        private int interestEvents;

        private Member(int descriptorNumber, Descriptor descriptor) {
            this.descriptorNumber = descriptorNumber;
            this.descriptor = descriptor;
        }

        private int readyEvents() {
            return interestEvents == 0
                    ? 0
                    : descriptor.readyEvents(interestEvents & ~EPoll.EPOLLONESHOT);
        }

        void changed() {
            if (readyEvents() != 0 && possiblyReadyMembers.add(this)) {
                PollSet.this.changed();
            }
        }

        void removeFromSet() {
            membersByDescriptor.remove(descriptorNumber, this);
            possiblyReadyMembers.remove(this);
            descriptor.removeMembership(this);
        }
    }

    /// Implements `epoll_ctl`.
    ///
    /// @return 0, or an [Errno]
    int epollCtl(int operation, int number, int events) {
        var member = membersByDescriptor.get(number);
        if (operation == EPoll.EPOLL_CTL_ADD) {
            var descriptor = Descriptors.find(number);
            if (member != null || descriptor == null) {
                return member != null ? Errno.EEXIST : Errno.EBADF;
            }
            member = new Member(number, descriptor);
            membersByDescriptor.put(number, member);
            descriptor.addMembership(member);
        } else if (member == null) {
            return Errno.ENOENT;
        }
        if (operation == EPoll.EPOLL_CTL_DEL) {
            member.removeFromSet();
        } else {
            member.interestEvents = events;
            member.changed();
        }
        return 0;
    }

    /// Writes the ready events to a native array, as `epoll_wait` does.
    ///
    /// @return the number of events
    int drainReadyEvents(long array, int most) {
        int count = 0;
        for (var member : List.copyOf(possiblyReadyMembers)) {
            int found = member.readyEvents();
            possiblyReadyMembers.remove(member);
            if (found != 0) {
                long event = EPoll.getEvent(array, count++);
                UNSAFE.putInt(event + EPoll.OFFSETOF_EVENTS, found);
                UNSAFE.putInt(event + EPoll.OFFSETOF_FD, member.descriptorNumber);
                if ((member.interestEvents & EPoll.EPOLLONESHOT) != 0) {
                    member.interestEvents = 0;
                } else {
                    possiblyReadyMembers.add(member);
                }
                if (count == most) {
                    break;
                }
            }
        }
        return count;
    }

    @Override
    int readyEvents() {
        for (Iterator<Member> each = possiblyReadyMembers.iterator(); each.hasNext(); ) {
            if (each.next().readyEvents() != 0) {
                return SocketCalls.POLLIN;
            }
            each.remove();
        }
        return 0;
    }

    @Override
    void close() {
        List.copyOf(membersByDescriptor.values()).forEach(Member::removeFromSet);
    }
}
