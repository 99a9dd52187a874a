package com.acme.raft;

import io.faultline.model.program.MachineDisk;
import io.microraft.model.impl.log.DefaultSnapshotEntryOrBuilder;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A member's persistent state, on the simulated disk.
record RaftDisk(MachineDisk disk) implements RaftStore {

    private static String entry(long index) {
        return String.format(Locale.ROOT, "log/%019d", index);
    }

    private static String snapshot(long index) {
        return String.format(Locale.ROOT, "snapshot/%019d/", index);
    }

    /// Returns the state persisted before the last crash, if any.
    Optional<RestoredRaftState> restored() {
        RaftEndpointPersistentState endpoint = disk.get("endpoint", null);
        RaftGroupMembersView members = disk.get("members", null);
        RaftTermPersistentState term = disk.get("term", null);
        if (endpoint == null || members == null || term == null) {
            return Optional.empty();
        }
        var snapshot = lastSnapshot();
        long from = snapshot == null ? 0 : snapshot.getIndex() + 1;
        var log = new ArrayList<LogEntry>();
        for (var name : disk.names("log/")) {
            if (name.compareTo(entry(from)) >= 0) {
                log.add(disk.get(name, null));
            }
        }
        return Optional.of(new RestoredRaftState(endpoint, members, term, snapshot, log));
    }

    /// Returns the latest complete snapshot.
    private SnapshotEntry lastSnapshot() {
        for (var name : disk.names("snapshot/").reversed()) {
            SnapshotChunk chunk = disk.get(name, null);
            List<SnapshotChunk> all =
                    disk.names(snapshot(chunk.getIndex())).stream()
                            .map(it -> disk.get(it, (SnapshotChunk) null))
                            .toList();
            if (all.size() == chunk.getSnapshotChunkCount()) {
                return new DefaultSnapshotEntryOrBuilder()
                        .setIndex(chunk.getIndex())
                        .setTerm(chunk.getTerm())
                        .setSnapshotChunks(all)
                        .setGroupMembersView(chunk.getGroupMembersView())
                        .build();
            }
        }
        return null;
    }

    private void putAndFlush(String name, Object value) {
        disk.put(name, value);
        disk.flush();
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
        putAndFlush("endpoint", endpoint);
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        putAndFlush("members", members);
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) {
        putAndFlush("term", term);
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(it -> disk.put(entry(it.getIndex()), it));
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        var number = String.format(Locale.ROOT, "%09d", chunk.getSnapshotChunkIndex());
        disk.put(snapshot(chunk.getIndex()) + number, chunk);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        disk.names("log/").stream()
                .filter(it -> it.compareTo(entry(index)) >= 0)
                .forEach(disk::remove);
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        disk.names("log/").stream()
                .filter(it -> it.compareTo(entry(index)) <= 0)
                .forEach(disk::remove);
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
        disk.names(snapshot(index)).forEach(disk::remove);
    }

    @Override
    public void flush() {
        disk.flush();
    }
}
