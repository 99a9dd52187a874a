package io.faultline.supervisor;

/// The observer of a process whose crashes do not count, and of its descendants.
public enum IgnoredProcess implements ProcessObserver {
    INSTANCE;

    @Override
    public ProcessObserver onFork() {
        return this;
    }

    @Override
    public void onOutput(byte[] text, boolean isError) {}

    @Override
    public void onSocketOpened() {}

    @Override
    public void onExit(int code, boolean isFirst) {}

    @Override
    public void onKilled(int signal) {}
}
