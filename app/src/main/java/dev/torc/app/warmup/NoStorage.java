package dev.torc.app.warmup;

import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Files that keep their names and sizes, but no bytes. A rehearsal saves into them, and touches no disk. */
final class NoStorage implements Storage {
    private final Map<String, File> files = new ConcurrentSkipListMap<>();

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public StorageFile create(String name) {
        File file = new File(name.endsWith(".rdb"));
        files.put(name, file);
        return file;
    }

    @Override
    public File open(String name) throws IOException {
        File file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }

    @Override
    public long size(String name) throws IOException {
        return open(name).size();
    }

    @Override
    public void truncate(String name, long size) throws IOException {
        open(name).truncate(size);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        link(from, to);
        delete(from);
    }

    @Override
    public void link(String name, String second) throws IOException {
        files.put(second, open(name));
    }

    @Override
    public void delete(String name) {
        files.remove(name);
    }

    @Override
    public void syncDirectory() {}

    @Override
    public String location() {
        return "nowhere";
    }

    @Override
    public void close() {}

    static final class File implements StorageFile {
        /** The server reads the ends of a dump to identify it. */
        private final boolean readsAsEmpty;

        private long size;

        File(boolean readsAsEmpty) {
            this.readsAsEmpty = readsAsEmpty;
        }

        @Override
        public synchronized long append(long address, long length) {
            size += length;
            return length;
        }

        @Override
        public long read(long offset, long address, long length) throws IOException {
            if (readsAsEmpty) {
                return 0;
            }
            throw new IOException("the files of a rehearsal have no bytes");
        }

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public synchronized void truncate(long size) {
            this.size = size;
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
