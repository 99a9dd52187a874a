package java.net;

import sun.net.util.IPAddressUtil;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/// A host name and its IPv4 address, parsed from a simulated host's `/etc/hosts` (`hosts(5)`).
final class HostsEntry {

    final String name;
    final int address;

    private HostsEntry(String name, int address) {
        this.name = name;
        this.address = address;
    }

    /// Returns the entries in file order. Lines without an IPv4 address are skipped.
    static List<HostsEntry> parse(String text) {
        var entries = new ArrayList<HostsEntry>();
        for (var lines = new StringTokenizer(text, "\n"); lines.hasMoreTokens(); ) {
            var line = lines.nextToken();
            int comment = line.indexOf('#');
            var words = new StringTokenizer(comment < 0 ? line : line.substring(0, comment));
            var address =
                    words.hasMoreTokens()
                            ? IPAddressUtil.textToNumericFormatV4(words.nextToken())
                            : null;
            while (address != null && words.hasMoreTokens()) {
                entries.add(new HostsEntry(words.nextToken(), ByteBuffer.wrap(address).getInt()));
            }
        }
        return entries;
    }
}
