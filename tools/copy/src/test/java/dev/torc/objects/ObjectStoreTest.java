package dev.torc.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.objects.ObjectStore.Item;
import dev.torc.peers.Large;
import dev.torc.peers.S3Server;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Folders and buckets behave alike. */
@Large
class ObjectStoreTest {
    @TempDir
    Path directory;

    private static S3Client client(S3Server server) {
        return S3Store.client(
                server.endpoint(),
                Region.US_EAST_1,
                StaticCredentialsProvider.create(AwsBasicCredentials.create(S3Server.KEY, S3Server.SECRET)));
    }

    @Test
    void aFolderKeepsObjects() throws IOException {
        keepsObjects(new FolderStore(directory.resolve("new")));
        assertThat(Files.getPosixFilePermissions(directory.resolve("new/a/large")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aBucketKeepsObjects() throws IOException {
        try (S3Server server = S3Server.start(directory);
                S3Client client = client(server)) {
            client.createBucket(request -> request.bucket("backups"));
            keepsObjects(new S3Store(client, "backups", "shop"));
            assertThat(client.listMultipartUploads(request -> request.bucket("backups"))
                            .uploads())
                    .isEmpty();
            assertThat(new S3Store(client, "backups", "").list())
                    .extracting(Item::name)
                    .containsExactly("shop/a/large", "shop/a/small");
            assertThatThrownBy(() -> new S3Store(client, "missing", "").list())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("s3://missing/: ")
                    .hasMessageContaining("bucket");
        }
    }

    private static void keepsObjects(ObjectStore store) throws IOException {
        assertThat(store.list()).isEmpty();
        byte[] large = new byte[(40 << 20) + 7]; // three requests to S3
        new Random(1).nextBytes(large);
        byte[] small = {1, 2, 3};
        store.write("a/large", out -> out.write(large));
        ObjectStore folder = store.folder("a");
        folder.write("small", out -> out.write(small));
        store.write("b/empty", _ -> {});
        assertThat(store.list())
                .containsExactly(new Item("a/large", large.length), new Item("a/small", 3), new Item("b/empty", 0));
        assertThat(folder.list()).containsExactly(new Item("large", large.length), new Item("small", 3));
        try (InputStream input = folder.read("large")) {
            assertThat(input.readAllBytes()).isEqualTo(large);
        }

        store.delete("b/empty");
        assertThatThrownBy(() -> store.read("b/empty")).isInstanceOf(NoSuchFileException.class);
        for (byte[] beginning : new byte[][] {large, small}) {
            assertThatThrownBy(() -> store.write("short", out -> {
                        out.write(beginning);
                        throw new EOFException();
                    }))
                    .isInstanceOf(EOFException.class);
        }
        assertThat(store.list()).extracting(Item::name).doesNotContain("b/empty", "short");
    }

    @Test
    void aFolderGoesWithItsLastObject() throws IOException {
        ObjectStore folder = new FolderStore(directory).folder("a");
        folder.write("one", _ -> {});
        folder.write("two", _ -> {});
        folder.delete("one");
        assertThat(directory.resolve("a")).exists();
        folder.delete("two");
        assertThat(directory.resolve("a")).doesNotExist();
        assertThat(Files.exists(directory)).isTrue();
    }

    @Test
    void otherPlacesAreRefused() {
        for (String wrong : new String[] {"", "gs://bucket/folder", "s3://", "s3://Bucket", "http://127.0.0.1/x"}) {
            assertThatThrownBy(() -> ObjectStore.open(wrong)).hasMessageContaining("expected: a directory, or s3://");
        }
    }
}
