package dev.torc.objects;

import dev.torc.storage.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Objects in an S3 bucket, of AWS or another service that speaks its protocol. Who may use the bucket and in which
 * region it is comes from where AWS's own tools look: variables, {@code ~/.aws}, the role of a pod's service account or
 * of the machine.
 */
public final class S3Store implements ObjectStore {
    /** Names another service's address, to AWS's tools too. */
    private static final List<String> ENDPOINTS = List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");

    /** Bytes that one request sends. They wait in memory, so that a failed request can be repeated. */
    private static final int PART = 16 << 20;

    /** After so many parts their size doubles. S3 puts 10,000 parts together, so an object may have 968 GB. */
    private static final int PARTS_OF_A_SIZE = 2_000;

    private final S3Client client;
    private final String bucket;

    /** Empty, or ends in a slash. */
    private final String prefix;

    public S3Store(S3Client client, String bucket, String folder) {
        this.client = client;
        this.bucket = bucket;
        this.prefix = folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/";
    }

    static S3Store open(String bucket, String folder) throws IOException {
        URI endpoint = endpoint(System.getenv());
        boolean hasRegion = System.getenv("AWS_REGION") != null || endpoint == null;
        AwsCredentialsProvider credentials =
                DefaultCredentialsProvider.builder().build();
        try {
            return new S3Store(client(endpoint, hasRegion ? null : Region.US_EAST_1, credentials), bucket, folder);
        } catch (SdkException e) {
            throw new IOException("s3://" + bucket + ": " + e.getMessage(), e);
        }
    }

    /** Returns null for AWS. */
    static @Nullable URI endpoint(Map<String, String> environment) throws IOException {
        for (String variable : ENDPOINTS) {
            String value = environment.getOrDefault(variable, "").strip();
            if (!value.isEmpty()) {
                String problem = variable + " " + value + " (expected: http://HOST[:PORT] or https://HOST[:PORT])";
                try {
                    URI endpoint = new URI(value);
                    if (endpoint.getHost() == null
                            || !String.valueOf(endpoint.getScheme()).matches("(?i)https?")) {
                        throw new IOException(problem);
                    }
                    return endpoint;
                } catch (URISyntaxException e) {
                    throw new IOException(problem, e);
                }
            }
        }
        return null;
    }

    /**
     * Creates a client.
     *
     * @param endpoint null for AWS
     * @param region null for the one that AWS's tools use
     */
    public static S3Client client(@Nullable URI endpoint, @Nullable Region region, AwsCredentialsProvider credentials) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(credentials)
                // Not every other service knows the newer checksums.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        if (endpoint != null) {
            builder.endpointOverride(endpoint).forcePathStyle(true);
        }
        if (region != null) {
            builder.region(region);
        }
        return builder.build();
    }

    @Override
    public List<Item> list() throws IOException {
        return answer(
                "",
                () ->
                        client
                                .listObjectsV2Paginator(
                                        request -> request.bucket(bucket).prefix(prefix))
                                .contents()
                                .stream()
                                .map(object -> new Item(object.key().substring(prefix.length()), object.size()))
                                .toList());
    }

    @Override
    public void write(String name, WholeFile.Content content) throws IOException {
        Upload upload = new Upload(name);
        try {
            content.writeTo(upload);
            upload.complete();
        } catch (IOException | RuntimeException e) {
            upload.abort(e);
            throw e;
        }
    }

    /** Sends an object of unknown size: a small one in one request, a large one in parts. */
    private final class Upload extends OutputStream {
        private final String name;
        private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
        private final List<CompletedPart> parts = new ArrayList<>();
        private @Nullable String id;

        Upload(String name) {
            this.name = name;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                int room = (PART << (parts.size() / PARTS_OF_A_SIZE)) - waiting.size();
                if (room == 0) {
                    sendPart();
                }
                int count = Math.min(room, length - done);
                waiting.write(bytes, offset + done, count);
                done += count;
            }
        }

        /** Sends the waiting bytes with their Content-MD5. Object Lock needs a checksum, and all services know this. */
        private <T> T sendWaiting(BiFunction<RequestBody, String, T> request) throws IOException {
            byte[] bytes = waiting.toByteArray();
            waiting.reset();
            return answer(name, () -> request.apply(RequestBody.fromBytes(bytes), Md5Utils.md5AsBase64(bytes)));
        }

        private void sendPart() throws IOException {
            if (id == null) {
                id = answer(
                        name,
                        () -> client.createMultipartUpload(
                                        request -> request.bucket(bucket).key(prefix + name))
                                .uploadId());
            }
            int number = parts.size() + 1;
            String tag = sendWaiting((body, md5) -> client.uploadPart(
                            request -> request.bucket(bucket)
                                    .key(prefix + name)
                                    .uploadId(id)
                                    .partNumber(number)
                                    .contentMD5(md5),
                            body))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        }

        void complete() throws IOException {
            if (id == null) {
                sendWaiting((body, md5) -> client.putObject(
                        request -> request.bucket(bucket).key(prefix + name).contentMD5(md5), body));
                return;
            }
            sendPart();
            answer(
                    name,
                    () -> client.completeMultipartUpload(request -> request.bucket(bucket)
                            .key(prefix + name)
                            .uploadId(id)
                            .multipartUpload(whole -> whole.parts(parts))));
        }

        /** Deletes the parts, which would cost money for ever. */
        void abort(Exception reason) {
            try {
                if (id != null) {
                    answer(
                            name,
                            () -> client.abortMultipartUpload(request ->
                                    request.bucket(bucket).key(prefix + name).uploadId(id)));
                }
            } catch (IOException e) {
                reason.addSuppressed(e);
            }
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        return answer(
                name, () -> client.getObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    @Override
    public void delete(String name) throws IOException {
        answer(name, () -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    private <T> T answer(String name, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(location() + name);
        } catch (AwsServiceException e) {
            String text =
                    e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorMessage();
            throw new IOException(location() + name + ": " + (text == null ? e.getMessage() : text), e);
        } catch (SdkException e) {
            throw new IOException(location() + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public ObjectStore folder(String name) {
        return new S3Store(client, bucket, prefix + name);
    }

    @Override
    public String location() {
        return "s3://" + bucket + "/" + prefix;
    }

    @Override
    public void close() {
        client.close();
    }
}
